//! Advice in words: the lines to type, and what came of them in a copy of the cluster.

use diagnosis::simulated::Advice;
use serde::Serialize;
use sim::ids::MINUTE;
use text::Lang;
use text::{roughly, text};

/// Advice as an operator reads it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct AdviceText {
    /// What to type, line by line; waits are lines too. Empty where only time is missing.
    pub lines: Vec<String>,
    /// The stores that can never return afterwards: it is for the case that they are lost.
    pub gives_up: Vec<u64>,
    /// How long it took in the copy, in simulated milliseconds.
    pub takes_ms: u64,
    /// How many acknowledged writes were lost by it in the copy.
    pub lost_writes: u64,
}

impl AdviceText {
    pub fn of(advice: &Advice) -> AdviceText {
        AdviceText {
            lines: advice.steps.iter().map(ToString::to_string).collect(),
            gives_up: advice.gives_up.iter().map(|store| store.0).collect(),
            takes_ms: advice.takes_ms,
            lost_writes: advice.lost_writes,
        }
    }

    fn heading(&self, lang: Lang) -> String {
        let time = roughly(match self.takes_ms {
            0..MINUTE => self.takes_ms,
            _ => self.takes_ms.next_multiple_of(MINUTE),
        });
        let stores: Vec<String> = self.gives_up.iter().map(u64::to_string).collect();
        let stores = stores.join(",");
        match (self.lines.is_empty(), stores.is_empty()) {
            (true, _) => text!(lang, "advice-wait", time),
            (false, true) => text!(lang, "advice-fix", time),
            (false, false) => {
                text!(lang, "advice-if-lost", stores, time, writes = self.lost_writes)
            }
        }
    }
}

/// All advice in lines; that there is none, where nothing has helped.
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
