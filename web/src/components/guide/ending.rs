//! The ending of the tour: the three causes with their cures, and the release to install. Each
//! cause is shown by one *act*, a scenario of the tour.

use explore::Comparison;
use figure::page_parts::header::{SiteSection, language_folder};
use figure::page_parts::release_chart::{ReleaseChart, ReleaseClick};
use scenario::{Scenario, library};
use text::text;
use view::Lang;
use yew::{Callback, Html, classes, html};

use crate::components::wrappers::fold::Fold;
use crate::components::wrappers::memo::memo;
use crate::components::{links, send_on_event};
use page_model::Model;
use page_model::choices::release_comparison::ComparisonMsg;
use page_model::choices::tour::{ENDING_ID, NEXT_CARD_ID, TourMsg};
use page_model::messages::Msg;

/// A card for each act, the sentence on the releases, and links to the incident and the course.
pub(crate) fn tour_ending(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let tour = &model.choices.tour;
    let root = model.choices.screen.site_root.as_deref();
    let seen_count = tour.acts().filter(|(act, _)| tour.has_seen(*act)).count();
    let next_unseen = tour.acts().map(|(act, _)| act).find(|act| !tour.has_seen(*act));
    let (title, sentence) = match next_unseen {
        Some(_) => (text!(lang, "tour-ending"), text!(lang, "tour-seen", count = seen_count)),
        None => (text!(lang, "tour-ending-all"), text!(lang, "tour-seen-all")),
    };

    let card = |(position, (act, scenario)): (usize, (usize, &Scenario))| {
        act_card(model, position, act, scenario, next_unseen == Some(act), send)
    };

    let library_root = links::library_root(model).map(str::to_owned);
    let chart = ChartProps { library_root, lang, send: send.clone() };
    html! {
        <section class="tour-ending" id={ENDING_ID} tabindex="-1" aria-labelledby="ending-title">
            <h2 id="ending-title">{ title }</h2>
            <p>{ sentence }</p>
            <ol>{ for tour.acts().enumerate().map(card) }</ol>
            { memo(first_act_releases, chart) }
            <div class="tour-links">
                if let Some((root, story)) = root.zip(model.choices.screen.story.as_ref()) {
                    <a data-testid="open-story"
                        href={format!("{root}{}incidents/{story}.html", language_folder(lang))}>
                        { lang.text("lab-story") }
                    </a>
                }
                if let Some(root) = root {
                    <a href={format!("{root}{}", SiteSection::Course.path(lang))}>
                        { lang.text("tour-course") }
                    </a>
                }
            </div>
        </section>
    }
}

#[derive(PartialEq)]
struct ChartProps {
    library_root: Option<String>,
    lang: Lang,
    send: Callback<Msg>,
}

/// The sentence on how the first act ends in the releases, and below it the folded chart of all of
/// them. A click in the chart plays the act in that release.
fn first_act_releases(props: &ChartProps) -> Html {
    let lang = props.lang;
    let first_act = library::tour_ids().next().and_then(library::load);
    let first_act = first_act.expect("the tour is part of the program");
    let questions =
        Comparison::for_first_act().question_views(&first_act, &first_act.releases, lang);
    let cause = lang.text("releases-of-first-cause");
    let question = lang.text("releases-with-first-cause");
    let answer = questions[0].summary.clone();
    // Chinese has no spaces between sentences.
    let space = if lang == Lang::Zh { "" } else { " " };

    let root = props.library_root.clone();
    let choose = props.send.reform(|release| ComparisonMsg::ChooseForFirstAct(release).into());
    let chart = Callback::from(move |()| {
        let on_click = ReleaseClick::Button(choose.clone());
        ReleaseChart { on_click, root: root.as_deref(), lang }.html(&questions, cause)
    });
    html! {
        <>
            <p class="tour-releases"><b>{ question }</b>{ space }{ answer }</p>
            <Fold title={lang.text("releases-open")} content={chart} />
        </>
    }
}

/// The card of one act: its picture, its title, its causes, and a button that opens it. `position`
/// is the card's place in the list, and `act` is the act's index among the tour's parts. `is_next`
/// highlights the first act that the visitor has not seen yet.
fn act_card(
    model: &Model,
    position: usize,
    act: usize,
    scenario: &Scenario,
    is_next: bool,
    send: &Callback<Msg>,
) -> Html {
    let lang = model.choices.lang;
    let lacks_replica =
        model.runs.cluster_view(0).matrix.rows.iter().any(|row| row.lacks_tiflash_replica);
    let (label_key, msg) = if is_next {
        ("tour-next", TourMsg::Open(act))
    } else if !model.choices.tour.has_seen(act) {
        ("tour-see", TourMsg::Open(act))
    } else if act == 0
        && model.runs.tour_part() == Some(0)
        && model.runs.run().next_step().is_none()
        && lacks_replica
    {
        // The first act's bug is on the screen, so the visitor can leave the tour to repair it.
        ("tour-repair", TourMsg::Leave)
    } else {
        ("tour-again", TourMsg::Open(act))
    };
    html! {
        <li key={act} id={is_next.then_some(NEXT_CARD_ID)}
            class={classes!(model.choices.tour.has_seen(act).then_some("seen"))}>
            if let Some(root) = model.choices.screen.site_root.as_deref() {
                <img alt="" width="359" height="249"
                    src={format!(
                        "{root}{}pictures/{}-card.svg", language_folder(lang), scenario.id
                    )} />
            }
            <h3>{ format!("{}. {}", position + 1, scenario.title.get(lang)) }</h3>
            { for scenario.causes.iter().map(|cause| html! {
                <p>{ cause.text.get(lang) }</p>
            }) }
            <button type="button" class={classes!(is_next.then_some("primary"))}
                data-testid={format!("act-{act}")} onclick={send_on_event(send, msg.into())}>
                { lang.text(label_key) }
            </button>
        </li>
    }
}
