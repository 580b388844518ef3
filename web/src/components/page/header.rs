//! The site's header with the controls of a live page.

use figure::page_parts::header::{SiteHeader, SiteSection};
use view::Lang;
use yew::{AttrValue, Callback, Html, MouseEvent, html};

use crate::components::overlays::settings;
use crate::components::send_if_some;
use crate::components::wrappers::memo::memo;
use crate::effects::screen;
use page_model::Model;
use page_model::choices::screen::{LayoutMode, ScreenMsg};
use page_model::choices::settings::Preference;
use page_model::messages::Msg;

/// The site's header, with the section of the page's mode marked as current.
pub(crate) fn header(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let is_playground = model.state().is_playground();
    let current = match model.choices.mode {
        LayoutMode::Lab => SiteSection::Lab,
        LayoutMode::Course => SiteSection::Course,
        LayoutMode::Playground | LayoutMode::Embed => SiteSection::Playground,
    };
    let keeps_run = current != SiteSection::Course && model.state().activity().shows_run();
    // A SCORM package has none of the other sections.
    let has_site = model.choices.classroom.package.is_none();
    let root =
        if has_site { model.choices.screen.site_root.clone().map(AttrValue::from) } else { None };
    memo(draw_header, Props { lang, current, is_playground, keeps_run, root, send: send.clone() })
}

#[derive(PartialEq)]
struct Props {
    lang: Lang,
    current: SiteSection,
    is_playground: bool,
    /// Whether the page has a run to take along to another section. The course's runs stay there.
    keeps_run: bool,
    root: Option<AttrValue>,
    send: Callback<Msg>,
}

/// The header. Its links between playground and lab switch the mode in place, to keep the run.
fn draw_header(props: &Props) -> Html {
    let Props { lang, current, is_playground, keeps_run, ref root, ref send } = *props;
    let onsection = send_if_some(send, move |(section, event): (SiteSection, MouseEvent)| {
        // The browser follows a link as usual if the mode cannot be switched in place: the target
        // section cannot show this run, there is no run to keep, or a new tab is wanted.
        let can_show_run =
            section == SiteSection::Lab || (section == SiteSection::Playground && is_playground);
        let opens_new_tab = event.ctrl_key() || event.meta_key() || event.shift_key();
        if !can_show_run || !keeps_run || opens_new_tab {
            return None;
        }
        event.prevent_default();
        (section != current).then(|| ScreenMsg::ToggleLab.into())
    });
    html! {
        <SiteHeader {lang} root={root.clone()} {current}
            onlanguage={send.reform(|lang| Msg::SetPreference(Preference::Lang(lang)))} {onsection}>
            if screen::allows_full_screen() {
                <button type="button" class="header-tool full-screen" data-testid="full-screen"
                    title={lang.text("lab-full-screen")} aria-label={lang.text("lab-full-screen")}
                    onclick={|_| screen::toggle_full_screen()}>
                    { icon("M2 6V2h4M10 2h4v4M14 10v4h-4M6 14H2v-4") }
                </button>
            }
            <button type="button" class="header-tool" popovertarget={settings::POPOVER_ID}
                title={lang.text("settings")} aria-label={lang.text("settings")}
                data-testid="open-settings">
                { icon("M1.5 4.5h13M1.5 11.5h13M5 2v5M11 9v5") }
            </button>
        </SiteHeader>
    }
}

fn icon(path: &'static str) -> Html {
    html! {
        <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true"><path d={path} /></svg>
    }
}
