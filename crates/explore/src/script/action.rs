//! One element of a drawn sequence.

use std::fmt;

use scenario::{Request, Wait};
use sim::{Cluster, Command, Refusal, Release};

/// One thing that happens to a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// A command, which may be refused.
    Command(Command),
    /// So many milliseconds pass.
    Wait(u64),
    /// Every store and PD change to another release at once.
    Upgrade(Release),
}

impl Action {
    /// Its line in a scenario. A change of release without TiUP has none.
    pub fn request(&self) -> Option<Request> {
        match self {
            Action::Command(command) => Some(Request::Command(command.clone())),
            Action::Wait(ms) => Some(Request::Wait(Wait::For(*ms))),
            Action::Upgrade(_) => None,
        }
    }

    /// Makes it happen.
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

/// Its line, or a comment.
impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Action::Command(command) => Request::Command(command.clone()).fmt(f),
            Action::Wait(ms) => Wait::For(*ms).fmt(f),
            Action::Upgrade(release) => write!(f, "# knobs {release}"),
        }
    }
}
