//! The names of store faults, as the picture shows them.

use text::rough_duration;

use crate::Lang;
use crate::state::flags::StoreFault;

/// The name of a store's fault. A slow disk and a wrong clock also show by how much.
pub fn store_fault_name(fault: StoreFault, lang: Lang) -> String {
    let name = lang.text(match fault {
        StoreFault::WaitsForPd => "store-mark-waits",
        StoreFault::Unmounted => "store-mark-unmounted",
        StoreFault::Paused => "store-mark-paused",
        StoreFault::Cut => "store-mark-cut",
        StoreFault::HeldApplier => "store-mark-apply-paused",
        StoreFault::SlowDisk(_) => "store-mark-slow-disk",
        StoreFault::UnreliableLink => "store-mark-disturbed",
        StoreFault::ClockOff(_) => "store-mark-clock",
    });
    match fault {
        StoreFault::SlowDisk(ms) => format!("{name} (+{ms} ms)"),
        StoreFault::ClockOff(ms) if ms < 0 => {
            format!("{name} (−{})", rough_duration(ms.unsigned_abs()))
        }
        StoreFault::ClockOff(ms) => format!("{name} (+{})", rough_duration(ms.unsigned_abs())),
        StoreFault::WaitsForPd
        | StoreFault::Unmounted
        | StoreFault::Paused
        | StoreFault::Cut
        | StoreFault::HeldApplier
        | StoreFault::UnreliableLink => name.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mark_says_its_size() {
        assert_eq!(store_fault_name(StoreFault::SlowDisk(40), Lang::En), "slow disk (+40 ms)");
        assert_eq!(store_fault_name(StoreFault::ClockOff(-30_000), Lang::En), "clock skew (−30 s)");
        assert_eq!(store_fault_name(StoreFault::Paused, Lang::Zh), "已暂停");
    }
}
