//! The trainer's page: the link to hand out, and the table of the answers that come back.

use std::collections::VecDeque;

use course::Lesson;
use course::class::{self, Submission, Table};
use scenario::{Saved, Text};
use text::text;

use super::{ClassroomMsg, Page};
use crate::model::share::unreadable_file;
use crate::model::{Effect, Model, Msg, Update};

/// The value of the trainer's own lesson among those that can be handed out.
pub(crate) const OWN: &str = "own";

/// A message of the trainer's page.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum TrainerMsg {
    /// Hand out the page with this query, or [`OWN`].
    Choose(String),
    /// The link or the file of the trainer's own lesson.
    Own(Option<String>),
    Input(String),
    /// The name and the text of a file that was handed in.
    File(String, Option<String>),
    /// Judge all answers anew.
    Check,
    /// Judge the next answer.
    Judge,
    SaveCsv,
}

/// The state of the trainer's page.
pub(crate) struct Trainer {
    pub(crate) chosen: String,
    /// The trainer's own lesson, with its title and its link.
    pub(crate) own: Option<(Lesson, Text, String)>,
    /// Why that lesson was not opened.
    pub(crate) refused: Option<Text>,
    pub(crate) pasted: String,
    pub(crate) table: Table,
    /// The answers that are not judged yet.
    pub(crate) queue: VecDeque<Submission>,
    /// Whether the table is that of a check.
    pub(crate) is_checked: bool,
    /// The name and the text of each file.
    files: Vec<(String, String)>,
}

impl Trainer {
    /// The page, with the trainer's own lesson if the address holds one.
    pub(super) fn new(link: Option<String>) -> Trainer {
        let mut trainer = Trainer {
            chosen: String::new(),
            own: None,
            refused: None,
            pasted: String::new(),
            table: Table::new(None),
            queue: VecDeque::new(),
            is_checked: false,
            files: Vec::new(),
        };
        if link.is_some() {
            trainer.open_own(link);
        }
        trainer
    }

    fn open_own(&mut self, text: Option<String>) {
        let own = text.ok_or_else(unreadable_file).and_then(|text| {
            let at_line = |error: scenario::ParseError| {
                let line = error.line;
                Text::of(|lang| text!(lang, "editor-at-line", line, why = error.problem.text(lang)))
            };
            let lesson = match Saved::is_link(&text) && text.trim().lines().count() == 1 {
                true => Lesson::from_link(&text)?,
                false => Lesson::parse(&text).map_err(at_line)?,
            };
            let (title, link) = (lesson.scenario(0).map_err(at_line)?.title, lesson.link()?);
            Ok((lesson, title, link))
        });
        self.refused = own.as_ref().err().cloned();
        if let Ok(own) = own {
            (self.own, self.chosen) = (Some(own), OWN.to_owned());
        }
    }

    /// The link for the class, on the course's `page`.
    pub(crate) fn link(&self, page: &str) -> String {
        match (&self.own, self.chosen.as_str()) {
            (Some((.., link)), OWN) => format!("{page}?class#{link}"),
            (_, "") => format!("{page}?class"),
            (_, query) => format!("{page}?{query}&class"),
        }
    }

    /// Begins a new table. Returns the effect that fills it, unless one is under way.
    fn check(&mut self) -> Option<Effect> {
        let is_idle = self.queue.is_empty();
        self.table = Table::new(self.own.as_ref().map(|(lesson, ..)| lesson.clone()));
        self.queue = class::split(&self.pasted).into();
        self.queue.extend(self.files.iter().map(|(name, text)| Submission::file(name, text)));
        self.is_checked = true;
        is_idle.then(|| Effect::Later(TrainerMsg::Judge.into()))
    }
}

impl Model {
    pub(super) fn use_trainer(&mut self, msg: TrainerMsg) -> Update {
        let lab = self.lab_address();
        let Some(Page::Trainer(trainer)) = &mut self.classroom.page else {
            return Update::nothing();
        };
        let mut effects = Vec::new();
        match msg {
            TrainerMsg::Choose(chosen) => (trainer.chosen, self.share.copied) = (chosen, None),
            TrainerMsg::Own(text) => {
                trainer.open_own(text);
                self.share.copied = None;
                if let Some((.., link)) = trainer.own.as_ref().filter(|_| trainer.refused.is_none())
                {
                    // A reload or a bookmark keeps the lesson.
                    effects.push(Effect::SetAddress(format!("?page=trainer#{link}")));
                    effects.extend(trainer.is_checked.then(|| trainer.check()).flatten());
                }
            }
            TrainerMsg::Input(text) => trainer.pasted = text,
            TrainerMsg::File(name, text) => {
                // A file without text gets its row, too.
                let file = (name, text.unwrap_or_default());
                if !trainer.files.contains(&file) {
                    trainer.files.push(file);
                }
                effects.extend(trainer.check());
            }
            TrainerMsg::Check => effects.extend(trainer.check()),
            TrainerMsg::Judge => {
                // One answer a turn, so that the page shows the rows as they come.
                if let Some(answer) = trainer.queue.pop_front() {
                    trainer.table.add(&answer);
                }
                let is_more = !trainer.queue.is_empty();
                effects.extend(is_more.then(|| Effect::Later(TrainerMsg::Judge.into())));
            }
            TrainerMsg::SaveCsv => effects.push(Effect::Save {
                name: "regionscope-class.csv".into(),
                kind: "text/csv",
                text: trainer.table.csv(self.lang, &lab),
            }),
        }
        Update { redraw: true, effects }
    }
}

impl From<TrainerMsg> for Msg {
    fn from(msg: TrainerMsg) -> Self {
        ClassroomMsg::Trainer(msg).into()
    }
}
