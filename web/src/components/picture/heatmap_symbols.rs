//! The color and the symbol of each Region flag in the heatmap.

use view::state::flags::RegionFlag;

/// The CSS class that colors the cells with this flag.
pub(crate) fn flag_class(flag: RegionFlag) -> &'static str {
    match flag {
        RegionFlag::Leaderless
        | RegionFlag::DeadPeer
        | RegionFlag::LacksTiFlashReplica
        | RegionFlag::DownPeer => "severe",
        RegionFlag::PendingPeer | RegionFlag::StaleInPd => "doubtful",
        RegionFlag::Merging | RegionFlag::Splitting | RegionFlag::Joint => "moving",
        RegionFlag::Learner => "plain",
    }
}

/// A flag's symbol as relative SVG path data. It extends four pixels around the current point.
pub(crate) fn flag_symbol(flag: RegionFlag) -> &'static str {
    match flag {
        // A triangle.
        RegionFlag::Leaderless => "m0 -4l4 7h-8z",
        // A cross.
        RegionFlag::DeadPeer => "m-3 -3l6 6m-6 0l6 -6",
        // A bar.
        RegionFlag::LacksTiFlashReplica => "m-3.5 0h7m-7 -2.5v5",
        // An arrow down.
        RegionFlag::DownPeer => "m0 -4v8m-3 -3l3 3l3 -3",
        // Three points.
        RegionFlag::PendingPeer => "m-3 0h0.1m2.9 0h0.1m2.9 0h0.1",
        // An eye.
        RegionFlag::StaleInPd => "m-4 0q4 -5 8 0q-4 5 -8 0m4 0h0.1",
        // Two lines that become one.
        RegionFlag::Merging => "m-4 -3l4 3l-4 3m4 -3h4",
        // One line that becomes two.
        RegionFlag::Splitting => "m-4 0h4l4 -3m-4 3l4 3",
        // Two halves.
        RegionFlag::Joint => "m0 -4v8m-2 -7v6m4 -6v6",
        RegionFlag::Learner => "m0 -3l3 3l-3 3l-3 -3z",
    }
}
