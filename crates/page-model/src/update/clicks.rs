//! Handles clicks on the picture and on the action bar below it. A click submits an action, opens
//! a menu, or explains what was clicked.

use figure::page_parts::action_bar::{
    LAYERS_BUTTON, OTHER_ACTIONS_BUTTON, SUGGESTION_BUTTON, ZOOM_BUTTONS,
};
use figure::story::staging::ShownPanels;
use scenario::ClusterTarget;
use sim::{StoreId, TableId};
use text::text;
use view::EntityRef;
use view::guide::{ActionKind, BarButton, QuickAction, Suggestion, restore_links, toggle_stores};
use view::picture::ClickTarget;
use view::scene::ZoomLevel;
use view::state::cluster_view::LookupState;
use view::why::Question;

use crate::Model;
use crate::choices::action::InputSubmission;
use crate::choices::menu::{MenuAnchor, MenuNote};
use crate::choices::viewing::ViewMsg;
use crate::messages::{Effect, GuideMsg, SeekTarget, Update};
use crate::runs::advice::WhyQuestion;
use crate::runs::clock::AUTO_SPEED;

impl Model {
    /// Handles a click on a part of a cluster's picture, at `point` in the window.
    pub(crate) fn click_picture(
        &mut self,
        target: ClickTarget,
        cluster: usize,
        point: Option<(i32, i32)>,
    ) -> Update {
        self.note_user_activity();
        // An arrow is one of the recorded cluster, whichever the commands go to.
        let drawn_cluster = cluster;
        // If one picture stands for all clusters, the click counts for the targeted one.
        let cluster = match self.state().target_clusters() {
            ClusterTarget::One(targeted) if self.shown.focus().sides == ShownPanels::Shared => {
                targeted
            }
            ClusterTarget::One(_) | ClusterTarget::All => cluster,
        };

        let place = MenuAnchor { point, button: None, cluster };
        match target {
            // A power switch stops or starts its stores.
            ClickTarget::Switch(stores)
                if self.choices.allowed_actions.contains(ActionKind::Switch) =>
            {
                self.flip_switch(&stores, place)
            }
            // Where switching is not allowed, it opens the stores' menu instead.
            ClickTarget::Switch(stores) => match stores[..] {
                [store] => self.open_menu(EntityRef::Store(store), place),
                _ => self.open_group_menu(&stores, place),
            },
            // The row that stands for the Regions that are left out shows or hides them.
            ClickTarget::MoreRegions => {
                self.choices.viewing.toggle_all_regions(&self.shown.focus().scene);
                self.handle_view(ViewMsg::WholeCluster)
            }
            ClickTarget::KeyRanges(table, from_row) => self.show_ranges(table, from_row, cluster),
            ClickTarget::Message { row, id } => self.click_message(drawn_cluster, row, id),
            ClickTarget::Sequence(button) => self.click_sequence_button(button),
            ClickTarget::Decision(line) => self.show_decision(cluster, line),
            ClickTarget::Link(store) => self.explain_link(store, place),
            ClickTarget::Entity(entity) => self.open_menu(entity, place),
            ClickTarget::Cell { region, .. } => {
                self.toggle_selection(Some(EntityRef::Region(region)))
            }
            ClickTarget::PdMember(_) => self.open_menu(EntityRef::Pd, place),
            ClickTarget::Stores(stores) => self.open_group_menu(&stores, place),
            ClickTarget::Cache(from, to) => self.explain_cache(from, to, place),
        }
    }

    /// Shows the key ranges of `table` from a row on, after a click in the picture of `cluster`.
    fn show_ranges(&mut self, table: TableId, from_row: Option<i64>, cluster: usize) -> Update {
        let zoom = ZoomLevel::KeyRanges { table: Some(table), from_row };
        // The window may have followed a Region away from this row. It would stay there, because
        // the scene does not change.
        if self.shown.focus().scene.zoom == zoom {
            self.shown.forget_arrangement();
        }
        self.choices.viewing.overrides.zoom = Some(zoom);
        // The button gets another target, and with it a new element that lacks the focus.
        Update { redraw: true, effects: vec![Effect::FocusMoreRanges { table, cluster }] }
    }

