//! Converts wall-clock time into simulated time: the speeds, and the speeding up of quiet
//! stretches, in which no notable event happens.

/// A speed: simulated milliseconds for each wall-clock millisecond.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Speed {
    pub factor: f64,
    pub label: &'static str,
}

pub const SPEEDS: [Speed; 8] = [
    // A message takes a millisecond or three: slow enough to see it travel.
    Speed { factor: 0.02, label: "0.02 ×" },
    Speed { factor: 1.0, label: "1 ×" },
    Speed { factor: 2.0, label: "2 ×" },
    Speed { factor: 4.0, label: "4 ×" },
    Speed { factor: 8.0, label: "8 ×" },
    Speed { factor: 32.0, label: "32 ×" },
    Speed { factor: 128.0, label: "128 ×" },
    Speed { factor: 1024.0, label: "1024 ×" },
];

/// The index after [`SPEEDS`]: the events set the speed.
pub const AUTO_SPEED: usize = SPEEDS.len();
/// The speed of a scenario's steps and of replayed time under [`AUTO_SPEED`].
const STEP_SPEED: f64 = 8.0;
/// From this speed on, writes arrive faster than their animations finish.
const FAST_FORWARD_SPEED: f64 = 4.0;

/// The most wall-clock time that one frame counts for, so that a page that was hidden continues
/// where it was.
pub const MAX_FRAME_MS: f64 = 100.0;
/// The wall-clock time without a notable event after which the speed begins to grow. It then
/// doubles at this interval.
const QUIET_DOUBLING_MS: f64 = 600.0;
/// How often a quiet stretch doubles the speed at most.
const MAX_DOUBLINGS: f64 = 9.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Clock {
    pub mode: PlayMode,
    /// An index into [`SPEEDS`], or [`AUTO_SPEED`].
    pub speed_index: usize,
    pub quiet_mode: QuietMode,
    /// The wall-clock time since the last notable event.
    quiet_ms: f64,
    /// The fraction of a simulated millisecond that is carried over to the next frame.
    carried_ms: f64,
    /// The speed of the last frame.
    pub(crate) last_speed: f64,
}

/// Whether the clock runs, and until when.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlayMode {
    Paused,
    Freely,
    /// Until the current step or wait is done.
    UntilStepEnd,
    /// Until the scenario's end.
    UntilScenarioEnd,
}

/// How quiet stretches pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuietMode {
    /// At the chosen speed.
    KeepSpeed,
    /// Faster and faster.
    SpeedUp,
}

impl Default for Clock {
    fn default() -> Clock {
        Clock {
            mode: PlayMode::Paused,
            speed_index: AUTO_SPEED,
            quiet_mode: QuietMode::SpeedUp,
            quiet_ms: 0.0,
            carried_ms: 0.0,
            last_speed: 0.0,
        }
    }
}

impl Clock {
    /// Whether the events set the speed now. Steps of a scenario have their own.
    pub fn follows_events(&self) -> bool {
        self.speed_index == AUTO_SPEED && self.mode == PlayMode::Freely
    }

    /// Whether time passes too fast to follow single writes, and no event slows it down.
    pub(crate) fn is_fast(&self) -> bool {
        self.is_playing() && !self.follows_events() && self.last_speed >= FAST_FORWARD_SPEED
    }

    pub(crate) fn set_speed(&mut self, index: usize) {
        self.speed_index = index.min(SPEEDS.len() - 1);
    }

    pub(crate) fn toggle_quiet_speed_up(&mut self) {
        self.quiet_mode = match self.quiet_mode {
            QuietMode::KeepSpeed => QuietMode::SpeedUp,
            QuietMode::SpeedUp => QuietMode::KeepSpeed,
        };
    }

    /// Starts the clock at the chosen speed, without any speed-up from an earlier quiet stretch.
    pub fn start(&mut self, playing: PlayMode) {
        self.mode = playing;
        self.end_quiet_stretch();
    }

    /// Advances the clock by a frame at the chosen speed. Returns the simulated milliseconds.
    pub fn advance(&mut self, frame_ms: f64) -> u64 {
        if self.mode == PlayMode::Paused {
            return 0;
        }
        let frame_ms = frame_ms.clamp(0.0, MAX_FRAME_MS);
        self.quiet_ms += frame_ms;
        // `AUTO_SPEED` has no entry in `SPEEDS`, and gets `STEP_SPEED`.
        let speed = SPEEDS.get(self.speed_index).map_or(STEP_SPEED, |speed| speed.factor);
        self.advance_at_speed(frame_ms, speed * self.quiet_speed_up())
    }

    /// Advances the clock by a frame at `speed`. Returns the whole simulated milliseconds.
    pub(crate) fn advance_at_speed(&mut self, frame_ms: f64, speed: f64) -> u64 {
        self.last_speed = speed;
        self.carried_ms += frame_ms.clamp(0.0, MAX_FRAME_MS) * speed;
        let whole = self.carried_ms.floor();
        self.carried_ms -= whole;
        whole as u64
    }

    /// Begins at a whole millisecond, so that slow motion shows all of the first one.
    pub(crate) fn align_to_millisecond(&mut self) {
        self.carried_ms = 0.0;
    }

    /// Ends a quiet stretch: time passes at the chosen speed again.
    pub(crate) fn end_quiet_stretch(&mut self) {
        self.quiet_ms = 0.0;
    }

    /// The factor by which a quiet stretch multiplies the speed. It doubles every
    /// `QUIET_DOUBLING_MS`.
    pub fn quiet_speed_up(&self) -> f64 {
        match self.quiet_mode {
            QuietMode::KeepSpeed => 1.0,
            QuietMode::SpeedUp => {
                // The first interval of a quiet stretch passes at the chosen speed.
                let doublings = (self.quiet_ms / QUIET_DOUBLING_MS - 1.0).clamp(0.0, MAX_DOUBLINGS);
                // Between two doublings the speed grows evenly: 2.5 doublings give 4 × 1.5 = 6.
                let whole = doublings.floor();
                f64::from(1_u32 << whole as u32) * (1.0 + doublings - whole)
            }
        }
    }

    pub fn is_playing(&self) -> bool {
        self.mode != PlayMode::Paused
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_passes_at_the_chosen_speed() {
        let mut clock =
            Clock { mode: PlayMode::Freely, quiet_mode: QuietMode::KeepSpeed, ..Clock::default() };
        let passed: u64 = (0..60).map(|_| clock.advance(16.5)).sum();
        assert!((7_900..8_000).contains(&passed), "{passed}");
        clock.mode = PlayMode::Paused;
        assert_eq!(clock.advance(16.0), 0);
    }

    #[test]
    fn a_quiet_stretch_passes_ever_faster_until_something_happens() {
        let mut clock = Clock { mode: PlayMode::Freely, ..Clock::default() };
        let first = clock.advance(16.0);
        let later = (0..300).map(|_| clock.advance(16.0)).max().expect("there are frames");
        assert!(first * 100 < later, "{first} {later}");
        clock.end_quiet_stretch();
        assert!(clock.advance(16.0) <= first + 1);
    }

    #[test]
    fn a_hidden_page_goes_on_where_it_was() {
        let mut clock = Clock { mode: PlayMode::Freely, ..Clock::default() };
        assert!(clock.advance(60_000.0) <= 800);
    }
}
