//! The app in an iframe over a story's static scene. The story page (`story-live.js`) drives it
//! with these lines:
//!
//! | Line | Meaning |
//! |---|---|
//! | `size WIDTH HEIGHT FONT BAR` | Draw in the story's format, above a bar of this height |
//! | `open ADDRESS` | Go to the end of a step |
//! | `play` | Play the next step, and stop at its end |
//! | `skip` | End that step at once |
//! | `live [TARGET@CLUSTER …]` | The reader takes over, and has touched these parts already |
//!
//! The app answers `loaded` once it listens, and `ready` when it has drawn what was asked for.
//! While the reader has taken over, it sends `say` with the narrator's lines, and `back` to return.

use view::picture::Size;

/// The state of the conversation with the story page.
#[derive(Debug, Default)]
pub(crate) struct StoryFrame {
    /// The size of the story's scene, once the story has sent it.
    pub(crate) size: Option<Size>,
    /// Whether the reader has taken over.
    pub(crate) is_live: bool,
    /// Whether the story has got its answer to the last request.
    pub(crate) has_answered: bool,
    /// The `say` line that was sent last.
    pub(crate) last_say_line: String,
}
