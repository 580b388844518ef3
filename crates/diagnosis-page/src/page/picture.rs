//! The picture of the cluster. Each row is a group of tables, and each column a store, with a
//! switch that marks it as failed. A *helpful* store is in a smallest set of failed stores whose
//! return would restore the lost majorities.

use std::collections::BTreeSet;
use std::rc::Rc;

use diagnosis::report::plan_report::advice;
use diagnosis::words as findings;
use figure::drawing::{ControlRole, Drawing, SceneView};
use sim::StoreId;
use sim::health::Severity;
use sim::region::PeerRole;
use text::text;
use view::picture::files::{FileStores, FileTables, compose_from_files};
use view::picture::{Caption, ClickTarget, Picture};
use view::scene::Grade;
use view::state::cluster_view::StatusInPd;
use yew::{Html, html};

use super::ReportPage;
use super::rows::{GridColumn, TableGroup};

/// The CSS class, width and font size of the picture for a desktop and for a phone. The worker that
/// renders the page does not know the window's size, so it renders both and CSS chooses.
const SIZES: [(&str, u32, u32); 2] = [("for-desk", 1_100, 15), ("for-phone", 350, 13)];

/// A picture may shrink until its font has this size. Below that, it scrolls.
const MIN_FONT_SIZE: f64 = 13.0;

