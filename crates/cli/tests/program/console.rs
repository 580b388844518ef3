//! `regionscope console` with its commands from a pipe.

use crate::outcome;
use crate::shell::{CAPS, regionscope};

#[test]
fn a_command_behind_a_bare_prompt_of_root_gets_a_note_and_is_not_run() {
    let input = "# look at the stores\n# pd-ctl store | grep state_name\n";

    let (status, text) = outcome(&mut regionscope(CAPS, "console", input));

    assert!(text.starts_with("# pd-ctl store | grep state_name\n`#` begins a comment"), "{text}");
    assert_eq!((status, text.lines().count()), (Some(0), 2), "{text}");
}

#[test]
fn a_script_may_end_its_lines_with_carriage_returns() {
    let input = "# A comment\rstop store 1\rwait 1s\r";

    let (status, text) = outcome(&mut regionscope(CAPS, "console", input));

    assert!(status == Some(0) && text.contains("> wait 1s\n"), "{text}");
}

#[test]
fn the_version_flag_of_a_tool_is_no_mistake() {
    for line in ["pd-ctl -V\n", "tikv-ctl --version\n", "tiup cluster --version\n"] {
        let (_, text) = outcome(&mut regionscope(CAPS, "console", line));

        assert!(text.contains("the simulation does not"), "{text}");
    }
}
