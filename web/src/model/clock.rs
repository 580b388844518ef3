//! Converts wall-clock time into simulated time: the speeds, and the speeding up of quiet
//! stretches, in which no notable event happens.

/// A speed: simulated milliseconds for each wall-clock millisecond.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Speed {
    pub(crate) times: f64,
    pub(crate) label: &'static str,
}

pub(crate) const SPEEDS: [Speed; 8] = [
    // A message takes a millisecond or three: slow enough to see it travel.
    Speed { times: 0.02, label: "0.02 ×" },
    Speed { times: 1.0, label: "1 ×" },
    Speed { times: 2.0, label: "2 ×" },
    Speed { times: 4.0, label: "4 ×" },
    Speed { times: 8.0, label: "8 ×" },
    Speed { times: 32.0, label: "32 ×" },
    Speed { times: 128.0, label: "128 ×" },
    Speed { times: 1024.0, label: "1024 ×" },
];

/// The index after [`SPEEDS`]: the events set the speed.
pub(crate) const AUTO: usize = SPEEDS.len();
/// The speed of a scenario's steps and of replayed time under [`AUTO`].
const STEP_SPEED: f64 = 8.0;

/// The most wall-clock time that one frame counts for, so that a page that was hidden continues
/// where it was.
pub(crate) const LONGEST_FRAME_MS: f64 = 100.0;
/// The wall-clock time without a notable event after which the speed begins to grow. It then
/// doubles at this interval.
const PATIENCE_MS: f64 = 600.0;
/// How often a quiet stretch doubles the speed at most.
const MOST_DOUBLINGS: f64 = 9.0;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Clock {
    pub(crate) playing: Playing,
    /// An index into [`SPEEDS`], or [`AUTO`].
    pub(crate) speed: usize,
    pub(crate) skip: Skip,
    /// The wall-clock time since the last notable event.
    quiet_ms: f64,
    /// The fraction of a simulated millisecond that is carried over to the next frame.
    owed: f64,
    /// The speed of the last frame.
    pub(super) last_speed: f64,
}

/// Whether the clock runs, and until when.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Playing {
    Paused,
    Freely,
    /// Until the current step or wait is done.
    Step,
    /// Until the scenario's end.
    Through,
}

/// How quiet stretches pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Skip {
    /// At the chosen speed.
    Keep,
    /// Faster and faster.
    Quiet,
}

impl Default for Clock {
    fn default() -> Clock {
        Clock {
            playing: Playing::Paused,
            speed: AUTO,
            skip: Skip::Quiet,
            quiet_ms: 0.0,
            owed: 0.0,
            last_speed: 0.0,
        }
    }
}

impl Clock {
    pub(crate) fn set_speed(&mut self, index: usize) {
        self.speed = index.min(SPEEDS.len() - 1);
    }

    pub(crate) fn toggle_skip(&mut self) {
        self.skip = match self.skip {
            Skip::Keep => Skip::Quiet,
            Skip::Quiet => Skip::Keep,
        };
    }

    /// Starts the clock at the chosen speed, without any speed-up from an earlier quiet stretch.
    pub(crate) fn start(&mut self, playing: Playing) {
        self.playing = playing;
        self.notice();
    }

    /// Advances the clock by a frame at the chosen speed. Returns the simulated milliseconds.
    pub(crate) fn pass(&mut self, frame_ms: f64) -> u64 {
        if self.playing == Playing::Paused {
            return 0;
        }
        let frame_ms = frame_ms.clamp(0.0, LONGEST_FRAME_MS);
        self.quiet_ms += frame_ms;
        let speed = SPEEDS.get(self.speed).map_or(STEP_SPEED, |speed| speed.times);
        self.pass_at(frame_ms, speed * self.boost())
    }

    /// Advances the clock by a frame at `speed`. Returns the whole simulated milliseconds.
    pub(crate) fn pass_at(&mut self, frame_ms: f64, speed: f64) -> u64 {
        self.last_speed = speed;
        self.owed += frame_ms.clamp(0.0, LONGEST_FRAME_MS) * speed;
        let whole = self.owed.floor();
        self.owed -= whole;
        whole as u64
    }

    /// Begins at a whole millisecond, so that slow motion shows all of the first one.
    pub(crate) fn align(&mut self) {
        self.owed = 0.0;
    }

    /// Ends a quiet stretch: time passes at the chosen speed again.
    pub(crate) fn notice(&mut self) {
        self.quiet_ms = 0.0;
    }

    /// The factor by which a quiet stretch multiplies the speed. It doubles every [`PATIENCE_MS`].
    pub(crate) fn boost(&self) -> f64 {
        match self.skip {
            Skip::Keep => 1.0,
            Skip::Quiet => {
                let doublings = (self.quiet_ms / PATIENCE_MS - 1.0).clamp(0.0, MOST_DOUBLINGS);
                // Between two doublings the speed grows evenly.
                let whole = doublings.floor();
                f64::from(1_u32 << whole as u32) * (1.0 + doublings - whole)
            }
        }
    }

    pub(crate) fn is_playing(&self) -> bool {
        self.playing != Playing::Paused
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_passes_at_the_chosen_speed() {
        let mut clock = Clock { playing: Playing::Freely, skip: Skip::Keep, ..Clock::default() };
        let passed: u64 = (0..60).map(|_| clock.pass(16.5)).sum();
        assert!((7_900..8_000).contains(&passed), "{passed}");
        clock.playing = Playing::Paused;
        assert_eq!(clock.pass(16.0), 0);
    }

    #[test]
    fn a_quiet_stretch_passes_ever_faster_until_something_happens() {
        let mut clock = Clock { playing: Playing::Freely, ..Clock::default() };
        let first = clock.pass(16.0);
        let later = (0..300).map(|_| clock.pass(16.0)).max().expect("there are frames");
        assert!(first * 100 < later, "{first} {later}");
        clock.notice();
        assert!(clock.pass(16.0) <= first + 1);
    }

    #[test]
    fn a_hidden_page_goes_on_where_it_was() {
        let mut clock = Clock { playing: Playing::Freely, ..Clock::default() };
        assert!(clock.pass(60_000.0) <= 800);
    }
}
