//! Keeps a narration on the screen until the visitor can have read it, unless it no longer fits the
//! picture.

use std::rc::Rc;

use figure::story::staging::ShownPanels;
use sim::RegionId;
use sim::health::Health;
use view::Lang;

use super::ShownNarration;
use crate::choices::state::State;
use crate::runs::Runs;
use crate::runs::landmark::Landmark;
use crate::runs::pace::READING_MS;
use crate::shown::focus::Focus;

/// The narration on the screen, and since when it is being read.
#[derive(Default)]
pub(crate) struct Reading {
    pub narration: Rc<ShownNarration>,
    topic: Topic,
    /// The value of `Playback::played_ms` when the headline or the sentence last changed.
    began_ms: f64,
    /// The value of `Pace::news_count` at that time.
    news_count: u32,
    /// How many Regions of all clusters wait for their first write after an outage.
    awaited_writes: usize,
}

/// The things that a narration is about. If one of them changes, the old words would be untrue.
#[derive(Default, PartialEq)]
struct Topic {
    /// The `serial` of the session on the screen.
    session: u32,
    request_count: usize,
    healths: Vec<Health>,
    sides: ShownPanels,
    region: Option<RegionId>,
    landmark: Option<Landmark>,
    is_live: bool,
    is_playing: bool,
    lang: Lang,
}

impl Reading {
    /// Replaces the narration with that of `narrate`, if it is read or outdated.
    pub(crate) fn update(
        &mut self,
        state: State<'_>,
        focus: &Focus,
        request_count: usize,
        narrate: impl FnOnce() -> Rc<ShownNarration>,
    ) {
        let runs = state.runs;
        let clusters = 0..runs.frame.clusters.len();
        let topic = Topic {
            session: runs.on_screen().serial,
            request_count,
            healths: clusters.map(|cluster| runs.verdict(cluster).health).collect(),
            sides: focus.sides,
            region: focus.scene.region(),
            landmark: focus.landmark,
            is_live: runs.is_live(),
            is_playing: runs.playback.clock.is_playing(),
            lang: state.choices.lang,
        };
        let views = runs.frame.clusters.iter();
        let awaited_writes = views.map(|view| view.awaiting_first_write.len()).sum();
        let is_outdated = topic != self.topic || awaited_writes < self.awaited_writes;
        self.topic = topic;
        self.awaited_writes = awaited_writes;

        // A step of the scenario has texts of its own, which must always match its scene.
        if !is_outdated && !self.is_read(runs) && focus.headline_step().is_none() {
            return;
        }
        let narration = narrate();
        let old = &self.narration;
        if narration.headline != old.headline || narration.sentence != old.sentence {
            self.began_ms = runs.playback.played_ms;
            self.news_count = runs.pace.news_count;
        }
        self.narration = narration;
    }

    /// Whether the words have had their time. That is measured up to the shown frame, so that words
    /// and picture change together. During a pause, or for news, nothing waits.
    fn is_read(&self, runs: &Runs) -> bool {
        !runs.playback.clock.is_playing()
            || runs.frame_played_ms - self.began_ms >= READING_MS
            || runs.pace.news_count != self.news_count
            || runs.pace.is_rushing()
    }
}
