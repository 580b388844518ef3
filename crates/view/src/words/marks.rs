//! The words of the region graph.

use text::roughly;

use crate::Lang;
use crate::state::marks::{State, StoreMark};

/// What a store's mark means, with its size.
pub fn store_mark(mark: StoreMark, lang: Lang) -> String {
    let word = match mark {
        StoreMark::WaitsForPd => "store-mark-waits",
        StoreMark::Unmounted => "store-mark-unmounted",
        StoreMark::Paused => "store-mark-paused",
        StoreMark::Cut => "store-mark-cut",
        StoreMark::HeldApplier => "store-mark-apply-paused",
        StoreMark::SlowDisk(_) => "store-mark-slow-disk",
        StoreMark::Disturbed => "store-mark-disturbed",
        StoreMark::ClockOff(_) => "store-mark-clock",
    };
    let word = lang.text(word);
    match mark {
        StoreMark::SlowDisk(ms) => format!("{word} (+{ms} ms)"),
        StoreMark::ClockOff(ms) if ms < 0 => format!("{word} (−{})", roughly(ms.unsigned_abs())),
        StoreMark::ClockOff(ms) => format!("{word} (+{})", roughly(ms.unsigned_abs())),
        StoreMark::WaitsForPd
        | StoreMark::Unmounted
        | StoreMark::Paused
        | StoreMark::Cut
        | StoreMark::HeldApplier
        | StoreMark::Disturbed => word.to_owned(),
    }
}

/// The name of a region's state.
pub fn state(state: State, lang: Lang) -> &'static str {
    lang.text(match state {
        State::Leaderless => "region-leaderless",
        State::Dead => "region-dead",
        State::Short => "region-short",
        State::Down => "region-down",
        State::Pending => "region-pending",
        State::Misbelieved => "region-pd-differs",
        State::Merging => "region-merging",
        State::Splitting => "region-splitting",
        State::Joint => "region-joint",
        State::Learner => "peer-learner",
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mark_says_its_size() {
        assert_eq!(store_mark(StoreMark::SlowDisk(40), Lang::En), "slow disk (+40 ms)");
        assert_eq!(store_mark(StoreMark::ClockOff(-30_000), Lang::En), "clock skew (−30 s)");
        assert_eq!(store_mark(StoreMark::Paused, Lang::Zh), "已暂停");
    }
}
