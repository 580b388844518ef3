//! From a click to commands: switches, the action bar, and actions of several commands.

use figure::action_bar::{DISTANCES, OTHERS, SUGGESTION};
use scenario::{Outcome, Request, RunInput, Target as Worlds};
use sim::StoreId;
use text::text;
use view::EntityRef;
use view::guide::{Highlight, Kind, Suggestion, Write, restore_links, switch, written_region};
use view::picture::Target;
use view::state::cluster_view::AskState;
use view::why::Question;

use crate::model::console::{Entry, EntryKind};
use crate::model::inspect::{Asked, SideMsg};
use crate::model::menu::{Note, Place};
use crate::model::viewing::ViewMsg;
use crate::model::{Model, Update};

/// The action that is being carried out.
#[derive(Default)]
pub(crate) struct Acting {
    /// Its inputs that follow a wait.
    pending: Vec<RunInput>,
    unanswered: usize,
    /// Where it was chosen, and so where a refusal appears.
    place: Place,
}

impl Acting {
    pub(crate) fn is_pending(&self) -> bool {
        !self.pending.is_empty()
    }
}

/// Takes the inputs up to the first wait, and that wait.
fn take_batch(inputs: &mut Vec<RunInput>) -> Vec<RunInput> {
    let is_wait = |it: &RunInput| matches!(it, RunInput::Issue { request: Request::Wait(_), .. });
    let end = inputs.iter().position(is_wait).map_or(inputs.len(), |at| at + 1);
    inputs.drain(..end).collect()
}

impl Model {
    /// Handles a click on a part of a cluster's picture.
    pub(crate) fn touch(&mut self, target: Target, world: usize, at: Option<(i32, i32)>) -> Update {
        self.wake();
        let place = Place { at, button: None, world };
        match target {
            Target::Switch(stores) if self.allowed.has(Kind::Switch) => {
                if let Some(choice) = switch(self.world(world), &stores, self.lang) {
                    return self.run_requests(choice.requests, None, place);
                }
            }
            Target::Switch(stores) => match stores[..] {
                [store] => self.open_menu(Some(EntityRef::Store(store)), place),
                _ => self.open_group_menu(&stores, place),
            },
            Target::MoreRegions => {
                self.viewing.toggle_all_regions();
                return self.use_view(ViewMsg::WholeCluster);
            }
            Target::Link(store) => return self.explain_link(store, place),
            Target::Entity(entity) => self.open_menu(Some(entity), place),
            Target::Stores(stores) => self.open_group_menu(&stores, place),
            Target::Cache(from, to) => return self.explain_cache(from, to, place),
        }
        Update::redraw()
    }

    /// Says what a slow link does, and offers to restore it.
    fn explain_link(&mut self, store: StoreId, place: Place) -> Update {
        let mut choices = Vec::from_iter(restore_links(self.world(place.world), store, self.lang));
        choices.retain(|choice| self.allowed.has(choice.kind));
        let update = self.show_choices(self.lang.text("picture-link-slow"), choices, place);
        if let Some(menu) = &mut self.overlays.menu {
            menu.note = Some(Note::plain(self.lang.text("guide-slow-link")));
        }
        update
    }

    fn explain_cache(&mut self, from: StoreId, to: StoreId, place: Place) -> Update {
        let mut arcs = self.world(place.world).matrix.arcs.iter();
        if arcs.any(|arc| (arc.from, arc.to) == (from, to) && arc.state != AskState::Over) {
            let asked = Asked { world: place.world, question: Question::Resolve(from, to) };
            return self.use_side(SideMsg::RequestKind(asked, "worlds".into()));
        }
        let note = Note::plain(&text!(self.lang, "guide-cached", from, to));
        self.show_note(format!("{from} → {to}"), note, place)
    }

    /// Handles a button of the action bar.
    pub(super) fn press(&mut self, name: &str, at: Option<(i32, i32)>) -> Update {
        self.wake();
        let world = match self.target() {
            Worlds::All => 0,
            Worlds::One(world) => world,
        };
        let place = Place { at, button: Some(name.to_owned()), world };
        match name {
            SUGGESTION => return self.follow_suggestion(place),
            OTHERS => return self.unfold_actions(),
            _ if name == DISTANCES[0] => return self.use_view(ViewMsg::OneRegion),
            _ if name == DISTANCES[1] => return self.use_view(ViewMsg::WholeCluster),
            _ => {}
        }
        let Some(&button) = self.guide.bar.buttons.iter().find(|it| it.name() == name) else {
            return Update::nothing();
        };
        match button.choices(
            self.world(world),
            self.viewing.scene.region(),
            self.allowed,
            self.lang,
        ) {
            Err(reason) => {
                self.show_note(button.label(self.lang).to_owned(), Note::plain(reason), place)
            }
            Ok(choices) if button.has_menu() => {
                self.show_choices(button.label(self.lang), choices, place)
            }
            Ok(mut choices) => self.run_choice(choices.remove(0), place),
        }
    }