impl ReportPage<'_> {
    /// The picture of where the tables have their replicas, with a caption that says which moment
    /// it shows, and how many Regions are unavailable.
    pub(super) fn cluster_figure(&self) -> Html {
        let ReportPage { plan, lang, .. } = self;
        let lost = plan.regions.lost();
        let is_actual_state =
            plan.assumed_to_return.is_empty() && advice::live_failed_stores(self.report).is_empty();
        let moment_key = match advice::ongoing_recovery(self.report) {
            Some(_) => "plan-page-before",
            None if is_actual_state => "plan-page-now",
            None => "plan-page-then",
        };

        let scene = |(class, width, font)| {
            let drawing = Rc::new(self.drawing(width, font));
            // An empty image enforces the minimum width, because the page's content security
            // policy allows no inline style.
            let min_width = format!("{:.0}", drawing.width * MIN_FONT_SIZE / f64::from(font));
            html! {
                <div {class}><div>
                    <SceneView {drawing} interactive=true />
                    <svg width={min_width} height="0" aria-hidden="true" />
                </div></div>
            }
        };
        html! {
            <figure class="members">
                <figcaption>
                    <span>{ lang.text(moment_key) }</span>{ " " }
                    if lost > 0 {
                        <b class="broken">
                            { text!(*lang, "plan-page-unavailable", count = lost) }
                        </b>
                    } else if self.report.has_majorities() {
                        <b>{ lang.text("plan-page-available") }</b>
                    }
                </figcaption>
                { for SIZES.map(scene) }
                { self.helpful_stores_note() }
                <p class="aside">{ lang.text("plan-page-tick") }</p>
            </figure>
        }
    }

    /// Lays out the picture for a width and a smallest font size.
    pub fn picture(&self, width: u32, font: u32) -> Picture {
        let helpful: BTreeSet<StoreId> = diagnosis::bring_back_sets(self.snapshot, self.plan)
            .iter()
            .flatten()
            .copied()
            .collect();
        let cards: Vec<FileStores> =
            self.rows.columns.iter().map(|column| self.store_card(column, &helpful)).collect();
        let picture_row = |row: &TableGroup| FileTables {
            caption: self.row_caption(row),
            replica_states: row.replica_states.clone(),
            is_unavailable: row.hit > 0,
        };
        let rows: Vec<FileTables> = self.rows.rows.iter().map(picture_row).collect();
        compose_from_files(&cards, &rows, width, font)
    }

    /// Draws the picture. Of its controls, only the stores' switches remain, labelled with the
    /// stores' addresses. The summary lists the rows for screen readers.
    fn drawing(&self, width: u32, font: u32) -> Drawing {
        let mut drawing = Drawing::from_picture(&self.picture(width, font), self.lang);
        let controls = Rc::make_mut(&mut drawing.controls);
        controls.retain(|control| matches!(control.role, ControlRole::Switch(_)));
        for control in controls {
            if let ClickTarget::Switch(stores) = &control.target
                && let [store] = stores[..]
            {
                control.label = self.snapshot.describe_store(store, self.lang);
            }
        }

        let row_summary = |row: &TableGroup| match self.row_caption(row) {
            Caption { name, fault: Some((_, wordings)) } => format!("{name}: {}", wordings[0]),
            Caption { name, fault: None } => name,
        };
        let summaries: Vec<String> = self.rows.rows.iter().map(row_summary).collect();
        drawing.summary = self.lang.list(&summaries);
        drawing
    }

    /// The card at the head of a column. It shows a status only if all its stores have the same.
    fn store_card(&self, column: &GridColumn, helpful: &BTreeSet<StoreId>) -> FileStores {
        let status_in_pd = |id: &StoreId| match self.snapshot.stores.get(id) {
            Some(store) => store.status.map(StatusInPd::Known),
            None if self.plan.gone_stores.contains(id) => Some(StatusInPd::Unknown),
            None => None,
        };
        let first = column.stores[0];
        let first_status = status_in_pd(&first);
        let is_status_shared = column.stores.iter().all(|id| status_in_pd(id) == first_status);
        let peers = self.snapshot.regions.iter().flat_map(|region| &region.peers);
        let mut own_peers = peers.filter(|peer| column.stores.contains(&peer.store));
        // Only a store without a record needs this, so the others do not read all Regions.
        let has_only_learners = !self.snapshot.stores.contains_key(&first)
            && own_peers.all(|peer| peer.role == PeerRole::Learner);
        FileStores {
            has_only_learners,
            stores: column.stores.clone(),
            engine: self.snapshot.stores.get(&first).map(|store| store.meta.engine),
            zone: column.zone.clone(),
            is_failed: column.is_failed,
            pd_status: if is_status_shared { first_status } else { None },
            would_help: helpful.contains(&first),
        }
    }

    /// A row's caption: its first table, and below that how many Regions are unavailable, or else
    /// the most important finding. The fault has several wordings, longest first, to fit the space.
    fn row_caption(&self, row: &TableGroup) -> Caption {
        let lang = self.lang;
        let TableGroup { hit, regions, .. } = row;
        let name = match &row.tables[..] {
            [] => text!(lang, "picture-no-table"),
            [table] => self.table_name(*table),
            [table, others @ ..] => {
                text!(
                    lang,
                    "plan-page-more-tables",
                    table = self.table_name(*table),
                    count = others.len()
                )
            }
        };

        let fault = if *hit > 0 {
            let number = text!(lang, "plan-page-unavailable-of", hit, all = regions);
            let shorter_number = text!(lang, "plan-page-down-of", hit, all = regions);
            let short = format!("✕ {hit}/{regions}");
            let mut wordings = vec![
                self.qualify_count(row, number),
                self.qualify_count(row, shorter_number),
                self.qualify_count(row, short.clone()),
                short,
            ];
            wordings.dedup();
            Some((Grade::Broken, wordings))
        } else {
            row.finding.map(|code| {
                let is_outage = code.severity() == Severity::Unavailable;
                let name = findings::code_name(code, lang).to_owned();
                let wordings = vec![name, text!(lang, "plan-page-has-finding")];
                (if is_outage { Grade::Broken } else { Grade::AtRisk }, wordings)
            })
        };
        Caption { name, fault }
    }

    /// Adds "per table" or "in total" to a number of Regions, if the row has several tables.
    pub(super) fn qualify_count(&self, row: &TableGroup, number: String) -> String {
        match row.tables.len() {
            0 | 1 => number,
            _ if row.is_sum => text!(self.lang, "plan-page-in-total", number),
            _ => text!(self.lang, "plan-page-each", number),
        }
    }

    /// A table's name, without the schema if all have the same.
    pub(super) fn table_name(&self, table: sim::TableId) -> String {
        let Some(name) = self.snapshot.table_names.get(&table) else {
            return text!(self.lang, "unnamed-table", id = table);
        };
        match name.split_once('.') {
            Some((_, short)) if self.has_one_schema => short.to_owned(),
            _ => name.clone(),
        }
    }

    /// A sentence on how many Regions the helpful stores would bring back. Empty if there are none.
    fn helpful_stores_note(&self) -> Html {
        let ReportPage { snapshot, plan, lang, .. } = self;
        let sets = diagnosis::bring_back_sets(snapshot, plan);
        let count = plan.regions.lost();
        let Some(first_set) = sets.first() else { return html! {} };
        let helpful: BTreeSet<StoreId> = sets.iter().flatten().copied().collect();
        let ids: Vec<String> = helpful.iter().map(|store| store.0.to_string()).collect();
        let stores = lang.list(&ids);
        let sentence = if first_set.len() != 1 {
            text!(*lang, "plan-page-together-give", count, stores)
        } else if sets.len() == 1 {
            text!(*lang, "plan-page-it-gives", count, stores)
        } else {
            text!(*lang, "plan-page-either-gives", count, stores)
        };
        html! { <p class="helpful">{ sentence }</p> }
    }
}
