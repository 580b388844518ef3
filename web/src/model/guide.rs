//! The words on the moment that is shown: the narrator's headline and sentence, each cluster's
//! verdict, and the action bar.

mod acting;
pub(crate) mod history;
mod pace;

use std::rc::Rc;

use figure::action_bar::Suggested;
use figure::staging;
use scenario::{Outcome, Request};
use view::guide::{Action, Awaited, Bar, Cures, Narrated, Narration, Suggestion, Verdict};

use super::inspect::Asked;
use super::tour::Next;
use super::{Mode, Model, Update};
use acting::Acting;
use history::{History, Taken};
use pace::Pace;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum GuideMsg {
    /// Let the cluster run by itself.
    Start,
    /// The button of this `data-touch` was pressed. Its menu opens at the point, or at the button.
    Press(String, Option<(i32, i32)>),
    Skip,
    FollowEvents,
}

/// The guide's texts, and the state of the action and the pace behind them.
#[derive(Default)]
pub(crate) struct Guide {
    pub(crate) headline: String,
    pub(crate) sentence: String,
    /// The question that *Why?* asks.
    pub(crate) why: Option<Asked>,
    pub(crate) bar: Bar,
    pub(crate) history: History,
    /// The last action before the moment that is shown.
    pub(crate) last: Option<Rc<Taken>>,
    pub(crate) pace: Pace,
    pub(super) acting: Acting,
    verdicts: Vec<Verdict>,
    /// For each cluster, while a suggestion is shown.
    cures: Vec<Cures>,
}

impl Guide {
    pub(crate) fn verdict(&self, world: usize) -> &Verdict {
        &self.verdicts[world]
    }

    /// Drops what belonged to the previous run. The texts stay until the next refresh.
    pub(super) fn forget_run(&mut self) {
        (self.history, self.pace, self.acting, self.cures) = Default::default();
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
        let has_same_health = verdicts.len() == before.len()
            && verdicts.iter().zip(before).all(|(now, before)| now.health == before.health);
        self.guide.verdicts = verdicts;
        let has_news = self.guide.history.update(self.runs.on_screen(), self.lang);
        self.guide.last = self.guide.history.last_at(self.shown_at());
        let (sides, layers) = (self.viewing.sides, self.viewing.scene.layers);
        self.direct();
        self.follow_tour();
        // The Raft logs of an earlier moment need a replay, which the scene before may not have.
        if layers != self.viewing.scene.layers {
            self.follow_past();
        }

        // Words stay until they can have been read, unless they would be wrong about the verdict.
        let is_read = !self.playback.clock.is_playing() || self.guide.pace.is_read();
        let is_new_scene = sides != self.viewing.sides || self.staged().is_some();
        if is_read || has_news || !has_same_health || is_new_scene {
            let (headline, sentence, why) = self.narrate();
            if (&headline, &sentence) != (&self.guide.headline, &self.guide.sentence) {
                self.guide.pace.begin_reading();
            }
            (self.guide.headline, self.guide.sentence, self.guide.why) = (headline, sentence, why);
        }
        self.guide.pace.await_first(self.awaited(), self.frame.at);
        if !self.playback.is_scrubbing() {
            self.update_cures();
            self.guide.bar = self.bar();
        }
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
        // The tour decides by itself what is worth waiting for.
        if !self.is_live() || self.is_concealed() || self.is_on_tour() {
            return Vec::new();
        }
        let judged = self.run().worlds().iter().zip(&self.frame.worlds).zip(&self.guide.verdicts);
        judged.flat_map(|((it, view), verdict)| Awaited::all(&it.cluster, view, verdict)).collect()
    }

    /// The headline, the sentence, and the question behind them. A step has words of its own.
    fn narrate(&self) -> (String, String, Option<Asked>) {
        let (lang, scenario) = (self.lang, self.runs.on_screen().run().scenario());
        let (world, Narration { mut headline, sentence, .. }) = self.narration();
        let why = sentence.why.map(|question| Asked { world, question });
        let mut sentence = sentence.text;
        let write = self.guide.pace.write(world, self.frame.at).filter(|_| self.is_live());
        if let Some(told) =
            write.and_then(|it| it.sentence(&self.run().worlds()[world].cluster, lang))
        {
            sentence = told.text;
        }
        let Some(staged) = self.staged() else {
            if self.guide.last.is_none() && !self.is_tour() {
                let is_playground = scenario.warm_up().is_some();
                headline =
                    if is_playground { lang.text("guide-intro") } else { scenario.title.get(lang) }
                        .into();
            }
            return (headline, sentence, why);
        };
        let step = staged.step_in(self.runs.on_screen());
        if step.has_title() {
            headline = step.title.get(lang).to_owned();
        }
        if self.is_in_course() {
            // The lesson's panel is the narrator, except while something happens.
            if !self.is_in_step() {
                sentence.clear();
            }
        } else if staged.is_done {
            let releases = self.runs.on_screen().releases();
            let all =
                if self.has_switch() { (0..releases.len()).collect() } else { self.shown_worlds() };
            let looks = all.into_iter().filter_map(|at| staging::look_for(step, releases[at]));
            let said = staging::sentence(looks, lang);
            if !said.is_empty() {
                sentence = said;
            }
        } else if let Some(act) = step.act.as_ref().filter(|_| self.is_tour()) {
            // The step's title would tell its result before it can be seen.
            (headline, sentence) = (format!("{}…", act.get(lang)), step.text.get(lang).to_owned());
        }
        (headline, sentence, why)
    }

