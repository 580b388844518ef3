//! Advice as text: the commands that repair a cluster, and their result when they were tried on a
//! copy of the simulated cluster.

use diagnosis::simulated::{Advice, Ending};
use diagnosis::words::code_name;
use serde::Serialize;
use sim::ids::{MINUTE, SECOND};
use text::Lang;
use text::{rough_duration, short_list, text};

/// Advice as an operator reads it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct AdviceText {
    /// The commands to type, including waits. Empty if the cluster recovers by itself.
    pub lines: Vec<String>,
    /// The stores that can never return afterwards. The advice assumes that they are lost.
    pub gives_up: Vec<u64>,
    /// How long it took in the copy until the checked part was healthy, in simulated milliseconds.
    pub takes_ms: u64,
    /// How many acknowledged writes the repair lost in the copy.
    pub lost_writes: u64,
    /// The tables that lost rows in the copy, because Regions of theirs were created empty.
    pub emptied_tables: Vec<String>,
    /// Whether the whole copy ended healthy.
    pub ends_healthy: bool,
    /// The trial's result and its duration, as a clause.
    pub result: String,
    /// The faults that remained anywhere in the copy, each as a clause.
    pub still_broken: Vec<String>,
}

impl AdviceText {
    pub fn from_advice(advice: &Advice, lang: Lang) -> AdviceText {
        let name = advice.cluster_name.as_deref();
        let lines = advice.steps.iter().map(ToString::to_string);
        AdviceText {
            lines: lines.map(|line| commands::with_cluster_name(&line, name)).collect(),
            gives_up: advice.gives_up.iter().map(|store| store.0).collect(),
            takes_ms: advice.takes_ms,
            lost_writes: advice.lost_writes,
            emptied_tables: advice.emptied_tables.clone(),
            ends_healthy: advice.ending.healthy_after_ms.is_some(),
            result: result_clause(advice, lang),
            still_broken: broken_clauses(&advice.ending, lang),
        }
    }

    /// The sentence on what worked. It names the `releases` in which the advice was tried, if any.
    pub fn result_sentence(&self, releases: Option<&str>, lang: Lang) -> String {
        let result = &self.result;
        match releases {
            Some(releases) => text!(lang, "advice-tried-in", releases, result),
            None => text!(lang, "advice-tried", result),
        }
    }

    /// The sentences on what stayed broken in these `releases`, and on what was lost.
    pub fn warnings(&self, releases: Option<&str>, lang: Lang) -> Vec<String> {
        let mut warnings = Vec::new();
        let clauses = self.still_broken.iter().cloned();
        if let Some(faults) = clauses.reduce(|first, next| text!(lang, "advice-and", first, next)) {
            warnings.push(match releases {
                Some(releases) => text!(lang, "advice-still-broken-in", releases, faults),
                None => text!(lang, "advice-still-broken", faults),
            });
        }
        if self.lost_writes > 0 {
            warnings.push(text!(lang, "advice-lost-writes", count = self.lost_writes));
        }
        if !self.emptied_tables.is_empty() {
            let tables = short_list(lang, &self.emptied_tables);
            warnings.push(text!(lang, "advice-lost-rows", tables));
        }
        warnings
    }

    /// The line above the commands, which names the stores that they give up.
    fn heading(&self, lang: Lang) -> String {
        if self.lines.is_empty() {
            return text!(lang, "advice-wait");
        }
        if self.gives_up.is_empty() {
            return text!(lang, "advice-fix");
        }
        let stores: Vec<String> = self.gives_up.iter().map(u64::to_string).collect();
        text!(lang, "advice-if-lost", stores = stores.join(","), count = stores.len())
    }
}

/// Words the best result that the copy reached: healthy, else writable, else cured in its scope.
fn result_clause(advice: &Advice, lang: Lang) -> String {
    // Typing a command takes a second. From a minute on, round up to whole minutes.
    let rounded = |ms: u64| {
        rough_duration(if ms < MINUTE { ms.max(SECOND) } else { ms.next_multiple_of(MINUTE) })
    };
    if let Some(ms) = advice.ending.healthy_after_ms {
        text!(lang, "advice-ends-healthy", time = rounded(ms))
    } else if let Some(ms) = advice.ending.writable_after_ms {
        text!(lang, "advice-ends-writable", time = rounded(ms))
    } else {
        text!(lang, "advice-ends-cured", time = rounded(advice.takes_ms))
    }
}

fn broken_clauses(ending: &Ending, lang: Lang) -> Vec<String> {
    let mut clauses = Vec::new();
    if !ending.unwritable_tables.is_empty() {
        let tables = short_list(lang, &ending.unwritable_tables);
        clauses.push(text!(lang, "advice-unwritable", tables));
    }
    if let count @ 1.. = ending.tables_without_tiflash.len() {
        let tables = short_list(lang, &ending.tables_without_tiflash);
        clauses.push(text!(lang, "advice-no-tiflash", tables, count));
    }
    clauses.extend(ending.faults.iter().map(|code| code_name(*code, lang).to_owned()));
    clauses
}

/// Each piece of advice as a heading, indented commands and their result, or a note that there is
/// no advice.
pub fn text(advice: &[AdviceText], lang: Lang) -> String {
    if advice.is_empty() {
        return lang.text("advice-none").to_owned();
    }
    let mut paragraphs = Vec::new();
    for advice in advice {
        let mut lines = vec![advice.heading(lang)];
        lines.extend(advice.lines.iter().map(|line| format!("  {line}")));
        lines.push(advice.result_sentence(None, lang));
        lines.extend(advice.warnings(None, lang));
        paragraphs.push(lines.join("\n"));
    }
    paragraphs.join("\n\n")
}
