//! The picture of the decision that a story's fix changes, in a size for each width of the page.

use std::rc::Rc;

use figure::FixPicture;
use figure::drawing::SceneView;
use page_model::choices::linked_view::messages_around;
use yew::{Html, html};

use crate::layout::context::PageContext;

/// The width and the smallest font: of two panels side by side, and of two lists above each other.
const WIDE: (u32, u32) = (1180, 15);
const NARROW: (u32, u32) = (340, 13);

pub(super) fn figure(picture: &FixPicture, place: PageContext<'_>) -> Html {
    let scene = |(width, font): (u32, u32)| {
        let drawing = Rc::new(picture.drawing(width, font, place.lang));
        html! { <SceneView {drawing} /> }
    };
    let screen = messages_around(picture.excerpt.region, picture.excerpt.since);
    let address = format!("#{}", screen.to_link_without_outcome(&picture.run));
    html! {
        <figure class="fix-messages">
            <div class="fix-lanes">{ scene(WIDE) }</div>
            <div class="fix-lists">{ scene(NARROW) }</div>
            <figcaption>
                <a href={place.lab_link(&address)} data-testid="read-messages">
                    { place.lang.text("sequence-read-all") }
                </a>
            </figcaption>
        </figure>
    }
}
