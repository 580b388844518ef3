//! One moment of a story: its headline, the tables and stores, and the sentence about them.

use std::rc::Rc;

use scenario::Text;
use scenario::story::{Exercise, Health, Look, Subject};
use sim::{RegionId, Release, StoreId};
use text::{Lang, text};
use view::ClusterView;
use view::replicas::{Mark, Replicas, StoreColumn, TableReplicas};
use view::state::cluster_view::Standing;
use yew::{Classes, Html, classes, html};

use crate::story::{Half, Moment};
use crate::terms;
use crate::{goals, marks};

/// A moment, under this ID.
pub fn moment(moment: &Moment, id: &str, lang: Lang) -> Html {
    let heading = format!("{id}-title");
    let count = format!("halves-{}", moment.halves.len());
    html! {
        <section class="moment" id={id.to_owned()} aria-labelledby={heading.clone()}>
            <h2 id={heading}>{ moment.title.get(lang) }</h2>
            { switch(moment, lang) }
            <div class={classes!("halves", count)}>
                { for (0..moment.halves.len()).map(|at| half(moment, at, id, lang)) }
            </div>
            { legend(moment, lang) }
        </section>
    }
}

/// The replicas of a running cluster. Tables, Regions and stores have their IDs as attributes, so
/// that the page can open their menus. In an exercise, the replicas that its goals name are
/// highlighted; otherwise, all are.
pub fn cluster(view: &ClusterView, exercise: Option<&Exercise>, lang: Lang) -> Html {
    let replicas = Replicas::of(view);
    let look = match exercise {
        Some(exercise) => goals::look(exercise, &replicas),
        None => Look {
            release: None,
            subject: Subject::Tables(Vec::new()),
            stores: replicas.stores.iter().map(|column| column.store).collect(),
            open: None,
            outcome: None,
            sentence: Text::default(),
        },
    };
    let (releases, replicas) = (Vec::new(), Rc::new(replicas));
    let half = Half { releases, replicas, look: Some(look), why: Vec::new() };
    let each = |table: &TableReplicas| table.regions.iter().map(|(id, _)| vec![*id]).collect();
    html! {
        <div class={classes!("half", exercise.map(|_| "exercise"))}>
            { marks::shapes() }
            { table(&half, html! { lang.text("matrix") }, &each, "live", lang) }
        </div>
    }
}

/// What the sentence of a release speaks of, and nothing else.
pub fn excerpt(half: &Half, lang: Lang) -> Html {
    let half = half.excerpt();
    html! {
        <div class={classes!("half", tone(&half))}>
            { table(&half, Html::default(), &|_| Vec::new(), "", lang) }
        </div>
    }
}

/// The marks that the sentence of a release speaks of, if they are few.
pub fn marks_in_short(half: &Half, lang: Lang) -> Html {
    let replicas = half.excerpt().replicas;
    let marks = replicas.tables.iter().flat_map(|table| &table.marks);
    let marks: Vec<Mark> = marks.copied().filter(|mark| *mark != Mark::Nothing).collect();
    match marks.len() {
        1..=MOST_IN_SHORT => html! {
            <span class="marks meant" aria-hidden="true">
                { for marks.into_iter().map(|mark| svg(mark, lang)) }
            </span>
        },
        _ => Html::default(),
    }
}

/// More marks are a picture of their own.
const MOST_IN_SHORT: usize = 5;

/// Where there is room for one release only, the headings of both are the switch between them.
fn switch(moment: &Moment, lang: Lang) -> Html {
    if moment.halves.len() < 2 {
        return html! {};
    }
    html! {
        <div class="switch">
            { for moment.halves.iter().enumerate().map(|(at, half)| html! {
                <button type="button" aria-pressed={(at == 0).to_string()}>
                    { caption(half, lang) }
                </button>
            }) }
        </div>
    }
}

/// Explains the marks that this moment has.
fn legend(moment: &Moment, lang: Lang) -> Html {
    let halves = moment.halves.iter();
    let tables = halves.flat_map(|half| &half.replicas.tables);
    let seen = tables.flat_map(|table| &table.marks);
    let mut seen: Vec<Mark> = seen.copied().filter(|mark| *mark != Mark::Nothing).collect();
    seen.sort();
    seen.dedup_by_key(|mark| marks::name(*mark, lang));
    html! {
        <p class="legend">
            { for seen.into_iter().map(|mark| marks::explained(mark, lang)) }
        </p>
    }
}

/// The picture of one release, with its sentence under the columns that it speaks of.
fn half(moment: &Moment, at: usize, id: &str, lang: Lang) -> Html {
    let half = &moment.halves[at];
    let side = if at == 0 { "first" } else { "second" };
    let count = format!("stores-{}", half.replicas.stores.len());
    let regions = |table: &TableReplicas| moment.regions(&table.name);
    html! {
        <div class={classes!("half", side, count, tone(half))}>
            { table(half, caption(half, lang), &regions, &format!("{id}-{at}"), lang) }
            { sentence(half, lang) }
        </div>
    }
}

