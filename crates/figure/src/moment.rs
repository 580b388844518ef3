//! One moment of a story as HTML or as an SVG file: its headline, and for each release the verdict,
//! the picture and the sentence about it.

use scenario::story::Health;
use sim::Release;
use text::{Lang, text};
use view::guide;
use view::picture::{Picture, Size};
use yew::{Html, classes, html};

use crate::drawing::{self, ClusterPicture, Panel};
use crate::story::{Half, Moment};
use crate::terms;
use crate::verdict::verdict;

/// The room that a static picture is laid out for. A page has every format, and its style sheet
/// shows one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// A desktop window or a projector.
    Wide,
    /// A frame of about 700×420 px; magnified, also two releases on a projector.
    Low,
    /// A phone, which shows one release at a time.
    Narrow,
}

impl Format {
    /// All formats.
    pub const ALL: [Format; 3] = [Format::Wide, Format::Low, Format::Narrow];

    /// The size of each picture of a moment.
    pub fn size(self, moment: &Moment) -> Size {
        let (width, height) = match (self, moment.halves.len()) {
            (Format::Wide, 1) => (1152, 480),
            (Format::Wide, _) => (560, 440),
            (Format::Low, 1) => (676, 285),
            (Format::Low, _) => (332, 250),
            (Format::Narrow, _) => (340, 440),
        };
        Size { width, height }
    }

    fn class(self) -> &'static str {
        match self {
            Format::Wide => "for-wide",
            Format::Low => "for-low",
            Format::Narrow => "for-narrow",
        }
    }
}

/// A moment under an element ID. The parts of an interactive picture are buttons and switches.
pub fn moment(moment: &Moment, id: &str, interactive: bool, lang: Lang) -> Html {
    let title = format!("{id}-title");
    let pictures = Format::ALL.map(|format| (format, moment.pictures(format.size(moment))));
    let all: Vec<&Picture> =
        pictures.iter().flat_map(|(_, pictures)| pictures).map(AsRef::as_ref).collect();
    let half = |(side, half): (usize, &Half)| {
        html! {
            <div class="half" data-side={side.to_string()}>
                <div class="half-head">
                    <h3>{ heading(half, lang) }</h3>
                    { verdict(&half.verdict, lang) }
                </div>
                { for pictures.iter().map(|(format, pictures)| html! {
                    <div class={classes!("half-picture", format.class())}>
                        <ClusterPicture picture={pictures[side].clone()} {lang} {interactive} />
                    </div>
                }) }
                <p class="say">{ terms::linked(half.sentence(lang)) }</p>
            </div>
        }
    };
    html! {
        <section class="moment" id={id.to_owned()} aria-labelledby={title.clone()}>
            <h2 id={title}>{ moment.title.get(lang) }</h2>
            if 1 < moment.halves.len() {
                { switch(moment, lang) }
            }
            <div class={classes!("halves", (1 < moment.halves.len()).then_some("halves-2"))}>
                { for moment.halves.iter().enumerate().map(half) }
            </div>
            { drawing::legend(&all, lang) }
        </section>
    }
}

/// A small picture of the first release.
pub fn thumbnail(moment: &Moment, lang: Lang) -> Html {
    let picture = moment.pictures(Size { width: 420, height: 300 }).swap_remove(0);
    html! { <ClusterPicture {picture} {lang} /> }
}

/// A moment as an SVG file.
pub fn svg_file(moment: &Moment, lang: Lang) -> String {
    let panel = |(half, picture): (&Half, _)| {
        let outcome = half.outcome().map(|(_, text)| format!(" · {}", text.get(lang)));
        let heading = releases(half, lang) + &outcome.unwrap_or_default();
        Panel { heading, picture, sentence: half.sentence(lang).to_owned() }
    };
    let pictures = moment.pictures(Format::Wide.size(moment));
    let panels: Vec<Panel> = moment.halves.iter().zip(pictures).map(panel).collect();
    drawing::svg_file(moment.title.get(lang), &panels, lang)
}

/// Where only one release fits, the headings of both switch between them.
fn switch(moment: &Moment, lang: Lang) -> Html {
    html! {
        <div class="sides">
            { for moment.halves.iter().enumerate().map(|(side, half)| html! {
                <button type="button" aria-pressed={(side == 0).to_string()}>
                    { heading(half, lang) }
                </button>
            }) }
        </div>
    }
}

fn heading(half: &Half, lang: Lang) -> Html {
    let outcome = half.outcome().map(|(health, text)| {
        // An outcome is about one part of the cluster. Green would claim that all of it is healthy.
        let class = match health {
            Health::Broken => Some("broken"),
            Health::Whole => (half.verdict.health == guide::Health::Healthy).then_some("whole"),
        };
        html! { <b {class}>{ text.get(lang) }</b> }
    });
    html! { <><span>{ releases(half, lang) }</span>{ " " }{ outcome }</> }
}

fn releases(half: &Half, lang: Lang) -> String {
    match half.releases.as_slice() {
        [first, second] => {
            let second = release(*second, lang);
            let second = second.strip_prefix("TiKV ").unwrap_or(&second);
            text!(lang, "figure-both", first = release(*first, lang), second)
        }
        one => one.iter().map(|one| release(*one, lang)).collect(),
    }
}

/// `TiKV 8.5.2`, or a description of a release that has no version number.
pub fn release(release: Release, lang: Lang) -> String {
    match (release, release.name().strip_prefix("before-")) {
        (Release::Proposed, _) => lang.text("figure-proposed").to_owned(),
        (Release::Master, _) => lang.text("figure-master").to_owned(),
        (_, Some(next)) => text!(lang, "figure-before", next),
        (_, None) => format!("TiKV {}", release.name()),
    }
}