    /// Stops or starts the stores of a switch in the clicked cluster. The other clusters follow if
    /// commands go to them, and their stores are in the same state.
    fn flip_switch(&mut self, stores: &[StoreId], place: MenuAnchor) -> Update {
        if let Some(refusal) = self.refuse_click_outside_target(&place) {
            return refusal;
        }
        let Some(action) =
            toggle_stores(self.runs.cluster_view(place.cluster), stores, self.choices.lang)
        else {
            return Update::redraw();
        };

        let states_in = |cluster: usize| -> Vec<_> {
            let found =
                stores.iter().filter_map(|id| self.runs.cluster_view(cluster).matrix.store(*id));
            found
                .map(|store| {
                    (store.is_stopped(), store.waits_for_pd(), store.can_start_with_data())
                })
                .collect()
        };
        let cluster_count = self.runs.frame.clusters.len();
        let clicked_states = states_in(place.cluster);
        let alike: Vec<usize> =
            (0..cluster_count).filter(|cluster| states_in(*cluster) == clicked_states).collect();

        let must_narrow =
            self.state().target_clusters() == ClusterTarget::All && alike.len() < cluster_count;
        let only = if must_narrow { alike } else { Vec::new() };
        self.submit(InputSubmission::Click { requests: action.requests, only, place })
    }

    /// If commands do not go to the cluster that was clicked, shows a note that says why. The click
    /// must then do nothing, because it would change another picture than its own.
    pub(super) fn refuse_click_outside_target(&mut self, place: &MenuAnchor) -> Option<Update> {
        let ClusterTarget::One(targeted) = self.state().target_clusters() else { return None };
        if targeted == place.cluster {
            return None;
        }

        let lang = self.choices.lang;
        let release = self.state().cluster_name(targeted);
        let reason = if self.choices.console.target.is_some() {
            text!(lang, "click-outside-run-in", release)
        } else {
            text!(lang, "click-outside-exercise", release)
        };
        let title =
            text!(lang, "click-outside", release = self.state().cluster_name(place.cluster));
        self.choices.overlays.show_note(title, MenuNote::plain(&reason), place.clone());
        Some(Update::redraw())
    }

    /// Opens a menu that explains a store's slow link, and offers to restore it.
    fn explain_link(&mut self, store: StoreId, place: MenuAnchor) -> Update {
        let restore =
            restore_links(self.runs.cluster_view(place.cluster), store, self.choices.lang);
        let actions = restore
            .into_iter()
            .filter(|action| self.choices.allowed_actions.contains(action.kind))
            .collect();
        self.choices.overlays.show_quick_actions(
            self.choices.lang.text("picture-link-slow"),
            actions,
            place,
            self.choices.lang,
        );
        self.choices.overlays.explain_menu(self.choices.lang.text("guide-slow-link"));
        Update::redraw()
    }

    /// Explains what store `from` has cached about the address of store `to`. While `from` is still
    /// looking the address up, this opens *Why?*, and otherwise a short note.
    fn explain_cache(&mut self, from: StoreId, to: StoreId, place: MenuAnchor) -> Update {
        let mut lookups = self.runs.cluster_view(place.cluster).matrix.failed_lookups.iter();
        let is_still_looking_up = lookups.any(|lookup| {
            (lookup.from, lookup.to) == (from, to) && lookup.state != LookupState::Ended
        });
        if is_still_looking_up {
            return self.open_why(WhyQuestion {
                cluster: place.cluster,
                question: Question::Resolve(from, to),
            });
        }
        let hosts = view::words::names::store_hosts(self.runs.cluster_view(place.cluster));
        let naming = hosts.naming(self.choices.lang);
        let [from, to] = [from, to].map(|id| naming.store(id));
        let note = MenuNote::plain(&text!(naming, "guide-cached", from, to));
        self.choices.overlays.show_note(format!("{from} → {to}"), note, place);
        Update::redraw()
    }

