//! The picture of the decision that a story's fix changes, in a size for each width of the page.

use std::rc::Rc;

use figure::FixPicture;
use figure::drawing::SceneView;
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
    html! {
        <figure class="fix-messages">
            <div class="fix-lanes">{ scene(WIDE) }</div>
            <div class="fix-lists">{ scene(NARROW) }</div>
        </figure>
    }
}
