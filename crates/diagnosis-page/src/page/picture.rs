//! The scene of the cluster: tables are rows, and each store has a switch that fails it.

use std::collections::BTreeSet;
use std::rc::Rc;

use diagnosis::report::sheet::advice;
use diagnosis::words as findings;
use figure::drawing::{Drawing, Role, SceneView};
use sim::StoreId;
use sim::health::Severity;
use text::text;
use view::picture::files::{Caption, FileStores, FileTables, of_files};
use view::picture::{Picture, Target};
use view::scene::Grade;
use view::state::cluster_view::Standing;
use yew::{Html, html};

use super::Page;
use super::rows::{Column, TableGroup};

/// The class, width and font size of the scene for a desk and for a phone. The worker that writes
/// the page does not know the window, so CSS chooses.
const SIZES: [(&str, u32, u32); 2] = [("for-desk", 1_100, 15), ("for-phone", 350, 13)];

impl Page<'_> {
    /// Where the tables have their members now.
    pub(super) fn members(&self) -> Html {
        let Page { plan, lang, .. } = self;
        let lost = plan.regions.lost();
        let is_now = plan.assumed_to_return.is_empty() && advice::living(self.report).is_empty();
        let when = match advice::begun(self.report) {
            Some(_) => "plan-page-before",
            None if is_now => "plan-page-now",
            None => "plan-page-then",
        };
        let scene = |(class, width, font)| {
            let drawing = Rc::new(self.drawing(width, font));
            // Text keeps its size, so a picture that is wider than its box scrolls. An empty image
            // holds that width, because the page's content policy allows no inline style.
            let least = format!("{:.0}", drawing.width * 13.0 / f64::from(font));
            html! {
                <div {class}><div>
                    <SceneView {drawing} interactive=true />
                    <svg width={least} height="0" aria-hidden="true" />
                </div></div>
            }
        };
        html! {
            <figure class="members">
                <figcaption>
                    <span>{ lang.text(when) }</span>{ " " }
                    if lost > 0 {
                        <b class="broken">
                            { text!(*lang, "plan-page-unavailable", count = lost) }
                        </b>
                    } else if advice::has_majorities(self.report) {
                        <b>{ lang.text("plan-page-available") }</b>
                    }
                </figcaption>
                { for SIZES.map(scene) }
                { self.sentence() }
                <p class="aside">{ lang.text("plan-page-tick") }</p>
            </figure>
        }
    }

    /// The scene, laid out for a width and a smallest font.
    pub fn picture(&self, width: u32, font: u32) -> Picture {
        let helpful: BTreeSet<StoreId> =
            diagnosis::sets(self.snapshot, self.plan).iter().flatten().copied().collect();
        let cards = Vec::from_iter(self.rows.columns.iter().map(|it| self.card(it, &helpful)));
        let row = |row: &TableGroup| FileTables {
            caption: self.caption(row),
            marks: row.marks.clone(),
            is_unavailable: row.hit > 0,
        };
        of_files(&cards, &Vec::from_iter(self.rows.rows.iter().map(row)), width, font)
    }

    /// Only the switches are controls here. They name their stores' addresses.
    fn drawing(&self, width: u32, font: u32) -> Drawing {
        let mut drawing = Drawing::of(&self.picture(width, font), self.lang);
        let controls = Rc::make_mut(&mut drawing.controls);
        controls.retain(|control| matches!(control.role, Role::Switch(_)));
        for control in controls {
            if let Target::Switch(stores) = &control.target
                && let [store] = stores[..]
            {
                control.label = self.snapshot.described(store, self.lang);
            }
        }
        let said = |row: &TableGroup| match self.caption(row) {
            Caption { name, fault: Some((_, wordings)) } => format!("{name}: {}", wordings[0]),
            Caption { name, fault: None } => name,
        };
        drawing.summary = self.lang.list(&Vec::from_iter(self.rows.rows.iter().map(said)));
        drawing
    }

    fn card(&self, column: &Column, helpful: &BTreeSet<StoreId>) -> FileStores {
        let standing = |store: &StoreId| match self.snapshot.stores.get(store) {
            Some(known) => known.status.map(Standing::Known),
            None if self.plan.gone.contains(store) => Some(Standing::Unknown),
            None => None,
        };
        let first = column.stores[0];
        let do_agree = column.stores.iter().all(|store| standing(store) == standing(&first));
        FileStores {
            stores: column.stores.clone(),
            engine: self.snapshot.stores.get(&first).map(|store| store.meta.engine),
            zone: column.zone.clone(),
            is_failed: column.is_failed,
            standing: if do_agree { standing(&first) } else { None },
            would_help: helpful.contains(&first),
        }
    }

    /// The first of a row's tables. Below it stands how many Regions they have lost, which may be
    /// few of many; or else their first finding.
    fn caption(&self, row: &TableGroup) -> Caption {
        let (lang, TableGroup { hit, regions, .. }) = (self.lang, row);
        let name = match &row.tables[..] {
            [] => text!(lang, "picture-no-table"),
            [table] => self.table(*table),
            [table, others @ ..] => format!("{} +{}", self.table(*table), others.len()),
        };
        let fault = if *hit > 0 {
            let number = text!(lang, "plan-page-unavailable-of", hit, all = regions);
            let short = format!("✕ {hit}/{regions}");
            Some((Grade::Broken, vec![self.per_table(row, number.clone()), number, short]))
        } else {
            row.finding.map(|code| {
                let is_outage = code.severity() == Severity::Unavailable;
                let name = findings::name(code, lang).to_owned();
                let wordings = vec![name, text!(lang, "plan-page-has-finding")];
                (if is_outage { Grade::Broken } else { Grade::AtRisk }, wordings)
            })
        };
        Caption { name, fault }
    }

    /// A number of Regions, and whether each of a row's tables has so many or all together.
    pub(super) fn per_table(&self, row: &TableGroup, number: String) -> String {
        match row.tables.len() {
            0 | 1 => number,
            _ if row.is_sum => text!(self.lang, "plan-page-in-total", number),
            _ => text!(self.lang, "plan-page-each", number),
        }
    }

    /// A table's name, without the schema if all have the same.
    pub(super) fn table(&self, table: sim::TableId) -> String {
        let Some(name) = self.snapshot.table_names.get(&table) else {
            return text!(self.lang, "unnamed-table", id = table);
        };
        match name.split_once('.') {
            Some((_, short)) if self.has_one_schema => short.to_owned(),
            _ => name.clone(),
        }
    }

    /// The gain from the stores that are marked as helpful.
    fn sentence(&self) -> Html {
        let Page { snapshot, plan, lang, .. } = self;
        let sets = diagnosis::sets(snapshot, plan);
        let count = plan.regions.lost();
        let sentence = match (sets.len(), sets.first().map(Vec::len)) {
            (_, None) => return html! {},
            (1, Some(1)) => text!(*lang, "plan-page-it-gives", count),
            (_, Some(1)) => text!(*lang, "plan-page-either-gives", count),
            (_, Some(_)) => text!(*lang, "plan-page-together-give", count),
        };
        html! { <p class="helpful">{ sentence }</p> }
    }
}