    /// Handles a click on the action bar's button whose `data-touch` is `name`. A menu opens at
    /// `point`, or else at the button.
    pub(crate) fn click_button(&mut self, name: &str, point: Option<(i32, i32)>) -> Update {
        self.note_user_activity();
        let context = self.overlay_context();
        let place = MenuAnchor { point, button: Some(name.to_owned()), cluster: context.cluster() };
        let [one_region, key_ranges, whole_cluster, messages] = ZOOM_BUTTONS;
        match name {
            SUGGESTION_BUTTON => return self.follow_suggestion(place),
            OTHER_ACTIONS_BUTTON => return self.unfold_actions(),
            LAYERS_BUTTON => {
                self.open_layer_menu(place);
                return Update::redraw();
            }
            _ if name == one_region => return self.handle_view(ViewMsg::OneRegion),
            _ if name == key_ranges => return self.handle_view(ViewMsg::KeyRanges),
            _ if name == whole_cluster => return self.handle_view(ViewMsg::WholeCluster),
            _ if name == messages => return self.handle_view(ViewMsg::Messages),
            _ => {}
        }

        // Any other button has actions, or a reason why it is disabled.
        let Some(&button) =
            self.shown.action_bar().buttons.iter().find(|button| button.name() == name)
        else {
            return Update::nothing();
        };
        let label = button.label(self.choices.lang);
        let actions = button.actions(
            self.runs.cluster_view(place.cluster),
            self.shown.focus().scene.region(),
            self.choices.allowed_actions,
            self.choices.lang,
        );
        if let Some(warning) = button.needless_warning(&context.targeted_views(), self.choices.lang)
        {
            self.show_warning(label, warning, actions.unwrap_or_default(), place);
            return Update::redraw();
        }
        match actions {
            _ if button == BarButton::More => {
                self.open_more_menu(actions.unwrap_or_default(), place);
            }
            Err(reason) => {
                self.choices.overlays.show_note(label.to_owned(), MenuNote::plain(reason), place)
            }
            Ok(others) if button == BarButton::Fail => {
                let experiments = self.shown.experiments(self.state(), place.cluster);
                self.choices.overlays.show_experiments(
                    label,
                    experiments,
                    others,
                    place,
                    self.choices.lang,
                );
            }
            Ok(actions) if button.has_menu() => {
                self.choices.overlays.show_quick_actions(label, actions, place, self.choices.lang);
            }
            // A button without a menu performs its first action directly.
            Ok(mut actions) => {
                if let Some(click) =
                    self.choices.overlays.prepare_click(actions.remove(0), place, &context)
                {
                    return self.submit(click);
                }
            }
        }
        Update::redraw()
    }

    /// Says why nothing needs a button's `actions`, and offers them below that sentence.
    fn show_warning(
        &mut self,
        title: &str,
        warning: &str,
        mut actions: Vec<QuickAction>,
        place: MenuAnchor,
    ) {
        let lang = self.choices.lang;
        for action in &mut actions {
            action.label = text!(lang, "bar-anyway", action = action.label);
        }
        self.choices.overlays.show_quick_actions(title, actions, place, lang);
        self.choices.overlays.explain_menu(warning);
    }

    /// Handles a click on the filled button, unless it no longer has the clicked `label`. On a slow
    /// machine the page lags behind the model, so a late Skip ahead would begin the next step.
    fn click_filled_button(&mut self, label: &str) -> Update {
        match self.shown.filled_button(self.state()) {
            Some(button) if button.label == label => self.click_button(SUGGESTION_BUTTON, None),
            _ => Update::redraw(),
        }
    }

    /// Handles the action bar's filled button: the tour's next step, or the suggested action.
    fn follow_suggestion(&mut self, place: MenuAnchor) -> Update {
        if self.shown.focus().is_looking_back {
            let mut update = self.seek(SeekTarget::Newest);
            // In an incident, the button gives way to that of the steps.
            if self.runs.has_steps() {
                update.effects.push(Effect::FocusPicture);
            }
            return update;
        }
        if let Some(next) = self.shown.next_on_tour(self.state()) {
            return self.continue_tour(next);
        }
        let update = match self.shown.action_bar().suggestion.clone() {
            Some(Suggestion::Do(action)) => {
                let click = InputSubmission::Click {
                    requests: action.requests,
                    only: action.only_cluster.into_iter().collect(),
                    place,
                };
                return self.submit(click);
            }
            Some(Suggestion::StartOver | Suggestion::NoRepair) => {
                self.reopen_embedded_run().unwrap_or_else(|| self.restart())
            }
            Some(Suggestion::Watch) => Update::redraw(),
            None => return Update::nothing(),
        };
        // Both starting over and watching need the clock to run.
        self.play_freely();
        update
    }

    pub(crate) fn handle_guide(&mut self, msg: GuideMsg) -> Update {
        match msg {
            GuideMsg::Start => self.play_freely(),
            GuideMsg::ClickButton(name, point) => return self.click_button(&name, point),
            GuideMsg::ClickFilledButton(label) => return self.click_filled_button(&label),
            GuideMsg::Skip => self.skip_wait(),
            GuideMsg::FollowEvents => self.runs.playback.clock.speed_index = AUTO_SPEED,
            GuideMsg::ShowRegion(region) => {
                self.open_region(region);
                self.note_user_activity();
                // The link disappears with its line, so the focus has to go elsewhere.
                return Update { redraw: true, effects: vec![Effect::FocusPicture] };
            }
        }
        Update::redraw()
    }
}
