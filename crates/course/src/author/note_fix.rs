//! The edits that end a problem of a draft with one click, mostly by dropping what another edit has
//! outdated.

use commands::words::Words;

use super::draft::{SectionId, StoryDraft};
use super::prose::{look_release, parse_prose};
use super::section::{Section, keyword};

/// A `line` is a number in the draft's text, from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoteFix {
    DropCheck {
        line: usize,
    },
    /// Says that the command is meant to be refused, in all releases or in the named one.
    ExpectRefusal {
        line: usize,
        release: Option<&'static str>,
    },
    /// Changes a `look` line to show the whole cluster.
    ResetView {
        line: usize,
    },
    /// Drops the `broken` or `whole` after a `look` line.
    DropVerdict {
        line: usize,
    },
    /// Drops the whole `expect` section, because its text tells of the same ending.
    DropExpectation {
        line: usize,
    },
    DropDial,
    /// Replaces the ID by a similar one that is free.
    ChangeId,
    /// Gives each step after the setup a view of the whole cluster, unless it has one.
    AddViews,
    DropTranslations(SectionId),
    KeepTranslations(SectionId),
}

impl StoryDraft {
    pub fn apply_fix(&mut self, fix: &NoteFix) {
        match *fix {
            NoteFix::DropCheck { line } => self.edit_line(line, |section, index| {
                section.lines.remove(index);
            }),
            NoteFix::ExpectRefusal { line, release } => self.edit_line(line, |section, index| {
                let limit = release.map(|name| format!("in {name} ")).unwrap_or_default();
                section.lines.insert(index + 1, format!("    check {limit}refused"));
            }),
            NoteFix::ResetView { line } => {
                let stores = self.initial_stores().join(",");
                self.edit_line(line, |section, index| {
                    section.lines[index] = whole_cluster_look(&section.lines[index], &stores);
                });
            }
            NoteFix::DropVerdict { line } => self.edit_line(line, drop_verdict),
            NoteFix::DropExpectation { line } => {
                if let (SectionId::Tail(index), _) = self.locate_line(line) {
                    self.tail.remove(index);
                }
            }
            NoteFix::DropDial => self.drop_dial(),
            NoteFix::ChangeId => {
                let id = self.id().to_owned();
                self.choose_id(&id);
            }
            NoteFix::AddViews => {
                let look = format!("look all on {}", self.initial_stores().join(","));
                let setup_count = usize::from(self.is_setup(0));
                for step in self.steps.iter_mut().skip(setup_count) {
                    step.ensure_look(look.clone());
                }
            }
            NoteFix::DropTranslations(id) => {
                let lang = self.translation_lang();
                let Some(section) = self.section_at_mut(id) else { return };
                // Removing a text renames only the later ones.
                for name in std::mem::take(&mut section.outdated_translations).into_iter().rev() {
                    section.set_named_prose(name, lang, "");
                }
            }
            NoteFix::KeepTranslations(id) => {
                if let Some(section) = self.section_at_mut(id) {
                    section.outdated_translations.clear();
                }
            }
        }
    }

    /// Calls `edit` with the section that has a line of the text, and with the line's index there.
    fn edit_line(&mut self, line: usize, edit: impl FnOnce(&mut Section, usize)) {
        let (id, index) = self.locate_line(line);
        if let Some(section) = self.section_at_mut(id)
            && index < section.lines.len()
        {
            edit(section, index);
        }
    }

    /// The dial's placeholder, such as `{GAP}`, and the value with which the story is told.
    fn dial_placeholder(&self) -> Option<(String, String)> {
        self.sections().flat_map(|section| &section.lines).find_map(|line| {
            match line.split_whitespace().collect::<Vec<_>>()[..] {
                ["dial", name, "from", .., "story", value] => {
                    Some((format!("{{{name}}}"), value.to_owned()))
                }
                _ => None,
            }
        })
    }

    /// The dial's placeholder, if no command and no line of the cluster has it.
    pub fn unused_dial_placeholder(&self) -> Option<String> {
        let (placeholder, _) = self.dial_placeholder()?;
        let lines = self.behavior_lines();
        let is_used = lines.iter().any(|(_, line)| line.contains(&placeholder));
        if is_used { None } else { Some(placeholder) }
    }

    /// Removes the `dial` lines, and writes the story's value in place of the placeholder.
    fn drop_dial(&mut self) {
        let placeholder = self.dial_placeholder();
        for section in self.sections_mut() {
            section.lines.retain_mut(|line| {
                if let Some((name, value)) = &placeholder
                    && line.contains(name)
                {
                    *line = line.replace(name, value);
                    // Only a dial may make a wait zero.
                    let mut words = Words::new(1, line);
                    if words.skip("wait") && words.span() == Ok(0) {
                        return false;
                    }
                }
                keyword(line) != "dial"
            });
        }
    }
}

/// A `look` line for the whole cluster, and for the same release as `old_line`.
fn whole_cluster_look(old_line: &str, stores: &str) -> String {
    let only = if old_line.split_whitespace().nth(1) == Some("only") { "only " } else { "" };
    let release = look_release(old_line).map(|name| name + " ").unwrap_or_default();
    format!("look {only}{release}all on {stores}")
}

/// Removes the verdict of the `look` line at `look_index`, in both languages.
fn drop_verdict(section: &mut Section, look_index: usize) {
    let later_lines = section.lines.iter().enumerate().skip(look_index + 1);
    let mut indices = Vec::new();
    for (index, line) in later_lines.take_while(|(_, line)| keyword(line) != "look") {
        if let Some(("broken" | "whole", ..)) = parse_prose(line) {
            indices.push(index);
        }
    }
    section.replace_lines(&indices, look_index, Vec::new());
}
