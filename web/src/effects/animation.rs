//! Hands flights and simple movements to the browser, which plays them without the page.

use figure::drawing::{MOVEMENT_MS, Pose, Track, px};
use js_sys::{Array, Object, Reflect};
use view::picture::Leg;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Element;

#[wasm_bindgen]
extern "C" {
    // web-sys has these only among its unstable APIs.
    type Animatable;
    type Animation;

    #[wasm_bindgen(method)]
    fn animate(this: &Animatable, keyframes: &Object, timing: &Object) -> Animation;

    #[wasm_bindgen(method)]
    fn cancel(this: &Animation);
}

/// An animation, which ends when this is dropped.
pub(crate) struct Playing(Animation);

impl Drop for Playing {
    fn drop(&mut self) {
        self.0.cancel();
    }
}

/// Shows the invisible element of a message on its way. It stays at the end of the leg, unless it
/// has arrived there.
pub(crate) fn fly(element: &Element, poses: &[Pose], leg: Leg) -> Playing {
    let timing = object(&[
        ("delay", leg.waits_ms.into()),
        ("duration", leg.lasts_ms.into()),
        ("fill", if leg.to < 1.0 { "forwards" } else { "none" }.into()),
    ]);
    play(element, &keyframes(poses), &timing)
}

/// Plays a movement on the shapes of the picture within `parent`, which show its first frame.
pub(crate) fn glide(parent: &Element, tracks: &[Track]) -> Vec<Playing> {
    let first = parent.query_selector(".p-shapes > *").ok().flatten();
    let shapes = Vec::from_iter(std::iter::successors(first, Element::next_element_sibling));
    let timing = object(&[("duration", MOVEMENT_MS.into()), ("fill", "forwards".into())]);
    let one =
        |track: &Track| Some(play(shapes.get(track.item)?, &keyframes(&track.poses), &timing));
    tracks.iter().filter_map(one).collect()
}

fn play(element: &Element, keyframes: &Object, timing: &Object) -> Playing {
    Playing(element.unchecked_ref::<Animatable>().animate(keyframes, timing))
}

/// Only transform and opacity change, so nothing is laid out or painted on the way.
fn keyframes(poses: &[Pose]) -> Object {
    let transform = |Pose { offset: (x, y), .. }: &Pose| {
        JsValue::from(["translate(", &px(*x), "px,", &px(*y), "px)"].concat())
    };
    let opacities = Array::from_iter(poses.iter().map(|pose| JsValue::from(pose.opacity)));
    let mut fields = vec![("opacity", opacities.into())];
    if poses.iter().any(|pose| pose.offset != (0.0, 0.0)) {
        fields.push(("transform", Array::from_iter(poses.iter().map(transform)).into()));
    }
    object(&fields)
}

fn object(fields: &[(&str, JsValue)]) -> Object {
    let object = Object::new();
    for (name, value) in fields {
        let _ = Reflect::set(&object, &(*name).into(), value);
    }
    object
}
