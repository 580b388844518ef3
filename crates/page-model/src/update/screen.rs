//! Handles the browser's events about the screen, the buttons that change its layout, and the
//! *early clicks* on the static picture that is shown while the app loads.

use figure::page_parts::header::SiteSection;
use view::EntityRef;
use view::picture::ClickTarget;
use view::scene::ZoomLevel;

use crate::Model;
use crate::choices::classroom::editor::EditorMsg;
use crate::choices::difference_search::SearchMsg;
use crate::choices::screen::{LayoutMode, ScreenMsg};
use crate::choices::story_frame::AppMessage;
use crate::choices::viewing::ViewMsg;
use crate::messages::{Effect, GuideMsg, Msg, Update};
use crate::runs::session::is_begun;

impl Model {
    /// Handles the browser's events about the screen, and the buttons that change its layout.
    pub(crate) fn handle_screen(&mut self, msg: ScreenMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            // Among key ranges, a Region's bar opens its menu instead.
            ScreenMsg::ClickPicture(ClickTarget::Entity(EntityRef::Region(region)), ..)
                if !self.shown.focus().scene.zoom.is_key_ranges() =>
            {
                self.open_region(region);
                self.note_user_activity();
                effects.push(Effect::FocusPicture);
            }
            ScreenMsg::ClickPicture(target, cluster, point) => {
                return self.click_picture(target, cluster, point);
            }
            ScreenMsg::SelectMessage(id) => return self.select_message(id),
            ScreenMsg::Ready(clicks) => effects = self.take_over_static_picture(&clicks),
            // The link on an incident's last slide opens the lab with this search.
            ScreenMsg::EarlyClick(name) if name == "search" => {
                return self.handle_search(SearchMsg::Begin);
            }
            ScreenMsg::EarlyClick(click) => {
                effects.push(Effect::Send(self.parse_early_click(&click)))
            }
            ScreenMsg::Resized(size) if self.choices.screen.scene_box == Some(size) => {
                return Update::nothing();
            }
            ScreenMsg::Resized(size) => self.choices.screen.scene_box = Some(size),
            ScreenMsg::InSight(is_in_sight) => self.choices.screen.is_out_of_sight = !is_in_sight,
            ScreenMsg::ToggleLab if self.choices.mode == LayoutMode::Lab => {
                self.choices.mode = LayoutMode::Playground;
                self.choices.panel.close_why();
            }
            ScreenMsg::ToggleLab => self.open_lab(),
            ScreenMsg::FromStory(message) => return self.handle_story_message(message),
            ScreenMsg::Escape if self.is_editor_asking() => {
                return self.handle_editor(EditorMsg::CancelQuestion);
            }
            ScreenMsg::Escape => effects.extend(self.handle_escape()),
            ScreenMsg::Leave => effects.push(Effect::PostToParent(AppMessage::Back)),
            ScreenMsg::OpenInLab => effects.extend(self.link_to("lab/").map(Effect::OpenTab)),
            ScreenMsg::MakeStory => {
                let editor = format!("{}?page=write", SiteSection::Course.path(self.choices.lang));
                effects.extend(self.link_to(&editor).map(Effect::OpenTab));
            }
        }
        Update { redraw: true, effects }
    }

    /// The message for an early click, `NAME` or `NAME@CLUSTER`, on the picture or the action bar.
    fn parse_early_click(&self, click: &str) -> Msg {
        let (name, cluster) = click.split_once('@').unwrap_or((click, ""));
        // Without a valid index, the click is for the first cluster that is shown.
        let cluster = cluster.parse().ok().filter(|index| *index < self.runs.frame.clusters.len());
        let cluster = cluster.unwrap_or(self.shown.focus().panels[0]);
        match ClickTarget::parse(name) {
            Some(target) => ScreenMsg::ClickPicture(target, cluster, None).into(),
            None => Msg::Guide(GuideMsg::ClickButton(name.to_owned(), None)),
        }
    }

    /// Takes over from the static picture: starts the clock, unless the visitor came for a
    /// particular moment, and queues the early `clicks`.
    fn take_over_static_picture(&self, clicks: &str) -> Vec<Effect> {
        // Over a story page, that page decides what plays, and only has to know that the app runs.
        if self.choices.screen.story_frame.is_some() {
            return vec![Effect::PostToParent(AppMessage::Loaded)];
        }
        let mut effects = Vec::new();
        let is_embedded = self.choices.mode == LayoutMode::Embed;
        if is_embedded {
            effects.push(Effect::PostToParent(AppMessage::Ready));
        }

        // The clock starts by itself only in an embed, or in a playground that is still untouched.
        let session = &self.runs.current;
        let is_fresh = self.state().is_playground()
            && !is_begun(&session.scenario, &session.record())
            && !self.choices.screen.was_paused_before_reload;
        let is_paused_at_newest =
            self.runs.playback.cursor.is_none() && !self.runs.playback.clock.is_playing();
        if is_paused_at_newest && (is_fresh || is_embedded) && !self.state().activity().is_course()
        {
            effects.push(Effect::Send(Msg::Guide(GuideMsg::Start)));
        }
        for click in clicks.split_whitespace() {
            effects.push(Effect::SendNextTurn(ScreenMsg::EarlyClick(click.to_owned()).into()));
        }
        effects
    }

    fn is_editor_asking(&self) -> bool {
        self.choices.classroom.editor().is_some_and(|editor| editor.question.is_some())
    }

    /// Handles Escape. It closes the *Why?* panel first, then a message's card, then the selection
    /// and an enlarged Region.
    /// With neither that panel nor such a Region open, it leaves an embedded cluster.
    fn handle_escape(&mut self) -> Option<Effect> {
        if self.choices.panel.shows_why() {
            return self.choices.panel.close_why();
        }
        if self.choices.viewing.sequence.selection().is_some() {
            return self.select_message(None).effects.pop();
        }

        // Escape closes an enlarged Region only if the visitor has opened it, and not if the
        // embedding page had it open from the start.
        let has_opened_region = matches!(
            self.choices.viewing.overrides.zoom,
            Some(ZoomLevel::Region(region)) if Some(region) != self.choices.screen.host_open_region
        );
        if self.choices.mode == LayoutMode::Embed && !has_opened_region {
            return Some(Effect::PostToParent(AppMessage::Back));
        }

        self.choices.console.last_answer_start = None;
        self.select(None);
        if has_opened_region {
            self.handle_view(ViewMsg::LeaveCloseUp);
        }
        None
    }

    /// The address of a page of the site, with this run as its fragment. `None` if there is no
    /// site, or if the run has no link, which a notice then explains.
    fn link_to(&mut self, page: &str) -> Option<String> {
        self.runs.current.capture();
        let link = match self.saved_screen().to_link(&self.runs.saved_run(), self.runs.run()) {
            Ok(link) => link,
            Err(error) => {
                self.choices.share.address_error = Some(error.text());
                return None;
            }
        };
        Some(format!("{}{page}#{link}", self.choices.screen.site_root.as_ref()?))
    }

    /// Opens the instruments. An embedded cluster has none.
    pub(crate) fn open_lab(&mut self) {
        if self.choices.mode == LayoutMode::Playground {
            self.choices.mode = LayoutMode::Lab;
            self.choices.panel.follow_selection(self.choices.selected());
        }
    }

    /// Whether time stands still because nobody can see the cluster. On a phone, the instruments
    /// are below the cluster and need a running clock.
    pub fn is_suspended(&self) -> bool {
        self.choices.screen.is_out_of_sight
            && self.choices.mode != LayoutMode::Lab
            && !self.is_replaying()
    }
}
