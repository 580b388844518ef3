//! The story as Share gives it out. Its link, embed, pictures and HTML file are all made from
//! [`StoryEditor::shared`], so that none has the author's names unless the author keeps them.

use std::rc::Rc;

use scenario::{Scenario, Text};

use super::StoryEditor;
use crate::choices::classroom::own_lessons::file_name;

#[derive(Clone)]
pub struct SharedStory {
    pub scenario: Rc<Scenario>,
    /// Its link from the version mark on, or why it has none.
    pub link: Result<String, Text>,
}

impl SharedStory {
    /// The renamed copy of a story. `None` if it has no names to replace.
    pub(super) fn renamed(story: &Scenario) -> Option<SharedStory> {
        if !story.has_replaceable_names() {
            return None;
        }
        let scenario = story.renamed();
        let link = scenario::file_to_link(&scenario.to_string()).map_err(|error| error.text());
        Some(SharedStory { scenario: Rc::new(scenario), link })
    }

    /// The name of a download, which ends with `ending`.
    pub fn file_name(&self, ending: &str) -> String {
        file_name(&self.scenario.id, ending)
    }
}

impl StoryEditor {
    /// The story to share. `None` if its text has an error.
    pub fn shared(&self) -> Option<SharedStory> {
        match &self.parsed.as_ref().ok()?.renamed {
            Some(renamed) if !self.keeps_names => Some(renamed.clone()),
            Some(_) | None => self.with_own_names(),
        }
    }

    /// The story as the author has written it. A lesson is always given out like this.
    pub(super) fn with_own_names(&self) -> Option<SharedStory> {
        let parsed = self.parsed.as_ref().ok()?;
        Some(SharedStory { scenario: parsed.scenario.clone(), link: parsed.link.clone() })
    }

    /// Whether Share offers the switch "Keep my names".
    pub fn has_replaceable_names(&self) -> bool {
        self.parsed.as_ref().is_ok_and(|parsed| parsed.renamed.is_some())
    }
}