/// A row for each table, which opens into groups of its Regions, and a column for each store.
fn table(
    half: &Half,
    caption: Html,
    regions: &dyn Fn(&TableReplicas) -> Vec<Vec<RegionId>>,
    id: &str,
    lang: Lang,
) -> Html {
    let stores = &half.replicas.stores;
    let is_live = half.is_live();
    html! {
        <table>
            <caption>{ caption }</caption>
            <thead>
                { zones(stores, lang) }
                <tr class="ids">
                    <th scope="row">{ lang.text("figure-store") }</th>
                    { for stores.iter().enumerate().map(|(at, one)| html! {
                        <th scope="col" class={column(stores, at)}
                            data-store={is_live.then(|| one.store.to_string())}>
                            { one.store.0 }
                        </th>
                    }) }
                </tr>
            </thead>
            { for half.replicas.tables.iter().map(|table| {
                let open = format!("{id}-{}", table.name.replace('.', "-"));
                rows(half, table, &regions(table), open, lang)
            }) }
            { facts(half, lang) }
            { bars(half) }
        </table>
    }
}

fn caption(half: &Half, lang: Lang) -> Html {
    let names = match half.releases.as_slice() {
        [first, second] => {
            let second = release(*second, lang);
            let second = second.strip_prefix("TiKV ").unwrap_or(&second);
            text!(lang, "figure-both", first = release(*first, lang), second)
        }
        one => one.iter().map(|one| release(*one, lang)).collect(),
    };
    let outcome = match half.outcome() {
        Some((_, text)) => html! { <b class={tone(half)}>{ text.get(lang) }</b> },
        None if 1 < half.releases.len() => html! { <b>{ lang.text("figure-same") }</b> },
        None => html! {},
    };
    html! { <><span>{ names }</span>{ " " }{ outcome }</> }
}

/// `TiKV 8.5.2`, or a description of a release that has no version number.
pub fn release(release: Release, lang: Lang) -> String {
    match (release, release.name().strip_prefix("before-")) {
        (Release::Proposed, _) => lang.text("figure-proposed").to_owned(),
        (Release::Master, _) => lang.text("figure-master").to_owned(),
        (_, Some(next)) => text!(lang, "figure-before", next),
        (_, None) => format!("TiKV {}", release.name()),
    }
}

/// The class that says whether a release stands well.
fn tone(half: &Half) -> Option<&'static str> {
    half.outcome().map(|(health, _)| match health {
        Health::Broken => "broken",
        Health::Whole => "whole",
    })
}

/// The zones over their stores; nothing where no store has one.
fn zones(stores: &[StoreColumn], lang: Lang) -> Html {
    if stores.iter().all(|store| store.zone.is_empty()) {
        return html! {};
    }
    let groups = stores.chunk_by(|a, b| a.zone == b.zone);
    html! {
        <tr class="zones">
            <td></td>
            { for groups.enumerate().map(|(at, zone)| {
                let class = (0 < at).then_some("zone");
                html! {
                    <th scope="colgroup" {class} colspan={zone.len().to_string()}>
                        { self::zone(zone.iter(), lang) }
                    </th>
                }
            }) }
        </tr>
    }
}

/// The name of a zone, and whether it is stopped.
pub fn zone<'a>(mut stores: impl Iterator<Item = &'a StoreColumn>, lang: Lang) -> String {
    let Some(StoreColumn { zone: name, is_stopped, .. }) = stores.next() else {
        return String::new();
    };
    match *is_stopped && stores.all(|store| store.is_stopped) {
        _ if name.is_empty() => String::new(),
        true => text!(lang, "figure-zone-stopped", name),
        false => text!(lang, "figure-zone", name),
    }
}

/// A column's class: whether its store is lost, and whether a zone begins with it.
fn column(stores: &[StoreColumn], at: usize) -> Classes {
    let begins = 0 < at && stores[at - 1].zone != stores[at].zone;
    classes!(stores[at].is_stopped.then_some("lost"), begins.then_some("zone"))
}

/// A table, and its Regions for those who open it.
fn rows(
    half: &Half,
    table: &TableReplicas,
    regions: &[Vec<RegionId>],
    open: String,
    lang: Lang,
) -> Html {
    let stores = &half.replicas.stores;
    let name = table.name.rsplit('.').next().unwrap_or_default().to_owned();
    let is_meant = half.is_row_meant(&table.name);
    let is_live = half.is_live();
    let cells = |marks: &[Mark], is_region: bool| -> Html {
        let cell = |(at, one): (usize, &Mark)| {
            let is_meant = half.is_meant(&table.name, at);
            let store = (is_live && is_region).then(|| stores[at].store);
            cell(*one, column(stores, at), is_meant, store, lang)
        };
        marks.iter().enumerate().map(cell).collect()
    };
    // The other release may have a Region that this one does not: its row is empty here.
    let nothing = vec![Mark::Nothing; stores.len()];
    let id = is_live.then(|| table.id.to_string());
    html! {
        <tbody data-table={name.clone()}>
            <tr class={classes!(is_meant.then_some("meant"))} data-table-id={id}>
                <th scope="row">
                    if regions.is_empty() {
                        { name }
                    } else {
                        <label><input type="checkbox" id={open} />{ name }</label>
                    }
                </th>
                { cells(&table.marks, false) }
            </tr>
            { for regions.iter().map(|group| html! {
                <tr class="region" data-region={is_live.then(|| group[0].to_string())}>
                    <th scope="row">{ label(group, table, lang) }</th>
                    { cells(half.replicas.marks(&table.name, group[0]).unwrap_or(&nothing), true) }
                </tr>
            }) }
        </tbody>
    }
}

