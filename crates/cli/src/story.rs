//! Plays the story of a scenario, for `figure` and `render`.

use figure::Story;
use scenario::Scenario;

use crate::{terminal, transcript};

/// Plays a story for publishing, and tells its author which real commands readers will not see.
pub(crate) fn play_story(scenario: &Scenario) -> Story {
    let story = Story::with_jq(scenario, transcript::apply_jq_filter);
    for command in story.unpublished_commands() {
        terminal::print_note(&format!(
            "The story leaves out `{command}`, because its step is part of the setup. To \
             publish the step, give it a title"
        ));
    }
    story
}
