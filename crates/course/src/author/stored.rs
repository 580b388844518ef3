//! Saves a lesson draft as text, so that the author's form can be opened again. Each line has a
//! field's name and one line of its value. The lines after a `step` line belong to that step.

use scenario::story::InputMode;
use sim::Release;
use text::Lang;

use super::{DraftStep, LessonDraft, WarmUpCommand};

impl LessonDraft {
    /// Serializes the draft. The result has no empty line.
    pub fn to_stored(&self) -> String {
        let mut out = String::new();
        let mut write_field = |name: &str, value: &str| {
            for line in value.split('\n') {
                out += &format!("{name} {line}\n");
            }
        };

        write_field("id", &self.id);
        write_field("title", &self.title);
        write_field("lang", self.lang.tag());
        write_field("release", self.release.name());
        write_field("task-from", &self.solution_start.to_string());
        write_field("task", &self.task);
        write_field("hint", &self.hint);
        write_field("varies", &self.varies.to_string());
        write_field("typed", &(self.input_mode == InputMode::Commands).to_string());
        write_field("cluster", &self.cluster_lines);
        for goal in &self.goals {
            write_field("goal", goal);
        }
        for WarmUpCommand { line, is_kept } in &self.warm_up {
            write_field("set-up", &format!("{is_kept} {line}"));
        }

        for step in &self.steps {
            write_field("step", "");
            write_field("step-title", &step.title);
            write_field("step-text", &step.text);
            for line in &step.lines {
                write_field("step-line", line);
            }
        }
        out
    }

    /// Parses the text of [`LessonDraft::to_stored`]. `None` if it is damaged.
    pub fn from_stored(text: &str) -> Option<LessonDraft> {
        let fields: Vec<(&str, &str)> =
            text.split('\n').map(|line| line.split_once(' ').unwrap_or((line, ""))).collect();
        let mut sections = fields.split(|(name, _)| *name == "step");
        let header = sections.next()?;
        let steps: Vec<_> = sections
            .map(|section| DraftStep {
                title: field_value(section, "step-title"),
                text: field_value(section, "step-text"),
                lines: field_lines(section, "step-line"),
            })
            .collect();

        let set_up = field_lines(header, "set-up").into_iter().map(|stored| {
            let (is_kept, line) = stored.split_once(' ')?;
            Some(WarmUpCommand { line: line.to_owned(), is_kept: is_kept.parse().ok()? })
        });
        let is_typed: bool = field_value(header, "typed").parse().ok()?;
        Some(LessonDraft {
            id: field_value(header, "id"),
            title: field_value(header, "title"),
            lang: Lang::ALL.into_iter().find(|lang| lang.tag() == field_value(header, "lang"))?,
            release: Release::from_name(&field_value(header, "release"))?,
            warm_up: set_up.collect::<Option<_>>()?,
            solution_start: field_value(header, "task-from")
                .parse()
                .ok()
                .filter(|index| *index < steps.len())?,
            steps,
            task: field_value(header, "task"),
            hint: field_value(header, "hint"),
            goals: field_lines(header, "goal"),
            varies: field_value(header, "varies").parse().ok()?,
            input_mode: if is_typed { InputMode::Commands } else { InputMode::Clicks },
            cluster_lines: field_value(header, "cluster"),
        })
    }
}

/// The value on each line of the field `field_name`.
fn field_lines(fields: &[(&str, &str)], field_name: &str) -> Vec<String> {
    let matching = fields.iter().filter(|(name, _)| *name == field_name);
    matching.map(|(_, line)| (*line).to_owned()).collect()
}

/// The value of a field, which may span several lines.
fn field_value(fields: &[(&str, &str)], field_name: &str) -> String {
    field_lines(fields, field_name).join("\n")
}
