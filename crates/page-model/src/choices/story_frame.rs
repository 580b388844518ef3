//! The app in an iframe over a story's static scene, and its messages. The story's player
//! (`simulation.js`) drives the app with [`StoryMessage`]s, and gets [`AppMessage`]s in return.
//! `crates/site/assets/frame-messages.d.ts` has the form in which they travel.

use figure::story::staging::ShownPanels;
use figure::story::step_play::StepPlay;
use view::picture::Size;

/// A request of the story page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StoryMessage {
    /// Draw in the page's format, above a bar of this height. With `only_panel`, draw only that one
    /// of two panels.
    Size { size: Size, bar_height: u32, only_panel: Option<usize> },
    /// Go to the end of the step with this address.
    Open { query: String, fragment: String },
    /// Play the next step in the panels that it has at its end, and stop there.
    Play(ShownPanels),
    /// End that step at once.
    Skip,
    /// The reader takes over, and has touched these parts already, each as `TARGET@CLUSTER`.
    Live { touched: Vec<String> },
}

/// A report to the page around the frame.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AppMessage {
    /// The app listens from now on.
    Loaded,
    /// It has drawn what was asked for.
    Ready,
    /// A phase of the playing step has begun, or its line has changed.
    Progress { begun_count: usize, phase_count: usize, line: String },
    /// The narrator's words, while the reader has taken over.
    Narration { headline: String, sentence: String },
    /// The reader wants to return to the story.
    Back,
}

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
    /// The narration that was sent last.
    pub(crate) last_narration: Option<AppMessage>,
    /// The step that is playing.
    pub play: Option<StepPlay>,
    /// Whether an event may have changed the line of that step, which then needs a new view.
    pub(crate) is_line_outdated: bool,
    /// The progress that the story page has not got yet.
    pub(crate) unsent_progress: Option<AppMessage>,
}
