//! Plays moving messages and simple movements of shapes with the Web Animations API, so that the
//! page need not render their frames. A `Pose` is one keyframe: an offset and an opacity.

use figure::drawing::{MOVEMENT_MS, Pose, Track, px};
use js_sys::{Array, Object, Reflect};
use view::picture::DotMotion;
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

/// A browser animation, which is cancelled when this is dropped.
pub(crate) struct RunningAnimation(Animation);

impl Drop for RunningAnimation {
    fn drop(&mut self) {
        self.0.cancel();
    }
}

/// Moves a message's element, which is otherwise invisible, through `poses`. If `motion` ends
/// before the destination, the message stays there. If it arrives, it disappears.
pub(crate) fn animate_message(
    element: &Element,
    poses: &[Pose],
    motion: DotMotion,
) -> RunningAnimation {
    // `to` is the fraction of the way at which this motion ends.
    let stops_midway = motion.to < 1.0;
    let timing = js_object(&[
        ("delay", motion.delay_ms.into()),
        ("duration", motion.duration_ms.into()),
        ("fill", if stops_midway { "forwards" } else { "none" }.into()),
    ]);
    start_animation(element, &keyframes(poses), &timing)
}

/// Animates the shapes of the picture inside `parent`, which must show the movement's first frame.
/// Each track has the keyframes of the shape at one index.
pub(crate) fn animate_shapes(parent: &Element, tracks: &[Track]) -> Vec<RunningAnimation> {
    let first = parent.query_selector(".p-shapes > *").ok().flatten();
    let shapes: Vec<_> = std::iter::successors(first, Element::next_element_sibling).collect();
    let timing = js_object(&[("duration", MOVEMENT_MS.into()), ("fill", "forwards".into())]);
    let animate = |track: &Track| {
        Some(start_animation(shapes.get(track.item)?, &keyframes(&track.poses), &timing))
    };
    tracks.iter().filter_map(animate).collect()
}

fn start_animation(element: &Element, keyframes: &Object, timing: &Object) -> RunningAnimation {
    RunningAnimation(element.unchecked_ref::<Animatable>().animate(keyframes, timing))
}

/// The keyframes for `poses`. Only transform and opacity change, which needs no layout or paint.
fn keyframes(poses: &[Pose]) -> Object {
    let transform = |Pose { offset: (x, y), .. }: &Pose| {
        JsValue::from(["translate(", &px(*x), "px,", &px(*y), "px)"].concat())
    };
    // The browser parses every value, and two are enough for an opacity that stays the same.
    let has_fading = poses.windows(2).any(|pair| pair[0].opacity != pair[1].opacity);
    let opacity_poses = poses.iter().take(if has_fading { poses.len() } else { 2 });
    let opacities: Array = opacity_poses.map(|pose| JsValue::from(pose.opacity)).collect();
    let mut fields = vec![("opacity", opacities.into())];
    let has_movement = poses.iter().any(|pose| pose.offset != (0.0, 0.0));
    if has_movement {
        let transforms: Array = poses.iter().map(transform).collect();
        fields.push(("transform", transforms.into()));
    }
    js_object(&fields)
}

fn js_object(fields: &[(&str, JsValue)]) -> Object {
    let object = Object::new();
    for (name, value) in fields {
        let _ = Reflect::set(&object, &(*name).into(), value);
    }
    object
}
