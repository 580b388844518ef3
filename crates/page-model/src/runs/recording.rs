//! Records one Region's messages while the view Messages is open. Each shown cluster has a copy
//! for that, which replays the run in slices, and then follows it.

use sim::recorded::MessageId;
use sim::{MAX_RECORDED_MESSAGES, MessageReplay, Millis, RegionId};

use super::Runs;
use super::session::Session;

/// The most scheduled items that a copy simulates in one slice. That is more than the run itself
/// does, so that the copy keeps up with it.
const SLICE_ITEMS: usize = 300;

/// The Region and the clusters whose messages are wanted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RecordingSubject {
    /// The `serial` of the session.
    pub(crate) session: u32,
    pub(crate) region: RegionId,
    pub(crate) clusters: Vec<usize>,
}

/// The copies that record a subject.
pub(crate) struct ShownReplays {
    pub(crate) subject: RecordingSubject,
    /// One for each of the subject's clusters.
    pub(crate) replays: Vec<MessageReplay>,
    /// Whether the copies have once reached the shown moment. Until then, nothing is shown of them.
    pub(crate) has_caught_up: bool,
}

impl ShownReplays {
    fn new(subject: RecordingSubject, session: &Session) -> ShownReplays {
        let replay = |cluster: &usize| {
            MessageReplay::new(&session.run().clusters()[*cluster].cluster, subject.region)
        };
        ShownReplays {
            replays: subject.clusters.iter().map(replay).collect(),
            subject,
            has_caught_up: false,
        }
    }

    pub(crate) fn has_reached(&self, session: &Session, moment: Millis) -> bool {
        self.subject.clusters.iter().zip(&self.replays).all(|(cluster, replay)| {
            replay.has_reached(&session.run().clusters()[*cluster].cluster, moment)
        })
    }

    /// Whether a copy has run so far past `moment` that it has forgotten much of what came before.
    /// Half a recording is still enough, so that a small step back needs no new replay. The one
    /// second allows for the copy's lead on the shown frame.
    fn has_outrun(&self, moment: Millis) -> bool {
        self.replays.iter().map(MessageReplay::recording).any(|recording| {
            let middle = MessageId(recording.forgotten() + MAX_RECORDED_MESSAGES as u64 / 2);
            recording.forgotten() > 0
                && recording
                    .get(middle)
                    .is_some_and(|kept| kept.sent_at > moment.after(sim::ids::SECOND))
        })
    }
}

impl Runs {
    /// Starts, keeps or ends the recording, so that it is the one of `subject`.
    pub(crate) fn set_recording_subject(&mut self, subject: Option<RecordingSubject>) {
        let Some(subject) = subject else {
            self.recording = None;
            return;
        };
        // While the timeline is dragged, the next move would throw a new replay away.
        let can_stay = self.recording.as_ref().is_some_and(|recording| {
            recording.subject == subject
                && (self.playback.is_scrubbing() || !recording.has_outrun(self.shown_at()))
        });
        if !can_stay {
            self.recording = Some(ShownReplays::new(subject, self.on_screen()));
        }
    }

    /// Whether [`Runs::record_slice`] has work to do.
    pub(crate) fn is_recording_behind(&self) -> bool {
        self.recording.as_ref().is_some_and(|recording| {
            let session = self.on_screen();
            recording.subject.session != session.serial
                || !recording.has_caught_up
                || !recording.has_reached(session, self.recording_goal())
        })
    }

    pub(crate) fn record_slice(&mut self) {
        let goal = self.recording_goal();
        // This is `on_screen`, which would borrow all of `self`.
        let session = self.previous.as_ref().unwrap_or(&self.current);
        let Some(recording) = &mut self.recording else { return };
        // Another run has come on the screen in this frame. Its recording begins with the next.
        if recording.subject.session != session.serial {
            self.recording = None;
            return;
        }

        let mut is_done = true;
        for (cluster, replay) in recording.subject.clusters.iter().zip(&mut recording.replays) {
            let mut budget = SLICE_ITEMS;
            is_done &=
                replay.catch_up(&session.run().clusters()[*cluster].cluster, goal, &mut budget);
        }
        recording.has_caught_up |= is_done;
    }

    /// The moments at which the episodes of the run on the screen begin. The playground's warm-up
    /// is no action, and its first elections are no news, so the first one begins after it.
    pub(crate) fn episode_starts(&self) -> Vec<Millis> {
        let session = self.on_screen();
        let actions = session.actions().list.iter().map(|action| action.at);
        let first_action = actions.clone().next().unwrap_or(Millis(u64::MAX));
        let warm_up_end = session.scenario.warm_up_end().filter(|end| *end < first_action);
        warm_up_end.into_iter().chain(actions).collect()
    }

    /// The copies follow the simulation, which is ahead of the shown frame, so that the next frame
    /// finds its messages recorded. While the past is shown, they stop at the timeline's cursor.
    fn recording_goal(&self) -> Millis {
        let now = self.on_screen().run().now();
        self.playback.cursor.map_or(now, |cursor| cursor.min(now))
    }
}
