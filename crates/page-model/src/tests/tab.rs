//! A browser tab in memory: a model that is wired to its storage.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use super::*;
use crate::runs::storage::{RunStorage, StorageArea};

/// A storage area. Clones share their entries.
#[derive(Clone, Default)]
pub(super) struct MemoryArea {
    pub(super) entries: Rc<RefCell<BTreeMap<String, String>>>,
    /// In bytes; `None` for no limit.
    pub(super) quota: Rc<Cell<Option<usize>>>,
}

impl MemoryArea {
    pub(super) fn from_json(json: &str) -> MemoryArea {
        let entries = serde_json::from_str(json).expect("the fixture maps keys to strings");
        MemoryArea { entries: Rc::new(RefCell::new(entries)), quota: Rc::default() }
    }

    pub(super) fn used(&self) -> usize {
        self.entries.borrow().iter().map(|(key, value)| key.len() + value.len()).sum()
    }

    pub(super) fn contains(&self, text: &str) -> bool {
        self.entries.borrow().values().any(|value| value.contains(text))
    }
}

impl StorageArea for MemoryArea {
    fn keys(&self) -> Vec<String> {
        self.entries.borrow().keys().cloned().collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        self.entries.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, value: &str) -> bool {
        let freed = self.get(key).map_or(0, |old| key.len() + old.len());
        let needed = self.used() - freed + key.len() + value.len();
        let fits = self.quota.get().is_none_or(|quota| needed <= quota);
        if fits {
            self.entries.borrow_mut().insert(key.to_owned(), value.to_owned());
        }
        fits
    }

    fn remove(&self, key: &str) {
        self.entries.borrow_mut().remove(key);
    }
}

thread_local! {
    /// The wall clock of all tabs of a test.
    static UNIX_MS: Cell<u64> = const { Cell::new(0) };
}

pub(super) struct Tab {
    pub(super) model: Model,
    pub(super) session: MemoryArea,
    shared: MemoryArea,
    storage: RunStorage<MemoryArea>,
}

impl Tab {
    pub(super) fn new(shared: &MemoryArea) -> Tab {
        Tab::load(shared, &MemoryArea::default(), None)
    }

    pub(super) fn load(shared: &MemoryArea, session: &MemoryArea, crashes: Option<u32>) -> Tab {
        let mut storage = RunStorage::new(shared.clone(), session.clone());
        let (text, ended) = storage.load();
        let mut model =
            page().with_restored_runs(&text, crashes.map_or(ended, PreviousExit::Crashed));
        replay(&mut model);
        Tab { model, session: session.clone(), shared: shared.clone(), storage }
    }

    pub(super) fn reloaded(&self) -> Tab {
        Tab::load(&self.shared, &self.session, None)
    }

    /// Handles a message and its effects, and finishes any replay.
    pub(super) fn send(&mut self, msg: Msg) {
        for effect in self.model.update(msg).effects {
            if let Effect::PersistRuns(text) = effect {
                UNIX_MS.set(UNIX_MS.get() + 1_000);
                let is_stored = self.storage.save(&text, UNIX_MS.get());
                self.send(Msg::Saving(SavingMsg::Stored(is_stored)));
            } else if let Effect::DiscardRun(run) = effect {
                self.storage.discard(&run);
            } else if let Effect::Send(next) = effect {
                self.send(next);
            }
        }
        replay(&mut self.model);
    }

    pub(super) fn enter(&mut self, line: &str) {
        self.send(Msg::Console(ConsoleMsg::Paste(line.to_owned())));
    }

    pub(super) fn paste(&mut self, text: &str) {
        self.send(Msg::Share(ShareMsg::Input(text.to_owned())));
        self.send(Msg::Share(ShareMsg::OpenPasted));
        assert_eq!(self.model.choices.share.open_error, None);
    }

    pub(super) fn switch(&mut self, number: u32) {
        self.send(Msg::Branch(BranchMsg::Switch(number)));
        assert_eq!(self.model.runs.current.number, number);
    }

    /// Accepts the notice's offer to go back to a run.
    pub(super) fn go_back(&mut self) {
        let Some(Notice::OtherRunSaved(number)) = self.model.choices.notice else {
            panic!("no run is offered: {:?}", self.model.choices.notice);
        };
        self.switch(number);
    }

    /// Whether a line of the run on the screen ends with this text.
    pub(super) fn shows(&self, text: &str) -> bool {
        let file = self.model.runs.saved_run().to_file();
        file.lines().skip_while(|line| *line != "run").any(|line| line.ends_with(text))
    }

    pub(super) fn download(&mut self) -> String {
        let effects = self.model.update(Msg::Saving(SavingMsg::Download)).effects;
        let [Effect::Download { text, .. }] = &effects[..] else { panic!("no file: {effects:?}") };
        text.clone()
    }
}
