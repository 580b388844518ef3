//! *Setup steps* only prepare the simulated cluster. Lessons and stories play them, and do not show
//! them to the reader.

use super::{Scenario, Step};

impl Step {
    /// Whether the step has only commands, and nothing for a reader to read, look at or do.
    pub fn is_setup(&self) -> bool {
        let has_words = self.has_title()
            || !self.text.is_empty()
            || !self.result.is_empty()
            || !self.reality.is_empty()
            || !self.terms.is_empty();
        let asks_student = self.prediction.is_some() || self.instruction.is_some();
        !has_words && !asks_student && self.scenes.is_empty()
    }
}

impl Scenario {
    /// The setup steps with which the story begins. Empty if no step has a title: the author then
    /// does not use titles to mark the steps to publish.
    pub fn setup_steps(&self) -> Vec<&Step> {
        let story_steps = || self.steps.iter().filter(|step| !step.optional);
        if !story_steps().any(Step::has_title) {
            return Vec::new();
        }
        story_steps().take_while(|step| step.is_setup()).collect()
    }

    /// The Region that the story follows: the one that its last `look` with a Region opens.
    pub fn last_opened_region(&self) -> Option<sim::RegionId> {
        let story_steps = self.steps.iter().filter(|step| !step.optional);
        story_steps.flat_map(|step| &step.scenes).rev().find_map(|spec| spec.open_region)
    }
}
