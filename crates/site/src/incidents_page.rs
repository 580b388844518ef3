//! The page that lists the incidents, as cards grouped by subject.

use figure::{Moment, Story};
use scenario::Scenario;
use yew::{Html, html};

use crate::pages::PageContext;

/// The text key of each group's name, and its incidents. Any other story comes after them.
const GROUPS: [(&str, &[&str]); 4] = [
    ("incidents-tiflash", &["tikv-18440", "pd-9624", "tikv-18458", "pd-10924"]),
    ("incidents-recovery", &["pd-5044", "tikv-18197", "tikv-12644", "pd-6107"]),
    ("incidents-lookups", &["tikv-9590", "tikv-17875", "cache-masks-the-change", "tikv-19980"]),
    (
        "incidents-records",
        &["pd-10350", "live-store-tombstone", "recovered-region-refused", "tikv-18872"],
    ),
];

/// The incidents whose title describes a step before their last, with the index of that step.
const TITLED_STEPS: [(&str, usize); 3] =
    [("tikv-18197", 2), ("cache-masks-the-change", 1), ("live-store-tombstone", 2)];

/// The moment that a story's title describes, for the picture on its card: usually an incident's
/// last step, or the step of the first cause in an act of the tour.
pub(crate) fn titled_moment(story: &Story) -> Option<&Moment> {
    match TITLED_STEPS.iter().find(|(id, _)| *id == story.id) {
        Some((_, step)) => story.moments.get(*step),
        None if story.scenario.is_tour() => story.moments.get(story.causes.first()?.step),
        None => story.moments.last(),
    }
}

/// The page's `main` element: a heading and cards for each group that has stories.
pub(crate) fn list(stories: &[&Scenario], place: PageContext<'_>) -> Html {
    let group_of =
        |story: &Scenario| GROUPS.iter().position(|(_, ids)| ids.contains(&story.id.as_str()));
    let group = |(index, key): (Option<usize>, &'static str)| {
        let members: Vec<&Scenario> =
            stories.iter().copied().filter(|story| group_of(story) == index).collect();
        html! {
            if !members.is_empty() {
                <h2>{ place.lang.text(key) }</h2>
                <ul>{ for members.into_iter().map(|story| card(story, place)) }</ul>
            }
        }
    };
    // Stories that are in no group come last.
    let named_groups = GROUPS.iter().enumerate().map(|(index, (key, _))| (Some(index), *key));
    let groups = named_groups.chain([(None, "incidents-other")]);
    html! {
        <main class="incidents" id="incidents">
            <h1>{ place.lang.text("header-incidents") }</h1>
            <p>{ place.lang.text("incidents-description") }</p>
            { for groups.map(group) }
        </main>
    }
}

/// A story's card: its picture, title and opening, the releases it compares, and its GitHub issue.
fn card(story: &Scenario, place: PageContext<'_>) -> Html {
    let lang = place.lang;
    let href = place.link_to(lang, &format!("incidents/{}.html", story.id));
    let name = |release| figure::release_label(release, lang);
    html! {
        <li>
            <img alt="" width="359" height="249" loading="lazy"
                src={place.link_to(lang, &format!("pictures/{}-card.svg", story.id))} />
            <h3><a {href}>{ story.title.get(lang) }</a></h3>
            <p>{ story.opening.get(lang) }</p>
            <p class="incident-facts">
                if let Some([faulty, fixed]) = story.releases.pair() {
                    <span><span class="broken">{ "✕ " }</span>{ name(faulty) }</span>
                    <span><span class="whole">{ "✓ " }</span>{ name(fixed) }</span>
                } else {
                    <span>{ name(story.releases[0]) }</span>
                }
                if let Some((issue, _)) = figure::issue_link(&story.id) {
                    <span>{ issue }</span>
                }
            </p>
        </li>
    }
}

#[cfg(test)]
mod tests {
    use text::Lang;

    use super::*;

    #[test]
    fn a_thumbnail_shows_what_its_title_names() {
        for (id, words) in [
            ("pd-5044", "Writes fail"),
            ("tikv-12644", "Unsafe recovery failed"),
            ("tikv-17875", "Not found"),
            ("tikv-18197", "force a leader"),
            ("live-store-tombstone", "Tombstone"),
        ] {
            let story =
                Story::from_scenario(&scenario::library::load(id).expect("it is in the library"));
            let moment = titled_moment(&story).expect("it has steps");
            let drawing = figure::moment::thumbnail(moment, Lang::En);
            let texts = drawing.texts().collect::<Vec<_>>().join(" ");
            assert!(texts.contains(words), "{id}: {texts}");
        }
    }
}
