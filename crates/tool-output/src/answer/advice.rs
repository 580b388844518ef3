//! Advice as text: the commands that repair a cluster, and their result when they were tried on a
//! copy of the simulated cluster.

use diagnosis::simulated::Advice;
use serde::Serialize;
use sim::ids::MINUTE;
use text::Lang;
use text::{rough_duration, text};

/// Advice as an operator reads it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct AdviceText {
    /// The commands to type, including waits. Empty if the cluster recovers by itself.
    pub lines: Vec<String>,
    /// The stores that can never return afterwards. The advice assumes that they are lost.
    pub gives_up: Vec<u64>,
    /// How long it took in the copy, in simulated milliseconds.
    pub takes_ms: u64,
    /// How many acknowledged writes the repair lost in the copy.
    pub lost_writes: u64,
}

impl AdviceText {
    pub fn from_advice(advice: &Advice) -> AdviceText {
        AdviceText {
            lines: advice.steps.iter().map(ToString::to_string).collect(),
            gives_up: advice.gives_up.iter().map(|store| store.0).collect(),
            takes_ms: advice.takes_ms,
            lost_writes: advice.lost_writes,
        }
    }

    /// The sentence above the commands: how long the repair takes, and what it gives up.
    fn heading(&self, lang: Lang) -> String {
        // From a minute on, round up to whole minutes.
        let time = rough_duration(match self.takes_ms {
            0..MINUTE => self.takes_ms,
            _ => self.takes_ms.next_multiple_of(MINUTE),
        });
        if self.lines.is_empty() {
            return text!(lang, "advice-wait", time);
        }
        if self.gives_up.is_empty() {
            return text!(lang, "advice-fix", time);
        }
        let stores: Vec<String> = self.gives_up.iter().map(u64::to_string).collect();
        let stores = stores.join(",");
        text!(lang, "advice-if-lost", stores, time, writes = self.lost_writes)
    }
}

/// Each piece of advice as a heading with indented commands, or a note that there is no advice.
pub fn text(advice: &[AdviceText], lang: Lang) -> String {
    if advice.is_empty() {
        return lang.text("advice-none").to_owned();
    }
    let mut lines = Vec::new();
    for advice in advice {
        lines.push(advice.heading(lang));
        lines.extend(advice.lines.iter().map(|line| format!("  {line}")));
    }
    lines.join("\n")
}
