//! The legend: what a row is, and the marks that the pictures use.

use sim::sorted::SortedSet;
use view::Lang;
use view::picture::{Mark, Picture};
use yew::{Html, html};

use super::marks::{self, framed, icon};
use super::pen::{circle, group, horizontal, path, ring};
use super::words;

/// The marks in these pictures.
pub(super) fn marks_in(pictures: &[&Picture]) -> SortedSet<Mark> {
    let rows = pictures.iter().flat_map(|picture| picture.rows());
    rows.flat_map(|row| &row.members).map(|member| member.mark).collect()
}

/// The name of a mark, and its meaning.
pub fn mark_words(mark: Mark, lang: Lang) -> [&'static str; 2] {
    words::mark(mark).map(|key| lang.text(key))
}

/// Explains the pictures. Where space is short, a page can hide the `small` elements.
pub fn legend(pictures: &[&Picture], lang: Lang) -> Html {
    let item = |icon: Html, [name, meaning]: [&'static str; 2]| {
        let (name, meaning) = (lang.text(name), lang.text(meaning));
        html! { <li title={meaning}>{ icon }<b>{ name }</b>{ " " }<small>{ meaning }</small></li> }
    };
    let end = |x| circle("p-mark p-dim", x, 0.0, 4.0);
    let row = group("", [horizontal("p-edge", -9.0, 9.0, 0.0), end(-9.0), end(9.0)]);
    let mut items = vec![item(framed(row), ["picture-region", "legend-region-means"])];
    // A healthy cluster is where newcomers begin, and its legend has room.
    let marks = marks_in(pictures);
    if marks.last() == Some(&Mark::Learner) && pictures.len() == 1 {
        // An empty box would look like a missing glyph, so the card has its switch.
        let outline = "M-6-11H6q4 0 4 4V7q0 4-4 4H-6q-4 0-4-4V-7q0-4 4-4z";
        let switch = "M-3-7H3a3 3 0 0 1 0 6H-3a3 3 0 0 1 0-6z";
        let parts = [path("p-ring p-dim", outline.into()), path("p-mark p-ink", switch.into())];
        let card = framed(group("", parts));
        items.insert(0, item(card, ["legend-store", "legend-store-means"]));
    }
    items.extend(marks.into_iter().map(|mark| item(icon(mark), words::mark(mark))));
    let mut members = pictures.iter().flat_map(|one| one.rows()).flat_map(|row| &row.members);
    if members.any(|member| 0 < member.leads && member.mark != Mark::Leader) {
        let voter = circle(
            yew::classes!("p-mark", marks::tone_class(Mark::Follower, false)),
            0.0,
            0.0,
            8.0,
        );
        let shape = group("", [voter, ring("p-ring p-ink", 0.0, 0.0, 11.0, 0.4)]);
        items.push(item(framed(shape), ["legend-leads-some", "legend-leads-some-means"]));
    }
    let rows = || pictures.iter().flat_map(|picture| picture.rows());
    let dashed = |class: &'static str| framed(circle(class, 0.0, 0.0, 11.0));
    if rows().any(|row| !row.stale_in_pd.is_empty()) {
        items
            .push(item(dashed("p-dashed p-warn p-wanted"), ["legend-stale", "legend-stale-means"]));
    }
    if rows().any(|row| !row.wanted.is_empty()) {
        items.push(item(dashed("p-dashed p-whole p-wanted"), ["legend-goal", "legend-goal-means"]));
    }
    let dot = framed(group(
        "p-mark p-message",
        [circle("", -7.0, 0.0, 5.0), path("", "M2-5.5L13 0 2 5.5z".into())],
    ));
    items.push(html! { <li>{ dot }<b>{ lang.text("picture-message") }</b></li> });
    html! { <ul class="picture-legend">{ for items }</ul> }
}
