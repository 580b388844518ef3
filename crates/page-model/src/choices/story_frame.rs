//! The app in an iframe over a story's static scene. The story's player (`simulation.js`) drives
//! it with these lines:
//!
//! | Line | Meaning |
//! |---|---|
//! | `size WIDTH HEIGHT FONT BAR` | Draw in the page's format, above a bar of this height |
//! | `size WIDTH HEIGHT FONT BAR PANEL` | The same, but draw only this panel of the two |
//! | `open ADDRESS` | Go to the end of a step |
//! | `play PANELS` | Play the next step in the panels that it has at its end, and stop there |
//! | `skip` | End that step at once |
//! | `live [TARGET@CLUSTER …]` | The reader takes over, and has touched these parts already |
//!
//! The app answers `loaded` once it listens, and `ready` when it has drawn what was asked for.
//! While a step plays, it sends `now` with the number of the phase that begins, the count of all
//! phases, and the phase's line. It sends `now` again whenever that line changes.
//! While the reader has taken over, it sends `say` with the narrator's lines, and `back` to return.

use figure::story::step_play::StepPlay;
use view::picture::Size;

/// The state of the conversation with the story page.
#[derive(Debug, Default)]
pub struct StoryFrame {
    /// The size of the story's scene, once the story page has sent it.
    pub size: Option<Size>,
    /// The panel to draw alone, if the story page shows one release at a time.
    pub(crate) only_panel: Option<usize>,
    /// Whether the reader has taken over.
    pub(crate) is_live: bool,
    /// Whether the story page has got its answer to the last request.
    pub(crate) has_answered: bool,
    /// The `say` line that was sent last.
    pub(crate) last_say_line: String,
    /// The step that is playing.
    pub play: Option<StepPlay>,
    /// Whether an event may have changed the line of that step, which then needs a new view.
    pub(crate) is_line_outdated: bool,
    /// The `now` line that the story page has not got yet.
    pub(crate) unsent_line: Option<String>,
}