    /// The narrator of free play on the clusters that are shown, and the one that it speaks of.
    fn narration(&self) -> (usize, Narration) {
        let (session, shown) = (self.runs.on_screen(), self.shown_worlds());
        let named: Vec<(usize, String)> =
            shown.iter().map(|at| (*at, self.cluster_name(*at))).collect();
        let clusters: Vec<Narrated<'_>> = named
            .iter()
            .map(|(at, release)| Narrated {
                view: self.world(*at),
                verdict: self.guide.verdict(*at),
                events: session.events(*at),
                release,
                shown: self.viewing.scene.region(),
            })
            .collect();
        let last = self.guide.last.as_ref().filter(|taken| taken.step.is_none());
        let before = |at: &usize| last.map_or(0, |taken| taken.commands_before[*at]);
        let commands_before: Vec<usize> = shown.iter().map(before).collect();
        let action = last.map(|it| Action {
            label: &it.label,
            at: it.at,
            commands_before: &commands_before,
        });
        let narration = Narration::of(&clusters, action, self.lang);
        (shown[narration.cluster], narration)
    }

    pub(crate) fn suggested(&self) -> Option<Suggested> {
        let (lang, steps) = (self.lang, &self.runs.on_screen().run().scenario().steps);
        let act =
            |step: &scenario::Step| step.act.as_ref().unwrap_or(&step.title).get(lang).to_owned();
        let label = match (self.next_on_tour(), &self.guide.bar.suggestion) {
            (Some(Next::Step(step)), _) => act(&steps[step]),
            (Some(Next::Part(part)), _) => act(self.tour.parts()[part].steps.first()?),
            (Some(Next::Skip), _) => lang.text("tour-skip").to_owned(),
            (Some(Next::Ending), _) if self.mode != Mode::Playground => return None,
            (Some(Next::Ending), _) if self.tour_part() == Some(0) => {
                lang.text("tour-to-ending").to_owned()
            }
            (Some(Next::Ending), _) => lang.text("tour-to-causes").to_owned(),
            (None, Some(Suggestion::Do(choice))) => choice.label.clone(),
            (None, Some(Suggestion::Watch)) => lang.text("bar-watch").to_owned(),
            (None, Some(Suggestion::StartOver)) => lang.text("bar-start-over").to_owned(),
            (None, None) => return None,
        };
        Some(Suggested { label, is_waiting: self.guide.bar.suggestion == Some(Suggestion::Watch) })
    }

    /// A cluster's release, or its letter if it has a mixture of behaviors.
    fn cluster_name(&self, world: usize) -> String {
        let release = self.runs.on_screen().run().worlds()[world].release;
        release.map_or_else(|| char::from(b'A' + world as u8).into(), |it| it.to_string())
    }

    /// A story has its own next step, and a suggestion would give away an exercise.
    fn has_suggestions(&self) -> bool {
        let has_steps = self.has_steps() || self.is_on_tour();
        !has_steps && self.run().scenario().exercise.is_none() && !self.is_in_course()
    }

    /// The diagnosis needs the cluster itself, so an earlier moment gets no cures.
    fn update_cures(&mut self) {
        let mut cures = std::mem::take(&mut self.guide.cures);
        if !self.has_suggestions() || !self.is_live() {
            return;
        }
        cures.resize_with(self.frame.worlds.len(), Cures::default);
        let clusters = self.run().worlds().iter().zip(&self.frame.worlds);
        for (cures, (world, view)) in cures.iter_mut().zip(clusters) {
            cures.update(&world.cluster, view);
        }
        self.guide.cures = cures;
    }

    fn bar(&self) -> Bar {
        let views = Vec::from_iter(&self.frame.worlds);
        let mut bar = Bar::of(&views, self.allowed);
        if !self.has_suggestions() {
            return bar;
        }
        let is_busy = self.guide.pace.is_busy() || views.iter().any(|view| view.is_recovering());
        let suggestion = if self.guide.acting.is_pending() {
            Suggestion::Watch
        } else {
            let refused = self.refused_requests();
            Suggestion::of(&views, &self.guide.cures, self.allowed, is_busy, &refused, self.lang)
        };
        let is_pointless = suggestion == Suggestion::StartOver && self.guide.last.is_none();
        bar.suggestion = (!is_pointless).then_some(suggestion);
        bar
    }

    /// The commands that the clusters have refused since the last one that was carried out.
    fn refused_requests(&self) -> Vec<&Request> {
        let issued = self.runs.on_screen().run().issued().iter().rev();
        let commands = issued
            .filter(|it| it.at <= self.shown_at() && matches!(it.request, Request::Command(_)));
        let is_refusal = |outcome: &Outcome| matches!(outcome, Outcome::Refused(_));
        let refused = commands.take_while(|it| it.outcomes.iter().flatten().all(is_refusal));
        refused.map(|issued| &issued.request).collect()
    }

    /// Whether time passes without being asked to. In the lab, the user decides.
    pub(super) fn runs_by_itself(&self) -> bool {
        self.mode != Mode::Lab
    }
}
