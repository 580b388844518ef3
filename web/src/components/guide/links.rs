//! The links beside the action bar.

use view::Lang;
use view::guide::AllowedActions;
use yew::{Callback, Html, html};

use crate::components::overlays::share::share_button;
use crate::components::send_on_event;
use crate::components::wrappers::memo::memo;
use crate::effects;
use page_model::Model;
use page_model::choices::panel::{NARRATOR_WHY_ID, SidePanelMsg};
use page_model::choices::screen::{LayoutMode, ScreenMsg};
use page_model::choices::tour::TourMsg;
use page_model::messages::{BranchMsg, Msg};

/// The links beside the actions: *Why?*, Undo, Share, and a navigation link. That one opens
/// the lab, or returns to the story page around an embedded frame.
pub(crate) fn link_row(model: &Model, send: &Callback<Msg>) -> Html {
    // A lesson in a single HTML file has no site, and so no lab to open. In a SCORM package, the
    // lab would keep the run where the browser's other students see it.
    let has_site =
        model.choices.screen.site_root.is_some() && model.choices.classroom.package.is_none();
    let navigation = match model.choices.mode {
        _ if model.choices.screen.story_frame.is_some() => {
            Some(("figure-live-return", ScreenMsg::Leave))
        }
        LayoutMode::Playground => Some(("header-lab", ScreenMsg::ToggleLab)),
        LayoutMode::Course if has_site => Some(("header-lab", ScreenMsg::OpenInLab)),
        // An author who restricts the actions of an embedded cluster offers no way to the lab.
        LayoutMode::Embed
            if has_site && model.choices.allowed_actions == AllowedActions::default() =>
        {
            Some(("header-lab", ScreenMsg::OpenInLab))
        }
        _ => None,
    };
    let is_story = model.runs.is_told_story();
    let is_reading = model.state().is_reading_story();
    let props = LinkProps {
        has_why: model.shown.narration().why.is_some() || model.choices.mode == LayoutMode::Lab,
        can_undo: model.state().can_undo(),
        can_share: matches!(model.choices.mode, LayoutMode::Playground | LayoutMode::Lab),
        can_go_back: is_reading.then(|| model.runs.told_step_count() > 0),
        has_full_screen: is_story && model.choices.mode == LayoutMode::Embed,
        navigation,
        lang: model.choices.lang,
        send: send.clone(),
    };
    memo(draw_links, props)
}

#[derive(PartialEq)]
struct LinkProps {
    /// Outside the lab, *Why?* needs a question about the headline.
    has_why: bool,
    can_undo: bool,
    can_share: bool,
    /// While a story is told, Back takes the place of Undo.
    can_go_back: Option<bool>,
    /// An embed has no header, which has that button on the other pages.
    has_full_screen: bool,
    /// The navigation link's text key and its message.
    navigation: Option<(&'static str, ScreenMsg)>,
    lang: Lang,
    send: Callback<Msg>,
}

fn draw_links(props: &LinkProps) -> Html {
    let LinkProps { lang, ref send, .. } = *props;
    let navigate = |msg: ScreenMsg| {
        send.reform(move |_| {
            // This link disappears in the lab, so move the keyboard's focus first.
            if msg == ScreenMsg::ToggleLab {
                effects::focus("screen");
            }
            msg.clone().into()
        })
    };
    html! {
        <>
            <button type="button" class="screen-link" id={NARRATOR_WHY_ID} disabled={!props.has_why}
                onclick={send_on_event(send, Msg::SidePanel(SidePanelMsg::AskNarrator))}>
                { lang.text("why") }
            </button>
            if let Some(can_go_back) = props.can_go_back {
                <button type="button" class="screen-link" data-testid="story-back"
                    disabled={!can_go_back}
                    onclick={send_on_event(send, TourMsg::PreviousStep.into())}>
                    { lang.text("figure-back") }
                </button>
            } else {
                <button type="button" class="screen-link" data-testid="undo"
                    disabled={!props.can_undo}
                    onclick={send_on_event(send, Msg::Branch(BranchMsg::Undo))}>
                    { lang.text("pace-undo") }
                </button>
            }
            if props.has_full_screen && effects::screen::allows_full_screen() {
                <button type="button" class="screen-link" data-testid="full-screen"
                    onclick={|_| effects::screen::toggle_full_screen()}>
                    { lang.text("lab-full-screen") }
                </button>
            }
            if props.can_share { { share_button(lang, send) } }
            if let Some((key, msg)) = props.navigation.clone() {
                <button type="button" class="screen-link" data-testid="toggle-lab"
                    onclick={navigate(msg)}>
                    { lang.text(key) }
                </button>
            }
        </>
    }
}
