//! The plan of a recovery in a browser: files go in, the page comes out as HTML.

pub mod page;

use std::collections::BTreeSet;

use page::{Page, live};
use plan::commands;
use plan::sheet::{self as report, Section};
use plan::{Forecast, Options, Plan, Reader, Report, Sheet, Snapshot};
use sim::{Release, StoreId};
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
}

#[cfg_attr(target_arch = "wasm32", wasm_bindgen)]
impl Planner {
    /// Creates a planner without files, in the language of this tag.
    #[cfg_attr(target_arch = "wasm32", wasm_bindgen(constructor))]
    pub fn new(lang: &str) -> Planner {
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

    /// The plan in HTML.
    pub async fn html(&self) -> String {
        let plan = self.plan();
        let forecasts = self.forecasts(&plan);
        let page = Page::of(&self.snapshot, &plan, &forecasts, self.lang).html();
        figure::render(page).await
    }

    /// A scenario file with this cluster; empty if the lab cannot show it.
    pub fn live(&self) -> String {
        live::live(&self.snapshot, &self.plan(), self.compared(), self.lang).unwrap_or_default()
    }

    /// The plan as text for a ticket, the decision first: what names people and machines is masked.
    pub fn ticket(&self) -> String {
        let masked = self.snapshot.clone().masked();
        let plan = self.plan();
        let forecasts = self.forecasts(&plan);
        let options =
            Options { failed: self.failed.clone(), lang: self.lang, ..Options::default() };
        let report = Sheet::of(&Report::of(&masked, &options));
        let mut lines = vec![Page::of(&masked, &plan, &forecasts, self.lang).headline()];
        lines.extend(report::cost(&plan, self.lang));
        let section = |Section { heading, lines }: Section| {
            let lines = lines.into_iter().map(|line| format!("  {}", line.text));
            ["".to_owned(), heading].into_iter().chain(lines).collect::<Vec<String>>()
        };
        let sections = report.facts.into_iter().chain(report.sections).chain(report.afterwards);
        lines.extend(sections.flat_map(section));
        if !report.commands.is_empty() {
            lines.extend(["".to_owned(), report.commands_heading.to_owned()]);
        }
        let note = commands::on_comments(&report.commands, self.lang);
        lines.extend(note.map(|note| format!("  # {note}")));
        let commands = report.commands.into_iter();
        lines.extend(commands.map(|(command, note)| format!("  {command}  # {note}")));
        lines.extend(["".to_owned(), self.lang.text("plan-masked").to_owned()]);
        lines.join("\n") + "\n"
    }
}

impl Planner {
    fn plan(&self) -> Plan {
        Plan::of(&self.snapshot, self.failed.as_ref())
    }

    /// The recovery, simulated on both releases.
    fn forecasts(&self, plan: &Plan) -> Vec<Forecast> {
        let forecast = |release| Forecast::of(&self.snapshot, plan, release);
        plan::releases(&self.snapshot).into_iter().filter_map(forecast).collect()
    }

    /// What the lab compares: the cluster's release and the latest.
    fn compared(&self) -> [Release; 2] {
        match plan::releases(&self.snapshot)[..] {
            [own, latest, ..] => [own, latest],
            [only] => [Release::V8_5_2, only],
            [] => [Release::V8_5_2, Release::V8_5_8],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Planner;

    #[test]
    fn ticket_begins_with_the_decision_and_ends_with_what_is_masked() {
        let mut planner = Planner::default();
        let store = br#"{"store":{"id":1,"address":"10.0.0.9:20160","state_name":"Down"}}"#;
        assert!(!planner.read("paste", b"Is this of any use?"));
        assert!(planner.read("paste", store), "what was pasted before says nothing of this");
        planner.finish();
        let ticket = planner.ticket();
        assert!(ticket.starts_with("These files are not enough to say"), "{ticket}");
        let last = ticket.lines().last().expect("it has lines");
        assert!(last.starts_with("Addresses, names and keys are masked"), "{ticket}");
        assert!(!ticket.contains("10.0.0.9"), "{ticket}");
    }

    #[test]
    fn a_plan_for_the_loss_of_every_store_comes_to_an_end() {
        let mut planner = Planner::default();
        let store =
            br#"{"count":1,"stores":[{"store":{"id":1,"address":"a:20160","version":"8.5.7",
            "state_name":"Up"}}]}"#;
        let region = br#"{"count":1,"regions":[{"id":2,"start_key":"","end_key":"",
            "epoch":{"conf_ver":1,"version":1},"peers":[{"id":3,"store_id":1}]}]}"#;
        planner.read("store.json", store);
        planner.read("region.json", region);
        planner.finish();
        planner.set_failed("1");
        assert!(planner.ticket().contains("remove-failed-stores"), "{}", planner.ticket());
    }
}
