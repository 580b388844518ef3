//! The layout of the live screen. The static first screen fills the same slots, so nothing moves
//! when the simulation takes over.

use view::Lang;
use view::picture::Picture;
use yew::{Html, classes, html};

/// The rows of the screen, from top to bottom. An empty row keeps its height.
#[derive(Default)]
pub struct Screen {
    /// The headline.
    pub headline: Html,
    /// Notices, which push the clusters down instead of covering them.
    pub notices: Html,
    /// The switch between clusters that do not fit side by side.
    pub switch: Html,
    /// The clusters that are shown.
    pub clusters: Vec<ClusterPanel>,
    /// The legend of their pictures.
    pub legend: Html,
    /// The offered actions.
    pub actions: Html,
    /// Links beside the legend.
    pub links: Html,
    /// The time bar.
    pub time: Html,
}

/// One cluster on the screen.
#[derive(Default)]
pub struct ClusterPanel {
    /// Its position among the clusters of the run.
    pub index: usize,
    /// Its name for screen readers.
    pub label: String,
    /// An `h2` with its release, and the controls beside it.
    pub heading: Html,
    /// Its verdict.
    pub verdict: Html,
    /// Its picture.
    pub picture: Html,
    /// What just happened in it.
    pub sentence: Html,
}

/// The `main` element. It follows the header in an element of the class `app`.
pub fn screen(parts: Screen) -> Html {
    let count = parts.clusters.len();
    let class = classes!("screen", (count == 1).then_some("single"), (2 < count).then_some("many"));
    html! {
        <main {class} id="screen" tabindex="-1">
            <div class="screen-headline">{ parts.headline }</div>
            <div class="screen-notices">{ parts.notices }</div>
            <div class="screen-switch">{ parts.switch }</div>
            <div class="worlds" id="worlds">
                { for parts.clusters.into_iter().enumerate().map(cluster) }
            </div>
            <div class="screen-legend">{ parts.legend }</div>
            <div class="screen-links">{ parts.links }</div>
            <div class="screen-actions">{ parts.actions }</div>
            <div class="screen-time">{ parts.time }</div>
        </main>
    }
}

/// The app observes the size of the first picture's box. With the position as key, that box stays
/// the same element whichever clusters are shown.
fn cluster((position, panel): (usize, ClusterPanel)) -> Html {
    let index = panel.index;
    html! {
        <section class="world" id={format!("world-{index}")} tabindex="-1" aria-label={panel.label}
            key={position} data-testid={format!("world-{index}")}>
            <div class="world-head">
                <div class="world-title">{ panel.heading }</div>
                <div class="world-verdict" data-testid={format!("headline-{index}")}>
                    { panel.verdict }
                </div>
            </div>
            <div class="picture-box" data-testid={format!("picture-{index}")}>
                { panel.picture }
            </div>
            <div class="world-sentence">{ panel.sentence }</div>
        </section>
    }
}

/// The legend of the pictures, and a disclosure that explains the marks where only their names fit.
pub fn legend(pictures: &[&Picture], lang: Lang) -> Html {
    let marks = crate::drawing::legend(pictures, lang);
    html! {
        <>
            { marks.clone() }
            <details class="whole-legend" data-testid="whole-legend">
                <summary>{ lang.text("legend-all") }</summary>
                { marks }
            </details>
        </>
    }
}
