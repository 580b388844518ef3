//! Draws a [`Picture`] as SVG: live in the browser, in static pages, and as a file.
//!
//! The drawing has no event handlers. Parts that can be clicked name their
//! [`Target`](view::picture::Target) in `data-target`, and the page around them listens.

mod caches;
mod file;
mod legend;
mod marks;
mod messages;
mod network;
mod opened;
mod pd;
mod pen;
mod rows;
mod stores;
mod words;

use std::rc::Rc;

use view::Lang;
use view::picture::{Dot, Picture};
use yew::{Component, Context, Html, Properties, html};

pub use file::{Panel, export, svg_file};
pub use legend::{legend, mark_words};
pub use marks::icon;
use pen::Pen;

/// The colours and fonts of all pages.
pub const TOKENS_CSS: &str = include_str!("../../assets/tokens.css");

/// The style of the picture and its legend.
pub const PICTURE_CSS: &str = include_str!("../../assets/picture.css");

/// What [`ClusterPicture`] draws.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// The cluster.
    pub picture: Rc<Picture>,
    /// The language of its labels.
    pub lang: Lang,
    /// The moving messages. Without them, arrows show the last ones.
    #[prop_or_default]
    pub dots: Option<Rc<[Dot]>>,
    /// Whether its parts are controls. Otherwise it is one image.
    #[prop_or_default]
    pub interactive: bool,
}

/// The picture of a cluster.
pub struct ClusterPicture;

impl Component for ClusterPicture {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        ClusterPicture
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let pen = props.pen();
        let still = Props { dots: None, ..props.clone() };
        html! {
            <svg class="picture" viewBox={format!("0 0 {} {}", pen.layout.width, pen.layout.height)}
                font-size={pen.em.to_string()} aria-label={words::summary(&pen)}
                role={if props.interactive { "group" } else { "img" }}>
                <Still ..still />
                { messages::draw(&pen, props.dots.as_deref()) }
            </svg>
        }
    }
}

/// Everything but the messages: a component of its own, so that most frames skip it.
struct Still;

impl Component for Still {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Still
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        still(&ctx.props().pen())
    }
}

impl Props {
    fn pen(&self) -> Pen<'_> {
        Pen::new(&self.picture, self.lang, self.interactive)
    }
}

fn still(pen: &Pen<'_>) -> Html {
    let layers = [pd::draw, stores::draw, network::draw, opened::draw, rows::draw, caches::draw];
    pen::group("", layers.map(|draw| draw(pen)))
}
