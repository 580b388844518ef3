//! Exchanges messages with the page around the app's frame. They travel as the plain objects that
//! `crates/site/assets/frame-messages.d.ts` describes.
//!
//! The fields are read and written directly. A JSON parser would be in every visitor's download for
//! these few messages alone.

use figure::story::staging::ShownPanels;
use gloo::events::EventListener;
use js_sys::{Array, Object, Reflect};
use page_model::choices::story_frame::{AppMessage, StoryMessage};
use view::picture::Size;
use wasm_bindgen::{JsCast, JsValue};

/// Posts a message to the embedding page. Any origin may read it: it holds only what the frame
/// shows.
pub(crate) fn post_to_parent(message: AppMessage) {
    if let Some(parent) = web_sys::window().and_then(|window| window.parent().ok()?) {
        let _ = parent.post_message(&to_object(message), "*");
    }
}

/// Reports each request that the embedding page posts. Messages from other windows are ignored.
pub(crate) fn on_parent_message(callback: yew::Callback<StoryMessage>) -> Option<EventListener> {
    let window = web_sys::window()?;
    let parent = JsValue::from(window.parent().ok()??);
    Some(EventListener::new(&window, "message", move |event| {
        if field(event, "source") == parent
            && let Some(message) = from_object(&field(event, "data"))
        {
            callback.emit(message);
        }
    }))
}

fn to_object(message: AppMessage) -> Object {
    let (tag, fields): (&str, Vec<(&str, JsValue)>) = match message {
        AppMessage::Loaded => ("loaded", Vec::new()),
        AppMessage::Ready => ("ready", Vec::new()),
        AppMessage::Back => ("back", Vec::new()),
        AppMessage::Progress { begun_count, phase_count, line } => (
            "progress",
            vec![
                ("begunCount", begun_count.into()),
                ("phaseCount", phase_count.into()),
                ("line", line.into()),
            ],
        ),
        AppMessage::Narration { headline, sentence } => {
            ("narration", vec![("headline", headline.into()), ("sentence", sentence.into())])
        }
    };

    let object = Object::new();
    for (name, value) in fields.into_iter().chain([("type", tag.into())]) {
        let _ = Reflect::set(&object, &name.into(), &value);
    }
    object
}

/// `None` for a message that is meant for one of the page's scripts, such as the theme.
fn from_object(object: &JsValue) -> Option<StoryMessage> {
    let text = |name: &str| field(object, name).as_string();
    let number = |name: &str| field(object, name).as_f64().map(|number| number as u32);
    Some(match text("type")?.as_str() {
        "size" => StoryMessage::Size {
            size: Size {
                width: number("width")?,
                height: number("height")?,
                font: number("font")?,
            },
            bar_height: number("barHeight")?,
            only_panel: number("onlyPanel").map(|index| index as usize),
        },
        "open" => StoryMessage::Open { query: text("query")?, fragment: text("fragment")? },
        "play" => StoryMessage::Play(ShownPanels::parse(&text("panels")?)?),
        "skip" => StoryMessage::Skip,
        "live" => {
            let parts: Array = field(object, "touched").dyn_into().ok()?;
            StoryMessage::Live {
                touched: parts.iter().filter_map(|part| part.as_string()).collect(),
            }
        }
        _ => return None,
    })
}

/// A field of an object; `undefined` if it has none, or is no object.
fn field(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}
