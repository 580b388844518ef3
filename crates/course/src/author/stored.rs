//! A draft as text, so that its form can be opened again. Each line is a field's name and a line of
//! its value; the lines after `step` belong to that step.

use scenario::story::InputMode;
use sim::Release;
use text::Lang;

use super::{Draft, DraftStep, SetUp};

impl Draft {
    /// The form's fields. No line of the text is empty.
    pub fn stored(&self) -> String {
        let mut out = String::new();
        let mut put = |name: &str, value: &str| {
            value.split('\n').for_each(|line| out += &format!("{name} {line}\n"));
        };
        put("id", &self.id);
        put("title", &self.title);
        put("lang", self.lang.tag());
        put("release", self.release.name());
        put("task-from", &self.task_from.to_string());
        put("task", &self.task);
        put("hint", &self.hint);
        put("varies", &self.varies.to_string());
        put("typed", &(self.input == InputMode::Commands).to_string());
        put("cluster", &self.cluster);
        self.goals.iter().for_each(|goal| put("goal", goal));
        for SetUp { line, is_kept } in &self.set_up {
            put("set-up", &format!("{is_kept} {line}"));
        }
        for step in &self.steps {
            put("step", "");
            put("step-title", &step.title);
            put("step-text", &step.text);
            step.lines.iter().for_each(|line| put("step-line", line));
        }
        out
    }

    /// Reads the text of [`Draft::stored`]. `None` if it is damaged.
    pub fn from_stored(text: &str) -> Option<Draft> {
        let fields = text.split('\n').map(|line| line.split_once(' ').unwrap_or((line, "")));
        let fields = Vec::from_iter(fields);
        let mut parts = fields.split(|(name, _)| *name == "step");
        let head = parts.next()?;
        let steps = Vec::from_iter(parts.map(|part| DraftStep {
            title: value(part, "step-title"),
            text: value(part, "step-text"),
            lines: lines(part, "step-line"),
        }));
        let set_up = lines(head, "set-up").into_iter().map(|stored| {
            let (is_kept, line) = stored.split_once(' ')?;
            Some(SetUp { line: line.to_owned(), is_kept: is_kept.parse().ok()? })
        });
        let is_typed: bool = value(head, "typed").parse().ok()?;
        Some(Draft {
            id: value(head, "id"),
            title: value(head, "title"),
            lang: Lang::ALL.into_iter().find(|lang| lang.tag() == value(head, "lang"))?,
            release: Release::from_name(&value(head, "release"))?,
            set_up: set_up.collect::<Option<_>>()?,
            task_from: value(head, "task-from").parse().ok().filter(|at| *at < steps.len())?,
            steps,
            task: value(head, "task"),
            hint: value(head, "hint"),
            goals: lines(head, "goal"),
            varies: value(head, "varies").parse().ok()?,
            input: if is_typed { InputMode::Commands } else { InputMode::Clicks },
            cluster: value(head, "cluster"),
        })
    }
}

fn lines(fields: &[(&str, &str)], wanted: &str) -> Vec<String> {
    let found = fields.iter().filter(|(name, _)| *name == wanted);
    found.map(|(_, line)| (*line).to_owned()).collect()
}

fn value(fields: &[(&str, &str)], wanted: &str) -> String {
    lines(fields, wanted).join("\n")
}
