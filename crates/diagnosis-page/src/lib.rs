//! The page "Check your cluster" in a browser: files go in, and HTML comes out.

#![allow(clippy::wildcard_enum_match_arm, reason = "it only decides how a report is shown")]

pub mod page;

use std::collections::BTreeSet;

use cluster_files::{Reader, Snapshot};
use diagnosis::report::lines::{self, Line};
use diagnosis::{Options, Report};
use page::Page;
use sim::StoreId;
use text::Lang;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen::prelude::wasm_bindgen;

/// A cluster that was read from files.
#[derive(Default)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen)]
pub struct Planner {
    lang: Lang,
    reader: Reader,
    snapshot: Snapshot,
    failed: Option<BTreeSet<StoreId>>,
    now_ms: u64,
}

#[cfg_attr(target_arch = "wasm32", wasm_bindgen)]
impl Planner {
    /// Creates a planner without files, in the language of this tag.
    #[cfg_attr(target_arch = "wasm32", wasm_bindgen(constructor))]
    pub fn new(lang: &str) -> Planner {
        text::provide_chinese(text::CHINESE);
        let lang = Lang::from_tag(lang);
        Planner { lang, ..Planner::default() }
    }

    /// Reads a file. Returns whether it says something of the cluster.
    pub fn read(&mut self, name: &str, content: &[u8]) -> bool {
        let before = self.reader.count_used();
        // Memory can always be read.
        let _ = self.reader.read(name, content);
        before < self.reader.count_used()
    }

    /// Puts together what was read.
    pub fn finish(&mut self) {
        self.snapshot = std::mem::take(&mut self.reader).finish();
    }

    /// Takes exactly these stores for failed; their ids are separated by commas.
    pub fn set_failed(&mut self, stores: &str) {
        let ids = stores.split(',').filter_map(|id| id.parse().ok());
        self.failed = Some(ids.map(StoreId).collect());
    }

    /// Sets the present, in milliseconds since the Unix epoch, by which the files can be old.
    pub fn set_now(&mut self, now_ms: f64) {
        self.now_ms = now_ms as u64;
    }

    pub async fn html(&self) -> String {
        let page = Page::of(&self.report(&self.snapshot)).html();
        figure::render(page).await
    }

    /// A run file with this cluster; empty if the lab cannot show it.
    pub fn live(&self) -> String {
        real_cluster::cluster(&self.report(&self.masked())).unwrap_or_default()
    }

    /// A run file with this cluster and the cure that a button names in `data-cure`; empty if it
    /// cannot be played.
    pub fn cure(&self, id: &str) -> String {
        real_cluster::cure(&self.report(&self.masked()), id).unwrap_or_default()
    }

    /// What `regionscope diagnose` and `regionscope plan` print, with names and addresses masked.
    pub fn ticket(&self) -> String {
        let masked = self.masked();
        let report = self.report(&masked);
        let mut ticket: Vec<String> =
            lines::diagnosis(&report).iter().map(Line::to_string).collect();
        if !masked.stores.is_empty() && !masked.regions.is_empty() {
            ticket.push(String::new());
            ticket.extend(lines::plan(&report).iter().map(Line::to_string));
        }
        ticket.extend([String::new(), self.lang.text("plan-masked").to_owned()]);
        ticket.join("\n") + "\n"
    }
}

impl Planner {
    fn report<'a>(&self, snapshot: &'a Snapshot) -> Report<'a> {
        let failed = self.failed.clone();
        let options = Options { failed, lang: self.lang, ..Options::default() };
        let mut report = Report::of(snapshot, &options);
        report.note_age(self.now_ms);
        report
    }

    /// The cluster for tickets and runs, which can leave the machine.
    fn masked(&self) -> Snapshot {
        self.snapshot.clone().masked()
    }
}
