//! Tells whether a file gives or uses names that versions before 0.16.0 cannot read. A link to such
//! a file needs a newer version mark.

use super::Scenario;

/// The keyword of the line that names the cluster.
pub(super) const CLUSTER_NAME: &str = "cluster-name";

/// The keyword of a line that names a host which is not simulated.
pub(super) const OTHER_HOST: &str = "other-host";

/// The option of a `pd` line that names the member.
pub(super) const MEMBER_NAME: &str = "name";

/// Whether the text of a file names its cluster, a member of PD or another host in its header.
pub(crate) fn gives_names(text: &str) -> bool {
    text.lines().any(|line| {
        let mut words = line.split_whitespace();
        match words.next() {
            Some(CLUSTER_NAME | OTHER_HOST) => true,
            // The list of members comes first.
            Some("pd") => has_name_option(words.skip(1)),
            Some(_) | None => false,
        }
    })
}

/// Whether `name` is among the options of a `pd` line, and not merely the value of one.
fn has_name_option<'a>(mut words: impl Iterator<Item = &'a str>) -> bool {
    while let Some(option) = words.next() {
        if option == MEMBER_NAME {
            return true;
        }
        words.next();
        if option == "label" {
            words.next();
        }
    }
    false
}

/// Whether a step's line, as it is written, refers to a node by its name, its host or its group.
pub(crate) fn uses_names(scenario: &Scenario) -> bool {
    scenario.steps.iter().flat_map(|step| &step.lines).any(|line| {
        let without_names = commands::parse_for_releases(1, &line.written, &scenario.releases);
        without_names.as_ref() != Ok(&line.request)
    })
}
