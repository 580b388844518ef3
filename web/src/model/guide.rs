//! What the screen says about the moment that is shown: the headline, each cluster's verdict and
//! sentence, and the action bar.

mod acting;
pub(crate) mod history;
mod pace;

use std::rc::Rc;

use view::guide::{Awaited, Bar, Judged, Sentence, Suggestion, Verdict, headline};

use super::{Mode, Model, Update};
use acting::Acting;
use history::{History, Taken};
use pace::Pace;

/// A message of the guide.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum GuideMsg {
    /// Let the cluster run by itself.
    Start,
    /// The button of this `data-touch` was pressed. Its menu opens at the point, or at the button.
    Press(String, Option<(i32, i32)>),
    /// Skip what the clusters wait for.
    Skip,
    /// Let the events set the speed.
    FollowEvents,
}

/// The guide's texts, and the state of the action and the pace behind them.
#[derive(Default)]
pub(crate) struct Guide {
    pub(crate) headline: String,
    pub(crate) sentences: Vec<Sentence>,
    pub(crate) bar: Bar,
    pub(crate) history: History,
    /// The last action before the moment that is shown.
    pub(crate) last: Option<Rc<Taken>>,
    pub(crate) pace: Pace,
    pub(super) acting: Acting,
    verdicts: Vec<Verdict>,
}

impl Guide {
    /// The verdict on a cluster at the moment that is shown.
    pub(crate) fn verdict(&self, world: usize) -> &Verdict {
        &self.verdicts[world]
    }

    /// Drops what belonged to the previous run. The texts stay until the next refresh.
    pub(super) fn forget_run(&mut self) {
        (self.history, self.pace, self.acting) = Default::default();
    }
}

impl Model {
    pub(super) fn use_guide(&mut self, msg: GuideMsg) -> Update {
        match msg {
            GuideMsg::Start => self.play_freely(),
            GuideMsg::Press(name, at) => return self.press(&name, at),
            GuideMsg::Skip => self.skip(),
            GuideMsg::FollowEvents => self.playback.clock.speed = super::clock::AUTO,
        }
        Update::redraw()
    }

    /// Brings the guide to the moment that is shown.
    pub(super) fn refresh_guide(&mut self) {
        let verdicts: Vec<Verdict> = self.frame.worlds.iter().map(Verdict::of).collect();
        let before = &self.guide.verdicts;
        let is_alike = verdicts.len() == before.len()
            && verdicts.iter().zip(before).all(|(now, before)| now.is_like(before));
        self.guide.verdicts = verdicts;
        let has_news = self.guide.history.update(self.runs.on_screen(), self.lang);
        self.guide.last = self.guide.history.last_at(self.shown_at());
        let is_read = !self.playback.clock.is_playing() || self.guide.pace.is_read();
        if is_read || has_news || !is_alike {
            let sentences = (0..self.frame.worlds.len()).map(|at| self.sentence(at)).collect();
            if self.guide.sentences != sentences {
                self.guide.sentences = sentences;
                self.guide.pace.begin_reading();
            }
        }
        self.guide.pace.await_first(self.awaited(), self.frame.at);
        self.guide.headline = self.headline();
        self.guide.bar = self.bar();
    }

    /// The commands of the last action. Of a lesson's step that is only the learner's part.
    pub(crate) fn last_lines(&self) -> &[String] {
        let Some(taken) = &self.guide.last else { return &[] };
        let steps = &self.runs.on_screen().run().scenario().steps;
        match taken.step.and_then(|step| steps.get(step)) {
            Some(step) if self.is_in_course() && !step.optional => {
                let action = step.action().map(ToString::to_string);
                let is_done = action.is_some() && action.as_ref() == taken.lines.first();
                &taken.lines[..usize::from(is_done)]
            }
            Some(_) | None => &taken.lines,
        }
    }

    /// Whether the moment that is shown is the newest of a run that is ready.
    pub(crate) fn is_live(&self) -> bool {
        self.playback.cursor.is_none() && !self.runs.shown.is_replaying()
    }

    fn awaited(&self) -> Vec<Awaited> {
        let worlds = self.run().worlds().iter().filter(|_| self.is_live() && !self.is_concealed());
        let judged = worlds.zip(&self.frame.worlds).zip(&self.guide.verdicts);
        judged.flat_map(|((it, view), verdict)| Awaited::all(&it.cluster, view, verdict)).collect()
    }

    fn sentence(&self, world: usize) -> Sentence {
        let cluster = &self.runs.on_screen().run().worlds()[world].cluster;
        let write = self.guide.pace.write(world, self.frame.at).filter(|_| self.is_live());
        write.and_then(|write| write.sentence(cluster, self.lang)).unwrap_or_else(|| {
            let (view, verdict) = (self.world(world), self.guide.verdict(world));
            Sentence::with(view, verdict, cluster.events(), self.lang)
        })
    }

    fn headline(&self) -> String {
        let scenario = self.run().scenario();
        match &self.guide.last {
            None if scenario.warm_up().is_some() => self.lang.text("guide-intro").to_owned(),
            None => scenario.title.get(self.lang).to_owned(),
            Some(taken) if taken.step.is_some() => taken.label.clone(),
            Some(taken) => {
                let judged = |at| (self.world(at), self.guide.verdict(at), self.cluster_name(at));
                let clusters: Vec<Judged<'_>> = (0..self.frame.worlds.len()).map(judged).collect();
                headline(&taken.label, &clusters, self.lang)
            }
        }
    }

    /// A cluster's release, or its letter if it has a mixture of behaviors.
    fn cluster_name(&self, world: usize) -> String {
        let release = self.runs.on_screen().run().worlds()[world].release;
        release.map_or_else(|| char::from(b'A' + world as u8).into(), |it| it.to_string())
    }

    fn bar(&self) -> Bar {
        let views = Vec::from_iter(&self.frame.worlds);
        let mut bar = Bar::of(&views, self.allowed, false, self.lang);
        // A story has its own next step, and a suggestion would give away an exercise.
        if self.has_course() || self.run().scenario().exercise.is_some() || self.is_in_course() {
            return bar;
        }
        let is_busy = self.guide.pace.is_busy() || views.iter().any(|view| view.is_recovering());
        let suggestion = match self.guide.acting.is_pending() {
            true => Suggestion::Watch,
            false => Suggestion::of(&views, self.allowed, is_busy, self.lang),
        };
        let is_pointless = suggestion == Suggestion::StartOver && self.guide.last.is_none();
        bar.suggestion = (!is_pointless).then_some(suggestion);
        bar
    }

    /// Whether time passes without being asked to. In the lab, the user decides.
    pub(super) fn runs_by_itself(&self) -> bool {
        self.mode != Mode::Lab
    }
}