    fn follow_suggestion(&mut self, place: Place) -> Update {
        if let Some(next) = self.next_on_tour() {
            return self.go_on_tour(next);
        }
        let update = match self.guide.bar.suggestion.clone() {
            Some(Suggestion::Do(it)) => return self.run_requests(it.requests, it.only, place),
            Some(Suggestion::StartOver) => self.reopen_set_up().unwrap_or_else(|| self.restart()),
            Some(Suggestion::Watch) => Update::redraw(),
            None => return Update::nothing(),
        };
        self.play_freely();
        update
    }

    /// Carries out one action in the clusters that commands go to, or `only` in one.
    pub(crate) fn run_requests(
        &mut self,
        requests: Vec<Request>,
        only: Option<usize>,
        place: Place,
    ) -> Update {
        if let Some(update) = self.intercept(&Vec::from_iter(&requests), Some(&place)) {
            return update;
        }
        if self.guide.acting.is_pending() && self.is_live() {
            let note = Note::plain(self.lang.text("bar-busy"));
            return self.show_note(text!(self.lang, "guide-refused"), note, place);
        }
        if let Some(region) = requests.iter().find_map(written_region) {
            self.open_region(region);
        }
        let target = only.map_or(self.target(), Worlds::One);
        let mut pending = Vec::new();
        for request in requests {
            // In an exercise, knowing when to wait is part of the task.
            let is_left_to_learner = matches!(request, Request::Wait(scenario::Wait::Until { .. }));
            if !(is_left_to_learner && self.is_in_exercise()) {
                self.console.remember(&request.to_string());
                pending.push(RunInput::Issue { request, target });
            }
        }
        let unanswered = pending.len();
        let mut update = self.perform_all(take_batch(&mut pending));
        self.guide.acting = Acting { pending, unanswered, place };
        update.effects.insert(0, self.console.kept_history());
        update
    }

    /// Continues the action once its wait is over.
    pub(crate) fn continue_action(&mut self) -> Option<Update> {
        (self.guide.acting.is_pending() && self.is_live() && self.run().is_idle()).then(|| {
            let batch = take_batch(&mut self.guide.acting.pending);
            self.perform_now(batch)
        })
    }

    /// Takes note of an input that was carried out: its place among the requests, and the answers.
    pub(crate) fn note_outcome(&mut self, issued: Option<usize>, answers: &[Entry]) {
        let run = self.runs.shown.run();
        let issued = issued.map(|at| &run.issued()[at]);
        let written = |world: usize| {
            let issued = issued.filter(|it| it.outcomes[world] == Some(Outcome::Done))?;
            Write::last(&run.worlds()[world].cluster, written_region(&issued.request)?)
        };
        let events = run.worlds()[0].cluster.events().iter().rev();
        let mut caused = events.take_while(|event| event.at == run.now());
        let is_highlight = caused.any(|it| Highlight::of(&it.kind).is_some()) && !self.is_in_beat();
        self.guide.pace.begin_action((0..run.worlds().len()).map(written).collect(), is_highlight);
        self.playback.clock.align();
        let acting = &mut self.guide.acting;
        let Some(unanswered) = acting.unanswered.checked_sub(1) else { return };
        acting.unanswered = unanswered;
        let is_refused = |entry: &Entry| entry.kind == EntryKind::Refused;
        let Some(entry) = answers.iter().find(|entry| is_refused(entry)) else { return };
        let place = acting.place.clone();
        let name = if answers.iter().all(is_refused) {
            *acting = Acting::default();
            text!(self.lang, "guide-refused")
        } else {
            let release = self.cluster_name(entry.world.unwrap_or_default());
            text!(self.lang, "guide-refused-in", release)
        };
        self.show_note(name, Note::of(entry, self.lang), place);
    }
}
