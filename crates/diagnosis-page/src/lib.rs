//! The browser page "Check your cluster": a cluster's files go in, and HTML comes out.
//!
//! Start at [`Planner`], which the page's JavaScript calls in a worker. It reads the files with
//! `cluster_files`, has `diagnosis` make a report, and renders that with `page`. A *run file* opens
//! the cluster in the simulator.

#![allow(clippy::wildcard_enum_match_arm, reason = "it only decides how a report is shown")]

mod failure_id;
pub mod page;
mod survival;
mod survival_table;
mod topology;

use std::collections::BTreeSet;

use cluster_files::{Reader, Snapshot, to_printable};
use diagnosis::report::lines::{self, Line};
use diagnosis::{Report, ReportOptions};
use page::{ReportPage, SampleFiles};
use sim::StoreId;
use text::Lang;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen::prelude::wasm_bindgen;

/// The page's state: a cluster that was read from files, and the stores that the user has failed.
#[derive(Default)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen)]
pub struct Planner {
    lang: Lang,
    reader: Reader,
    snapshot: Snapshot,
    /// The sample before this one, which the report compares it with.
    earlier: Option<Snapshot>,
    files: SampleFiles,
    /// The stores that the user has marked as failed. `None` leaves that to the files.
    failed: Option<BTreeSet<StoreId>>,
    now_ms: u64,
    choices: survival::SurvivalChoices,
}

#[cfg_attr(target_arch = "wasm32", wasm_bindgen)]
impl Planner {
    /// Creates a planner without files. `lang` is a language tag, such as `zh-CN`.
    #[cfg_attr(target_arch = "wasm32", wasm_bindgen(constructor))]
    pub fn new(lang: &str) -> Planner {
        text::provide_all();
        let lang = Lang::from_tag(lang);
        Planner { lang, ..Planner::default() }
    }

    /// Reads a file. Returns whether it had usable content.
    pub fn read(&mut self, name: &str, content: &[u8]) -> bool {
        let used_before = self.reader.used_file_count();
        self.files.current.push(to_printable(name));
        // Reading from memory cannot fail.
        let _ = self.reader.read(name, content);
        self.reader.used_file_count() > used_before
    }

    /// Whether one of the files so far is a topology.
    pub fn has_read_topology(&self) -> bool {
        self.reader.has_topology()
    }

    /// The kinds of PD's answers in the files since the last call, with one bit for each kind.
    pub fn take_pd_answers(&mut self) -> u32 {
        self.reader.take_pd_answers().into_iter().map(|kind| 1 << kind as u32).sum()
    }

    /// Makes the report compare these files with an `earlier` sample. Call it before `finish`.
    pub fn compare_with(&mut self, earlier: &Planner) {
        self.reader.follow(&earlier.snapshot);
        self.earlier = Some(earlier.snapshot.clone());
        self.files.earlier.clone_from(&earlier.files.current);
    }

    /// Merges the files that were read into the snapshot that the other methods use.
    pub fn finish(&mut self) {
        self.snapshot = std::mem::take(&mut self.reader).finish();
    }

    /// Treats exactly these stores as failed. Their IDs are separated by commas.
    pub fn set_failed(&mut self, stores: &str) {
        let ids = stores.split(',').filter_map(|id| id.parse().ok());
        self.failed = Some(ids.map(StoreId).collect());
    }

    /// Sets the current time in Unix milliseconds, so that the report can say if files are old.
    pub fn set_now(&mut self, now_ms: f64) {
        self.now_ms = now_ms as u64;
    }

    /// The report as HTML.
    pub async fn html(&self) -> String {
        let page = match self.topology_page() {
            Some(page) => page.html(false),
            None => {
                let report = self.report(&self.snapshot, self.earlier.as_ref());
                ReportPage::new(&report).with_files(self.files.clone()).html()
            }
        };
        figure::render(page).await
    }

    /// A run file with this cluster, masked unless the user keeps the names. Empty if the simulator
    /// cannot show the cluster.
    pub fn live(&self) -> String {
        let (snapshot, names) = self.snapshot_for_run();
        real_cluster::lab_run_file(&self.report(&snapshot, None), &names).unwrap_or_default()
    }

    /// A run file with this cluster and the cure that a button names in `data-cure`; empty if it
    /// cannot be played.
    pub fn cure(&self, id: &str) -> String {
        real_cluster::cure_run_file(&self.masked_report(&self.masked()), id).unwrap_or_default()
    }

    /// The output of `regionscope diagnose --full` and `regionscope plan`, with names and addresses
    /// masked.
    pub fn ticket(&self) -> String {
        let masked = self.masked();
        let report = self.masked_report(&masked);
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
    fn report<'a>(&self, snapshot: &'a Snapshot, earlier: Option<&Snapshot>) -> Report<'a> {
        let failed = self.failed.clone();
        let options = ReportOptions { failed, lang: self.lang, ..ReportOptions::default() };
        let mut report = Report::new(snapshot, &options);
        report.note_age(self.now_ms);
        if let Some(earlier) = earlier {
            report.compare_with_earlier(earlier);
        }
        report
    }

    /// The report on the `masked` snapshot. The earlier sample is masked for it too.
    fn masked_report<'a>(&self, masked: &'a Snapshot) -> Report<'a> {
        self.report(masked, self.earlier.clone().map(Snapshot::masked).as_ref())
    }

    /// The masked snapshot, for tickets and run files, which may leave the user's machine.
    fn masked(&self) -> Snapshot {
        self.snapshot.clone().masked()
    }
}
