//! Words the result of a trial.

use diagnosis::words::code_name;
use sim::ids::{MINUTE, SECOND};
use text::{Lang, rough_duration, short_list, text};
use tool_output::answer::AdviceText;

use super::Advice;
use super::ending::Ending;

impl Advice {
    pub fn text(&self, lang: Lang) -> AdviceText {
        AdviceText {
            lines: self.steps.iter().map(|step| self.names.print(step)).collect(),
            gives_up: self.gives_up.iter().map(|store| store.0).collect(),
            given_up_names: self.gives_up.iter().map(|id| self.names.store_with_id(*id)).collect(),
            takes_ms: self.takes_ms,
            lost_writes: self.lost_writes,
            emptied_tables: self.emptied_tables.clone(),
            ends_healthy: self.ending.healthy_after_ms.is_some(),
            result: result_clause(self, lang),
            still_broken: broken_clauses(&self.ending, lang),
        }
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
