//! The names of store faults and Region flags, as the picture shows them.

use text::roughly;

use crate::Lang;
use crate::state::marks::{State, StoreMark};

/// The name of a store's fault. A slow disk and a wrong clock also show by how much.
pub fn store_mark(fault: StoreMark, lang: Lang) -> String {
    let name = lang.text(match fault {
        StoreMark::WaitsForPd => "store-mark-waits",
        StoreMark::Unmounted => "store-mark-unmounted",
        StoreMark::Paused => "store-mark-paused",
        StoreMark::Cut => "store-mark-cut",
        StoreMark::HeldApplier => "store-mark-apply-paused",
        StoreMark::SlowDisk(_) => "store-mark-slow-disk",
        StoreMark::Disturbed => "store-mark-disturbed",
        StoreMark::ClockOff(_) => "store-mark-clock",
    });
    match fault {
        StoreMark::SlowDisk(ms) => format!("{name} (+{ms} ms)"),
        StoreMark::ClockOff(ms) if ms < 0 => format!("{name} (−{})", roughly(ms.unsigned_abs())),
        StoreMark::ClockOff(ms) => format!("{name} (+{})", roughly(ms.unsigned_abs())),
        StoreMark::WaitsForPd
        | StoreMark::Unmounted
        | StoreMark::Paused
        | StoreMark::Cut
        | StoreMark::HeldApplier
        | StoreMark::Disturbed => name.to_owned(),
    }
}

/// The name of a Region's flag.
pub fn state(flag: State, lang: Lang) -> &'static str {
    lang.text(match flag {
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
