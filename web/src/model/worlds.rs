//! The worlds: their releases and knobs, one more, or one fewer. Each time the run is replayed.

use scenario::MOST_WORLDS;
use scenario::{Record, RunInput, Target};
use sim::Release;
use view::words::knob::{Knob, release_of};

use super::session::OnReady;
use super::{Model, Notice, Session, Update, WorldKnobs};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WorldMsg {
    /// One more, like this one.
    Copy(usize),
    /// Without this one. The run with it is kept.
    Remove(usize),
}

impl Model {
    pub(super) fn change_worlds(&mut self, msg: WorldMsg) -> Update {
        let mut record = self.runs.shown.record().into_owned();
        let worlds = record.worlds.len();
        match msg {
            WorldMsg::Copy(world) if world < worlds && worlds < MOST_WORLDS => {
                record.worlds.push(record.worlds[world]);
                copy_actions(&mut record, world, worlds);
                self.viewing.wants_both = true;
            }
            WorldMsg::Remove(world) if world < worlds && 1 < worlds => {
                record.worlds.remove(world);
                forget_actions(&mut record, world);
                self.console.target = None;
                let before = self.runs.shown.number;
                let session = self.session_of(record);
                self.change_run(|runs| runs.show_beside(session));
                self.notice = Some(Notice::Removed(before));
                return Update { redraw: true, effects: vec![self.kept()] };
            }
            WorldMsg::Copy(_) | WorldMsg::Remove(_) => return Update::nothing(),
        }
        self.show_worlds(record)
    }

    pub(super) fn set_release(&mut self, world: usize, release: Release) -> Update {
        self.set_knobs(world, (Some(release), release.knobs()))
    }

    pub(super) fn set_knob(&mut self, world: usize, knob: Knob, value: usize) -> Update {
        let Some((_, knobs)) = self.runs.shown.knobs().get(world).copied() else {
            return Update::nothing();
        };
        let knobs = knob.set(knobs, value);
        self.set_knobs(world, (release_of(&knobs), knobs))
    }

    fn set_knobs(&mut self, world: usize, knobs: WorldKnobs) -> Update {
        let mut record = self.runs.shown.record().into_owned();
        let Some(own) = record.worlds.get_mut(world) else { return Update::nothing() };
        *own = knobs;
        let needed = self.runs.shown.scenario.releases[0];
        let warning = Notice::ExerciseNeeds(needed);
        if world == 0 && knobs.0 == Some(needed) {
            self.notice.take_if(|notice| *notice == warning);
        } else if world == 0 && self.shows_exercise() {
            self.notice = Some(warning);
        }
        self.show_worlds(record)
    }

    /// Shows the run with the same inputs in other worlds, in its place.
    fn show_worlds(&mut self, record: Record) -> Update {
        let session = self.session_of(record);
        self.change_run(|runs| runs.replace(session));
        Update { redraw: true, effects: vec![self.kept()] }
    }

    /// The run on the screen with another record.
    fn session_of(&self, record: Record) -> Session {
        let shown = &self.runs.shown;
        let mut session = Session::open(shown.scenario.clone(), record, OnReady::default());
        session.bookmarks = shown.bookmarks.clone();
        session
    }
}

/// What was done in `world` alone is done in its copy, too.
fn copy_actions(record: &mut Record, world: usize, copy: usize) {
    let mut inputs = Vec::with_capacity(record.inputs.len());
    for input in record.inputs.drain(..) {
        let mut twin = input.clone();
        let is_its_own = match &mut twin.action {
            RunInput::Issue { target: Target::One(one), .. }
            | RunInput::SetKnobs { world: one, .. }
                if *one == world =>
            {
                *one = copy;
                true
            }
            RunInput::StartStep(_)
            | RunInput::Issue { .. }
            | RunInput::SetKnobs { .. }
            | RunInput::NameCause(_) => false,
        };
        inputs.push(input);
        inputs.extend(is_its_own.then_some(twin));
    }
    record.inputs = inputs;
}

/// Takes out what was done in `world` alone; the worlds behind it move up.
fn forget_actions(record: &mut Record, world: usize) {
    record.inputs.retain_mut(|input| match &mut input.action {
        RunInput::Issue { target: Target::One(one), .. }
        | RunInput::SetKnobs { world: one, .. } => {
            let is_kept = *one != world;
            *one -= usize::from(world < *one);
            is_kept
        }
        RunInput::StartStep(_)
        | RunInput::Issue { target: Target::All, .. }
        | RunInput::NameCause(_) => true,
    });
}

#[cfg(test)]
mod tests {
    use scenario::Input;
    use sim::Millis;

    use super::*;

    fn record(targets: &[Target]) -> Record {
        let request = scenario::parse("stop store 6").expect("it is in the grammar");
        let action =
            |target: &Target| RunInput::Issue { request: request.clone(), target: *target };
        let input = |target| Input { at: Millis(5), action: action(target) };
        Record {
            scenario: String::new(),
            seed: 0,
            worlds: Vec::new(),
            inputs: targets.iter().map(input).collect(),
            until: Millis(5),
        }
    }

    #[test]
    fn a_copy_has_done_what_its_model_did() {
        let mut copied = record(&[Target::One(0), Target::All, Target::One(1)]);
        copy_actions(&mut copied, 1, 2);
        let expected = [Target::One(0), Target::All, Target::One(1), Target::One(2)];
        assert_eq!(copied, record(&expected));
    }

    #[test]
    fn without_a_world_the_others_did_what_they_did() {
        let mut left = record(&[Target::One(0), Target::All, Target::One(1), Target::One(2)]);
        forget_actions(&mut left, 1);
        assert_eq!(left, record(&[Target::One(0), Target::All, Target::One(1)]));
    }
}
