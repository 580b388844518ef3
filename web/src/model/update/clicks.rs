//! Handles clicks on the picture and on the action bar below it. A click submits an action, opens
//! a menu, or explains what was clicked.

use figure::action_bar::{DISTANCES, OTHERS, SUGGESTION};
use sim::StoreId;
use text::text;
use view::EntityRef;
use view::guide::{Kind, Suggestion, restore_links, switch};
use view::picture::Target;
use view::state::cluster_view::AskState;
use view::why::Question;

use crate::model::inspect::Asked;
use crate::model::menu::{Note, Place};
use crate::model::viewing::ViewMsg;
use crate::model::{Model, Submission, Update};

impl Model {
    /// Handles a click on a part of a cluster's picture, at `point` in the window.
    pub(crate) fn click_picture(
        &mut self,
        target: Target,
        cluster: usize,
        point: Option<(i32, i32)>,
    ) -> Update {
        self.wake();
        let place = Place { at: point, button: None, world: cluster };
        match target {
            Target::Switch(stores) if self.allowed.has(Kind::Switch) => {
                let Some(action) = switch(self.world(cluster), &stores, self.lang) else {
                    return Update::redraw();
                };
                self.submit(Submission::Click { requests: action.requests, only: None, place })
            }
            Target::Switch(stores) => match stores[..] {
                [store] => self.open_menu(EntityRef::Store(store), place),
                _ => self.open_group_menu(&stores, place),
            },
            Target::MoreRegions => {
                self.viewing.toggle_all_regions();
                self.use_view(ViewMsg::WholeCluster)
            }
            Target::Link(store) => self.explain_link(store, place),
            Target::Entity(entity) => self.open_menu(entity, place),
            Target::Stores(stores) => self.open_group_menu(&stores, place),
            Target::Cache(from, to) => self.explain_cache(from, to, place),
        }
    }

    /// Opens a menu that explains a store's slow link, and offers to restore it.
    fn explain_link(&mut self, store: StoreId, place: Place) -> Update {
        let restore = restore_links(self.world(place.world), store, self.lang);
        let actions = restore.into_iter().filter(|action| self.allowed.has(action.kind)).collect();
        self.overlays.show_choices(self.lang.text("picture-link-slow"), actions, place, self.lang);
        if let Some(menu) = &mut self.overlays.menu {
            menu.note = Some(Note::plain(self.lang.text("guide-slow-link")));
        }
        Update::redraw()
    }

    /// Explains what store `from` has cached about the address of store `to`. While `from` is still
    /// looking the address up, this opens *Why?*, and otherwise a short note.
    fn explain_cache(&mut self, from: StoreId, to: StoreId, place: Place) -> Update {
        let mut lookups = self.world(place.world).matrix.arcs.iter();
        if lookups.any(|arc| (arc.from, arc.to) == (from, to) && arc.state != AskState::Over) {
            return self
                .explain(Asked { world: place.world, question: Question::Resolve(from, to) });
        }
        let note = Note::plain(&text!(self.lang, "guide-cached", from, to));
        self.overlays.show_note(format!("{from} → {to}"), note, place);
        Update::redraw()
    }

    /// Handles a click on the action bar's button whose `data-touch` is `name`. A menu opens at
    /// `point`, or else at the button.
    pub(crate) fn click_button(&mut self, name: &str, point: Option<(i32, i32)>) -> Update {
        self.wake();
        let context = self.overlay_context();
        let place = Place { at: point, button: Some(name.to_owned()), world: context.cluster() };
        let [one_region, whole_cluster] = DISTANCES;
        match name {
            SUGGESTION => return self.follow_suggestion(place),
            OTHERS => return self.unfold_actions(),
            _ if name == one_region => return self.use_view(ViewMsg::OneRegion),
            _ if name == whole_cluster => return self.use_view(ViewMsg::WholeCluster),
            _ => {}
        }

        let Some(&button) = self.guide.bar.buttons.iter().find(|button| button.name() == name)
        else {
            return Update::nothing();
        };
        let label = button.label(self.lang);
        let view = self.world(place.world);
        match button.choices(view, self.viewing.scene.region(), self.allowed, self.lang) {
            Err(reason) => self.overlays.show_note(label.to_owned(), Note::plain(reason), place),
            Ok(actions) if button.has_menu() => {
                self.overlays.show_choices(label, actions, place, self.lang);
            }
            Ok(mut actions) => {
                if let Some(click) = self.overlays.prepare_click(actions.remove(0), place, &context)
                {
                    return self.submit(click);
                }
            }
        }
        Update::redraw()
    }

    /// Handles the action bar's filled button: the tour's next step, or the suggested action.
    fn follow_suggestion(&mut self, place: Place) -> Update {
        if let Some(next) = self.next_on_tour() {
            return self.go_on_tour(next);
        }
        let update = match self.guide.bar.suggestion.clone() {
            Some(Suggestion::Do(action)) => {
                let click =
                    Submission::Click { requests: action.requests, only: action.only, place };
                return self.submit(click);
            }
            Some(Suggestion::StartOver) => self.reopen_set_up().unwrap_or_else(|| self.restart()),
            Some(Suggestion::Watch) => Update::redraw(),
            None => return Update::nothing(),
        };
        self.play_freely();
        update
    }
}
