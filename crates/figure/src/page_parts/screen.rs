//! The layout of the live screen. The static first screen fills the same slots, so nothing moves
//! when the simulation takes over.

use yew::{Html, html};

/// The parts of the screen, from top to bottom. An empty part still takes up its space.
#[derive(Default)]
pub struct Screen {
    pub headline: Html,
    pub sentence: Html,
    /// The controls for the zoom level and the layers.
    pub view: Html,
    /// Notices, which push the scene down instead of covering it.
    pub notices: Html,
    pub scene: Html,
    /// Wide output, which takes its height from the scene.
    pub drawer: Html,
    /// The progress of the tour.
    pub tour: Html,
    pub actions: Html,
    pub links: Html,
    pub time: Html,
    /// The link that returns to a story which its reader has left.
    pub story_return: Html,
    pub releases: Html,
}

/// Renders the `main` element, which belongs after the header in an element of the class `app`.
pub fn screen(parts: Screen) -> Html {
    html! {
        <main class="screen" id="screen" tabindex="-1">
            <div class="screen-headline">{ parts.headline }</div>
            <div class="screen-sentence">{ parts.sentence }</div>
            <div class="screen-notices">{ parts.notices }</div>
            <div class="screen-view">{ parts.view }</div>
            <div class="screen-stage">
                <div class="picture-box" id="worlds" tabindex="-1" data-testid="picture">
                    { parts.scene }
                </div>
                { parts.drawer }
            </div>
            <div class="screen-tour">{ parts.tour }</div>
            <div class="screen-row">
                <div class="screen-actions">{ parts.actions }</div>
                <div class="screen-links">{ parts.links }</div>
            </div>
            <div class="screen-foot">
                <div class="screen-time">{ parts.time }</div>
                <div class="screen-return">{ parts.story_return }</div>
                <div class="screen-releases">{ parts.releases }</div>
            </div>
        </main>
    }
}
