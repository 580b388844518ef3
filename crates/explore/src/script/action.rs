//! One element of a generated sequence: a command, a wait or an upgrade.

use std::fmt;

use scenario::{Request, Wait};
use sim::{Cluster, Command, Refusal, Release};

/// One thing that happens to a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScriptAction {
    /// A command, which may be refused.
    Command(Command),
    /// A wait of this many milliseconds.
    Wait(u64),
    /// Every store and PD change to another release at once.
    Upgrade(Release),
}

impl ScriptAction {
    /// The action as a line of a scenario. An instant upgrade, without TiUP, has no such line.
    pub fn request(&self) -> Option<Request> {
        match self {
            ScriptAction::Command(command) => Some(Request::Command(command.clone())),
            ScriptAction::Wait(ms) => Some(Request::Wait(Wait::For(*ms))),
            ScriptAction::Upgrade(_) => None,
        }
    }

    /// Applies the action to a cluster.
    ///
    /// # Errors
    /// If the cluster refuses the command. Nothing has changed then.
    pub fn apply(&self, cluster: &mut Cluster) -> Result<(), Refusal> {
        match self {
            ScriptAction::Command(command) => cluster.apply(command)?,
            ScriptAction::Wait(ms) => cluster.advance(cluster.now().after(*ms)),
            ScriptAction::Upgrade(release) => {
                cluster.apply(&Command::SetBehaviors(release.behaviors()))?
            }
        };
        Ok(())
    }
}

/// Prints the action's line in a scenario, or a comment if it has none.
impl fmt::Display for ScriptAction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ScriptAction::Command(command) => Request::Command(command.clone()).fmt(f),
            ScriptAction::Wait(ms) => Wait::For(*ms).fmt(f),
            ScriptAction::Upgrade(release) => write!(f, "# knobs {release}"),
        }
    }
}