/// `52894`, `52887 index`, or `4 Regions`.
fn label(regions: &[RegionId], table: &TableReplicas, lang: Lang) -> String {
    match regions {
        [one] if table.indexes.contains(one) => text!(lang, "figure-index", region = one),
        [one] => one.to_string(),
        several => text!(lang, "figure-regions", count = several.len()),
    }
}

/// What a table or a Region has on a store, which is named where it can be changed.
pub fn cell(
    mark: Mark,
    column: Classes,
    is_meant: bool,
    store: Option<StoreId>,
    lang: Lang,
) -> Html {
    let class = classes!(column, is_meant.then_some("meant"));
    let store = store.map(|store| store.to_string());
    html! { <td {class} data-store={store}>{ svg(mark, lang) }</td> }
}

fn svg(mark: Mark, lang: Lang) -> Html {
    let Some(glyph) = mark.glyph() else { return Html::default() };
    html! {
        <svg class={classes!("mark", glyph.name)} viewBox="0 0 24 24" role="img"
            aria-label={marks::name(mark, lang)}>
            <use href={format!("#mark-{}", glyph.name)} />
        </svg>
    }
}

/// The row for `look states` or `look lookups`: the state of each store in PD, or the number of
/// store addresses that it fails to resolve.
fn facts(half: &Half, lang: Lang) -> Html {
    let fact = |class: &'static str, name: &str, text: &dyn Fn(&StoreColumn) -> String| {
        let Some(Look { stores: meant, .. }) = &half.look else { return html! {} };
        let stores = &half.replicas.stores;
        html! {
            <tbody class={classes!("facts", class)}><tr class="meant">
                <th scope="row">{ name.to_owned() }</th>
                { for stores.iter().enumerate().map(|(at, store)| {
                    let is_meant = meant.contains(&store.store);
                    html! {
                        <td class={classes!(column(stores, at), is_meant.then_some("meant"))}>
                            { text(store) }
                        </td>
                    }
                }) }
            </tr></tbody>
        }
    };
    match half.look.as_ref().map(|look| &look.subject) {
        Some(Subject::States) => {
            fact("states", lang.text("figure-states"), &|store| match store.standing {
                Standing::Known(status) => status.name().to_owned(),
                Standing::Unknown => lang.text("figure-no-record").to_owned(),
            })
        }
        Some(Subject::Lookups) => {
            fact("", lang.text("figure-lookups"), &|store| match store.lookups.len() {
                0 => String::new(),
                count => count.to_string(),
            })
        }
        Some(Subject::Tables(_)) | None => html! {},
    }
}

/// The bars under the columns that the sentence speaks of.
fn bars(half: &Half) -> Html {
    let Some(look) = &half.look else { return html! {} };
    let stores = &half.replicas.stores;
    html! {
        <tfoot aria-hidden="true"><tr>
            <td></td>
            { for stores.iter().enumerate().map(|(at, store)| {
                let is_meant = look.stores.contains(&store.store);
                html! { <td class={classes!(column(stores, at), is_meant.then_some("bar"))}></td> }
            }) }
        </tr></tfoot>
    }
}

fn sentence(half: &Half, lang: Lang) -> Html {
    let Some(look) = &half.look else { return html! {} };
    let text = look.sentence.get(lang);
    if text.is_empty() {
        return html! {};
    }
    let stores = &half.replicas.stores;
    let is_meant: Vec<bool> =
        stores.iter().map(|column| look.stores.contains(&column.store)).collect();
    placed(terms::linked(text), &is_meant)
}

/// A sentence about the columns that are meant. It begins under the first bar. Where there is more
/// room before the last one, it ends there: under the picture beside it, it would seem to speak of
/// that.
pub fn placed(sentence: Html, is_meant: &[bool]) -> Html {
    let first = is_meant.iter().position(|is_meant| *is_meant).unwrap_or(0);
    let after = is_meant.iter().rev().position(|is_meant| *is_meant).unwrap_or(0);
    let class = match after < first {
        true => format!("to-{after}"),
        false => format!("from-{first}"),
    };
    html! { <p class={classes!("say", class)}>{ sentence }</p> }
}
