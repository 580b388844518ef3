//! The section about the fix, which only a story of the library has.

use explore::Fix;
use figure::page_parts::release_chart::pull_request_address;
use figure::{FixPicture, Story};
use scenario::Scenario;
use sim::Release;
use sim::release::ReleaseBehavior;
use text::{Lang, text};
use view::releases::has_reverted_fix;
use yew::{Html, html};

use crate::layout::context::PageContext;
use crate::results::sides;

/// What the fix changes, its pull requests, the picture of the decision, and a link that tries
/// the fix in the lab. Empty for a story that is not the library's.
pub(super) fn fix_section(
    story: &Story,
    picture: Option<&FixPicture>,
    place: PageContext<'_>,
) -> Html {
    let Some(fix) = sides::recorded_fix(&story.scenario) else { return Html::default() };
    let lang = place.lang;
    let count = fix.behaviors.len();
    let release = release_name(fix.faulty, lang);
    let address = format!("#{}", fix.trial_run(&story.scenario).to_link());
    html! {
        <section id="fix">
            <h2>{ heading(&fix, lang) }</h2>
            <p class="fix-row fix-status">
                <span>{ fix_status(&story.scenario, &fix, lang) }</span>
                { for fix.pull_requests().iter().map(|name| html! {
                    <a href={pull_request_address(name)}>
                        { text!(lang, "site-fix-pull-request", name) }
                    </a>
                }) }
            </p>
            { for picture.map(|picture| super::fix_picture::figure(picture, place)) }
            <p class="fix-row fix-trial">
                <span>{ text!(lang, "site-fix-simulated", count) }</span>
                <a href={place.lab_link(&address)}>
                    { text!(lang, "site-fix-play", release, count) }
                </a>
            </p>
        </section>
    }
}

/// Says which release first had the fix, as the list of incidents does. A story can show a later
/// one: tikv#18440 was fixed in 8.5.5, and its story compares with 8.5.8. Then this says so too.
pub(super) fn fix_status(story: &Scenario, fix: &Fix, lang: Lang) -> String {
    if fix.is_proposed() {
        return lang.text("site-fix-proposed").to_owned();
    }
    let shown = fix.fixed.name();
    let is_master = fix.fixed == Release::Master;
    match sides::first_version_with_fix(story) {
        None if is_master => lang.text("site-fix-unreleased").to_owned(),
        Some(release) if is_master => text!(lang, "site-fix-also-in-master", release),
        Some(release) if release != shown => text!(lang, "site-fix-also-in", release, shown),
        _ => text!(lang, "site-fix-released", release = shown),
    }
}

/// Says what the fix changes. A fix that has no words here gets a general heading.
fn heading(fix: &Fix, lang: Lang) -> String {
    let change = lang.text(match fix.behaviors[0] {
        ReleaseBehavior::LearnersOnDemotion => "fix-dead-learners",
        ReleaseBehavior::TiflashReports => "fix-tiflash-reports",
        ReleaseBehavior::ForcedCommit => "fix-forced-commit",
        ReleaseBehavior::TombstoneAnswer => "fix-tombstone-answer",
        ReleaseBehavior::NotFound if has_reverted_fix(&fix.faulty.behaviors()) => "fix-blacklist",
        ReleaseBehavior::NotFound => "fix-needless-lookups",
        ReleaseBehavior::ResidualJoint => "fix-residual-joint",
        ReleaseBehavior::StoreDeleteCheck => "fix-store-delete-check",
        ReleaseBehavior::EmptyStore => "fix-empty-store",
        ReleaseBehavior::StoredRegions => "fix-stored-regions",
        ReleaseBehavior::SnapshotCancel => "fix-snapshot-cancel",
        ReleaseBehavior::MissingLearner => "fix-missing-learner",
        ReleaseBehavior::RecoveryTimeout => "fix-recovery-timeout",
        _ => return lang.text("site-fix").to_owned(),
    });
    if fix.is_proposed() {
        text!(lang, "site-fix-heading-proposed", change)
    } else {
        text!(lang, "site-fix-heading", change)
    }
}

/// The name of a release without a program, because a fix can change both TiKV and PD.
pub(super) fn release_name(release: Release, lang: Lang) -> String {
    match (release, release.name().strip_prefix("before-")) {
        (Release::Proposed | Release::Master, _) => figure::release_label(release, lang),
        (_, Some(next)) => text!(lang, "site-fix-before", next),
        (_, None) => release.name().to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use scenario::library;

    use super::*;

    #[test]
    fn the_heading_of_each_incident_says_what_its_fix_changes() {
        let heading_of = |id| {
            let story = library::load(id).expect("it is in the library");
            heading(&sides::recorded_fix(&story).expect("it has a fix"), Lang::En)
        };
        for id in library::incident_ids() {
            assert!(heading_of(id).contains("fix: "), "{id}: give its fix words in `heading`");
        }
        // One behavior decides both, in opposite directions.
        assert!(heading_of("tikv-19980").starts_with("The fix: TiKV keeps asking"));
        assert!(heading_of("tikv-17875").starts_with("The proposed fix: TiKV stops asking"));
    }

    #[test]
    fn the_status_connects_the_first_release_with_the_fix_to_the_one_in_the_story() {
        for (id, expected) in [
            ("pd-6107", "Fixed in 6.5.2."),
            ("tikv-18440", "Fixed in 8.5.5. The story shows 8.5.8, which has the same fix."),
            (
                "pd-10350",
                "Fixed in 26.3.0. The story shows the development (master) branch, \
                 which has the same fix.",
            ),
            (
                "pd-10924",
                "Fixed in 26.9.0. The story shows the development (master) branch, \
                 which has the same fix.",
            ),
            ("tikv-17875", "This fix is our proposal and is not in any release."),
        ] {
            let story = library::load(id).expect("it is in the library");
            let fix = sides::recorded_fix(&story).expect("it has a fix");
            assert_eq!(fix_status(&story, &fix, Lang::En), expected);
        }
    }
}
