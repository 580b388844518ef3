//! TiUP's timeout at a port is compared with the other files, and blames no node that is Up.

use sim::health::Code;

use super::situation::{FIVE, Situation};

const ALL_UP: &str = "node as Up";
const OLD_TIUP: &str = "TiUP 1.12.4";

fn causes(situation: Situation, port: u16) -> String {
    let error = format!("Error: timed out waiting for port {port} to be started after 2m0s");
    situation.with("tiup.txt", &error).causes(Code::ToolError).join("\n")
}

#[test]
fn the_report_says_so_if_every_node_of_the_role_is_up() {
    for (port, role) in [(20160, "tikv"), (2379, "pd"), (4000, "tidb"), (9000, "tiflash")] {
        let causes = causes(Situation::after(FIVE, "wait 1s").with_display(""), port);
        assert!(causes.contains(&format!("every `{role}` {ALL_UP}")), "{port}: {causes}");
        assert_eq!(causes.contains(OLD_TIUP), port == 9000, "{port}: {causes}");
    }
}

#[test]
fn a_node_that_is_down_or_not_shown_may_have_failed() {
    for (fault, port) in [("stop store 1", 20160), ("stop store 6,7", 9000), ("stop pd 3", 2379)] {
        assert_eq!(causes(Situation::after(FIVE, &format!("{fault}; wait 1m")), port), "");
    }
    let no_display = Situation::after(FIVE, "wait 1s").without("display.txt");
    assert_eq!(causes(no_display, 4000), "");
}

#[test]
fn old_tiup_is_suspected_unless_tiflash_always_opens_the_port() {
    let of_version =
        |version| causes(Situation::after(FIVE, "wait 1s").with_version(version), 9000);
    assert!(of_version("7.1.0").contains(OLD_TIUP));
    assert!(!of_version("7.0.0").contains(OLD_TIUP));

    let mut only_the_error = Situation::after(FIVE, "wait 1s");
    only_the_error.files.clear();
    let causes = causes(only_the_error, 9000);
    assert!(causes.contains(OLD_TIUP) && !causes.contains(ALL_UP), "{causes}");
}
