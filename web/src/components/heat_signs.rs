//! The color and the symbol of each Region flag in the heatmap.

use view::state::marks::State;

/// The CSS class that colors the cells with this flag.
pub(crate) fn state_class(flag: State) -> &'static str {
    match flag {
        State::Leaderless | State::Dead | State::Short | State::Down => "severe",
        State::Pending | State::Misbelieved => "doubtful",
        State::Merging | State::Splitting | State::Joint => "moving",
        State::Learner => "plain",
    }
}

/// A flag's symbol as relative SVG path data. It extends four pixels around the current point.
pub(crate) fn state_sign(flag: State) -> &'static str {
    match flag {
        // A triangle.
        State::Leaderless => "m0 -4l4 7h-8z",
        // A cross.
        State::Dead => "m-3 -3l6 6m-6 0l6 -6",
        // A bar.
        State::Short => "m-3.5 0h7m-7 -2.5v5",
        // An arrow down.
        State::Down => "m0 -4v8m-3 -3l3 3l3 -3",
        // Three points.
        State::Pending => "m-3 0h0.1m2.9 0h0.1m2.9 0h0.1",
        // An eye.
        State::Misbelieved => "m-4 0q4 -5 8 0q-4 5 -8 0m4 0h0.1",
        // Two lines that become one.
        State::Merging => "m-4 -3l4 3l-4 3m4 -3h4",
        // One line that becomes two.
        State::Splitting => "m-4 0h4l4 -3m-4 3l4 3",
        // Two halves.
        State::Joint => "m0 -4v8m-2 -7v6m4 -6v6",
        State::Learner => "m0 -3l3 3l-3 3l-3 -3z",
    }
}
