//! A talk's public address and its QR code: on the first slide for the audience to follow along,
//! and as the last slide to take home. The code is drawn when the page is built, so no page
//! downloads an encoder.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use qrcode::QrCode;
use qrcode::render::svg;
use scenario::Scenario;
use text::Lang;
use yew::{Html, html};

use crate::layout::context::PageContext;

/// The side of the first slide. Nothing if the address is unknown, or the talk has begun earlier.
pub(super) fn opening_address(story: &Scenario, place: PageContext<'_>) -> Html {
    if let Some(address) = place.story_address(story)
        && !place.neighbors.has_previous
    {
        return html! { <div class="opening-address">{ code_and_link(address, place.lang) }</div> };
    }
    Html::default()
}

/// The last slide. Nothing if the address is unknown, or the talk goes on with another story.
pub(super) fn address_slide(story: &Scenario, place: PageContext<'_>) -> Html {
    if let Some(address) = place.story_address(story)
        && !place.neighbors.has_next
    {
        return html! {
            <div class="closing-address">
                <h2>{ place.lang.text("closing-address") }</h2>
                { code_and_link(address, place.lang) }
            </div>
        };
    }
    Html::default()
}

fn code_and_link(address: String, lang: Lang) -> Html {
    html! {
        <>
            if let Some(src) = qr_code(&address) {
                <img {src} alt={lang.text("closing-qr-code")} />
            }
            <a href={address.clone()} target="_blank">{ address }</a>
        </>
    }
}

/// The QR code of `address` as a `data:` URL. As an image, it stays black on white in a dark theme,
/// which some scanners need. `None` if the address is too long for a code.
fn qr_code(address: &str) -> Option<String> {
    let picture = QrCode::new(address).ok()?.render::<svg::Color<'_>>().build();
    Some(format!("data:image/svg+xml;base64,{}", STANDARD.encode(picture)))
}
