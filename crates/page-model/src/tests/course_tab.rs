//! A browser tab of the course in memory: a model that is wired to its storage.

use std::cell::Cell;

use super::classroom::until;
use super::tab::MemoryArea;
use super::*;
use crate::choices::classroom::CoursePage;
use crate::choices::classroom::answers::CollectedAnswers;
use crate::choices::classroom::class_settings::ClassSettings;
use crate::choices::classroom::editor::StoryEditor;
use crate::choices::classroom::hand_in_all::HandInAllMsg;
use crate::choices::classroom::progress::ProgressMsg;
use crate::choices::classroom::trainer::TrainerPage;

thread_local! {
    /// The wall clock of all tabs of a test, which also stands in for their random numbers.
    static UNIX_MS: Cell<u64> = const { Cell::new(0) };
}

fn unix_ms() -> u64 {
    UNIX_MS.replace(UNIX_MS.get() + 1_000)
}

pub(super) struct CourseTab {
    pub(super) model: Model,
    pub(super) session: MemoryArea,
    shared: MemoryArea,
    /// The journal of the runs after the last message.
    runs: String,
    /// The address bar, from `?` on.
    pub(super) address: String,
    /// The text of the last download.
    pub(super) download: String,
}

impl CourseTab {
    pub(super) fn new(shared: &MemoryArea, address: &str) -> CourseTab {
        CourseTab::load(shared, &MemoryArea::default(), address, "")
    }

    fn load(shared: &MemoryArea, session: &MemoryArea, address: &str, runs: &str) -> CourseTab {
        let cluster = library::load("own-cluster").expect("it is in the library");
        let mut model = Model::new(cluster, &[Release::V8_5_8])
            .with_restored_runs(runs, PreviousExit::TabClosed);
        let room = &mut model.choices.classroom;
        (model.choices.mode, room.page) = (LayoutMode::Course, Some(CoursePage::Overview));
        (room.stored.answers, room.own_lessons.entropy) =
            (CollectedAnswers::load(session), unix_ms());
        room.stored.class_settings = ClassSettings::load(session);
        room.read_student(shared);
        room.own_lessons.sync(shared, unix_ms());
        let (shared, session) = (shared.clone(), session.clone());
        let mut tab = CourseTab {
            model,
            session,
            shared,
            address: address.into(),
            download: String::new(),
            runs: String::new(),
        };
        let (query, fragment) = address.split_once('#').unwrap_or((address, ""));
        let address =
            Address { page: String::new(), query: query.into(), fragment: fragment.into() };
        tab.send(Msg::Address(AddressMsg::Open(address)));
        tab
    }

    /// The same tab on another page.
    pub(super) fn at(&self, address: &str) -> CourseTab {
        CourseTab::load(&self.shared, &self.session, address, &self.runs)
    }

    pub(super) fn reloaded(&self) -> CourseTab {
        self.at(&self.address)
    }

    /// Handles a message and its effects, and finishes any replay.
    #[expect(clippy::wildcard_enum_match_arm, reason = "only these effects concern the storage")]
    pub(super) fn send(&mut self, msg: impl Into<Msg>) {
        let mut effects = VecDeque::from([Effect::Send(msg.into())]);
        while let Some(effect) = effects.pop_front() {
            match effect {
                Effect::Send(msg) | Effect::SendNextTurn(msg) => {
                    effects.extend(self.model.update(msg).effects);
                }
                Effect::ReadRunsToHandIn => {
                    effects
                        .push_back(Effect::Send(HandInAllMsg::RunsRead(self.runs.clone()).into()));
                }
                Effect::SetAddress(address) => self.address = address,
                Effect::Download { text, .. } => self.download = text,
                other => {
                    let room = &mut self.model.choices.classroom;
                    effects.extend(
                        room.sync_storage(&other, &self.shared, &self.session, unix_ms()).effects,
                    );
                }
            }
        }
        until(&mut self.model, |model| !model.is_replaying());
        // The editor's words arrive in frames, whose effects are not carried out here.
        if self.model.choices.classroom.editor().is_some() {
            let room = &mut self.model.choices.classroom;
            room.sync_storage(&Effect::SyncOwnLessons, &self.shared, &self.session, unix_ms());
        }
        self.runs = self.model.runs.journal(&[]);
    }

    pub(super) fn sign_in(&mut self, name: &str) {
        self.send(ProgressMsg::NameInput(name.into()));
        self.send(ProgressMsg::SubmitName);
    }

    /// Stores what frames have added to the progress.
    pub(super) fn keep_progress(&mut self) {
        self.model.choices.classroom.students.sync(&self.shared);
    }

    pub(super) fn editor(&self) -> &StoryEditor {
        let Some(CoursePage::Editor(editor)) = &self.model.choices.classroom.page else {
            panic!("another page")
        };
        editor
    }

    pub(super) fn trainer(&self) -> &TrainerPage {
        let Some(CoursePage::Trainer(it)) = &self.model.choices.classroom.page else {
            panic!("another page")
        };
        it
    }

    /// The files on the shelf, the last changed first.
    pub(super) fn texts(&self) -> Vec<&str> {
        self.model
            .choices
            .classroom
            .own_lessons
            .items()
            .iter()
            .map(|item| item.text.as_str())
            .collect()
    }
}
