//! Keeps the picture's commonest strings in JavaScript. Any other string is decoded from the
//! module's memory whenever it is passed, which takes about as long as the browser call itself.
//! Yew does the same for the names of attributes.

use figure::drawing::opacity_text;
use wasm_bindgen::intern;

const SVG_NAMESPACE: &str = "http://www.w3.org/2000/svg";
const SVG_TAGS: [&str; 5] = ["g", "path", "rect", "text", "title"];

pub(crate) fn intern_common_strings() {
    intern(SVG_NAMESPACE);
    for tag in SVG_TAGS {
        intern(tag);
    }
    // Each frame of a movement sets the opacity of all that fades.
    for percent in 0..100 {
        intern(&opacity_text(percent));
    }
}
