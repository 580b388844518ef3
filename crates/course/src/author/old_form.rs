//! Reads the lesson's form that releases up to 0.14.0 stored beside a lesson's text. Each line has
//! a field's name and one line of its value. The lines after a `step` line belong to that step.
//!
//! The form usually says the same as the text. But an author could edit the text afterwards, and
//! the form then kept the earlier version.

use super::renumber::with_varied_stores;

/// The lines of the form's head or of one step, each as a field's name and its value.
type Fields<'a> = [(&'a str, &'a str)];

/// The scenario file of a stored form. `None` if `stored` is not such a form.
pub fn lesson_from_old_form(stored: &str) -> Option<String> {
    let fields: Vec<(&str, &str)> =
        stored.lines().map(|line| line.split_once(' ').unwrap_or((line, ""))).collect();
    let mut sections = fields.split(|(name, _)| *name == "step");
    let head = sections.next()?;
    let steps: Vec<&Fields<'_>> = sections.collect();
    let value = |name| values(head, name).first().copied();
    let (story, solution) = steps.split_at_checked(value("task-from")?.parse().ok()?)?;

    let language = if value("lang")? == "en" { "en" } else { "zh" };
    let prose = |keyword: &str, fields: &Fields<'_>, name: &str| {
        let lines: Vec<&str> = values(fields, name).into_iter().map(str::trim).collect();
        with_prefix(&format!("{keyword} {language} "), &lines)
    };
    // The first step has the playground's set-up, of which the author has kept only some commands.
    let set_up = values(head, "set-up");
    let script = |index: usize| {
        let mut lines = values(steps[index], "step-line");
        lines.retain(|line| index > 0 || !set_up.contains(&format!("false {line}").as_str()));
        with_prefix("    ", &lines)
    };

    let mut file = format!("scenario {}\n", value("id")?);
    file += &prose("title", head, "title");
    if value("typed")? == "true" {
        file += "input commands\n";
    }
    file += &format!("releases {}\n", value("release")?);
    file += &values(head, "cluster").join("\n");

    for (index, step) in story.iter().enumerate() {
        file += "\nstep\n";
        file += &prose("title", step, "step-title");
        file += &prose("text", step, "step-text");
        file += &script(index);
    }

    file += "\nexercise\n";
    file += &prose("title", head, if value("task")?.trim().is_empty() { "title" } else { "task" });
    file += &prose("hint", head, "hint");
    file += &with_prefix("    ", &values(head, "goal"));

    file += "\nsolution\n";
    for step in solution {
        // The form did not print the titles of these steps. As comments, they are not lost.
        file += &with_prefix("# ", &values(step, "step-title"));
        file += &prose("text", step, "step-text");
    }
    file.extend((story.len()..steps.len()).map(script));

    Some(if value("varies")? == "true" { with_varied_stores(&file) } else { file })
}

/// The value on each line of the field `name`.
fn values<'a>(fields: &Fields<'a>, name: &str) -> Vec<&'a str> {
    fields.iter().filter(|(field, _)| *field == name).map(|(_, value)| *value).collect()
}

/// The `lines` that are not empty, each after `prefix`.
fn with_prefix(prefix: &str, lines: &[&str]) -> String {
    let lines = lines.iter().filter(|line| !line.is_empty());
    lines.map(|line| format!("{prefix}{line}\n")).collect()
}
