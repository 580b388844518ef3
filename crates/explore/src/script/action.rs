//! One element of a generated sequence: a command, a wait or an upgrade.

use std::fmt;

use scenario::{Request, Wait};
use sim::{Cluster, Command, Refusal, Release};

/// One thing that happens to a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// A command, which may be refused.
    Command(Command),
    /// A wait of this many milliseconds.
    Wait(u64),
    /// Every store and PD change to another release at once.
    Upgrade(Release),
}

impl Action {
    /// The action as a line of a scenario. An instant upgrade, without TiUP, has no such line.
    pub fn request(&self) -> Option<Request> {
        match self {
            Action::Command(command) => Some(Request::Command(command.clone())),
            Action::Wait(ms) => Some(Request::Wait(Wait::For(*ms))),
            Action::Upgrade(_) => None,
        }
    }

    /// Applies the action to a cluster.
    ///
    /// # Errors
    /// If the cluster refuses the command. Nothing has changed then.
    pub fn apply(&self, cluster: &mut Cluster) -> Result<(), Refusal> {
        match self {
            Action::Command(command) => cluster.apply(command)?,
            Action::Wait(ms) => cluster.advance(cluster.now().after(*ms)),
            Action::Upgrade(release) => cluster.apply(&Command::SetKnobs(release.knobs()))?,
        };
        Ok(())
    }
}

/// Prints the action's line in a scenario, or a comment if it has none.
impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Action::Command(command) => Request::Command(command.clone()).fmt(f),
            Action::Wait(ms) => Wait::For(*ms).fmt(f),
            Action::Upgrade(release) => write!(f, "# knobs {release}"),
        }
    }
}
