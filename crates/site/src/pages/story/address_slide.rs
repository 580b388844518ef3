//! The last slide of a talk: the story's public address and its QR code, for the audience to take
//! home. The code is drawn when the page is built, so no page downloads an encoder.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use qrcode::QrCode;
use qrcode::render::svg;
use scenario::Scenario;
use yew::{Html, html};

use crate::layout::context::PageContext;

/// The slide, or nothing if the address of the story is unknown.
pub(super) fn address_slide(story: &Scenario, place: PageContext<'_>) -> Html {
    let Some(address) = place.story_address(story) else { return Html::default() };
    let lang = place.lang;
    html! {
        <div class="closing-address">
            <h2>{ lang.text("closing-address") }</h2>
            if let Some(src) = qr_code(&address) {
                <img {src} alt={lang.text("closing-qr-code")} />
            }
            <a href={address.clone()} target="_blank">{ address }</a>
        </div>
    }
}

/// The QR code of `address` as a `data:` URL. As an image, it stays black on white in a dark theme,
/// which some scanners need. `None` if the address is too long for a code.
fn qr_code(address: &str) -> Option<String> {
    let picture = QrCode::new(address).ok()?.render::<svg::Color<'_>>().build();
    Some(format!("data:image/svg+xml;base64,{}", STANDARD.encode(picture)))
}
