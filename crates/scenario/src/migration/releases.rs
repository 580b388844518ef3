//! Releases that build 89ff3086 simulated as another release.
//!
//! A saved run names the release that was simulated, while a user's own lesson names the release
//! that its author wrote. So an answer to a lesson for 6.4.0 says 6.5.0 if that version saved it.

use sim::Release;

/// Each release that is simulated in its own right now, with its stand-in in build 89ff3086.
const FORMER_STAND_INS: [(Release, Release); 17] = [
    (Release::V5_2_4, Release::V5_4_3),
    (Release::V6_0_0, Release::V5_4_3),
    (Release::V6_2_0, Release::V6_1_0),
    (Release::V6_3_0, Release::V6_1_0),
    (Release::V6_4_0, Release::V6_5_0),
    (Release::V6_5_11, Release::V6_5_10),
    (Release::V6_6_0, Release::V6_5_1),
    (Release::V7_0_0, Release::V7_1_0),
    (Release::V7_2_0, Release::V7_1_0),
    (Release::V7_3_0, Release::V7_1_0),
    (Release::V7_4_0, Release::V7_1_0),
    (Release::V7_5_4, Release::V7_5_2),
    (Release::V8_0_0, Release::V7_5_1),
    (Release::V8_1_2, Release::V8_1_1),
    (Release::V8_2_0, Release::V8_1_1),
    (Release::V8_3_0, Release::V8_1_1),
    // Every version up to 0.15.0 had this stand-in.
    (Release::V26_9_0, Release::V26_3_0),
];

/// Replaces each release in a scenario file by its stand-in in build 89ff3086. `None` if that
/// changes nothing.
pub fn with_former_releases(file: &str) -> Option<String> {
    let is_separator = |c: char| c.is_whitespace() || c == ',';
    let mut replaced = String::new();
    for piece in file.split_inclusive(is_separator) {
        let word = piece.trim_end_matches(is_separator);
        let release = Release::from_name(word);
        match FORMER_STAND_INS.iter().find(|(current, _)| Some(*current) == release) {
            Some((_, stand_in)) => replaced += &piece.replacen(word, stand_in.name(), 1),
            None => replaced += piece,
        }
    }
    (replaced != file).then_some(replaced)
}
