//! Advice as text: the commands that repair a cluster, and their result when they were tried on a
//! copy of the simulated cluster.

use serde::Serialize;
use text::{Lang, short_list, text};

/// Advice as an operator reads it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct AdviceText {
    /// The commands to type, including waits. Empty if the cluster recovers by itself.
    pub lines: Vec<String>,
    /// The stores that can never return afterwards. The advice assumes that they are lost.
    pub gives_up: Vec<u64>,
    /// The same stores as the heading names them.
    #[serde(skip)]
    pub given_up_names: Vec<String>,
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
        let stores = &self.given_up_names;
        text!(lang, "advice-if-lost", stores = stores.join(","), count = stores.len())
    }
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
