//! The scene (the picture of the clusters) with its click and key handlers. It is rendered
//! independently of the page around it.

use std::cell::RefCell;
use std::rc::Rc;

use figure::drawing::SceneView;
use yew::{
    Callback, Component, Context, Html, KeyboardEvent, MouseEvent, NodeRef, Properties, html,
};

use super::messages::message_layer;
use crate::components::{has_browser_modifier, send_if_some};
use crate::effects::animation::{self, RunningAnimation};
use crate::effects::screen;
use page_model::choices::screen::ScreenMsg;
use page_model::messages::Msg;
use page_model::shown::picture::SceneFrame;

/// Passes each frame straight to the scene's component, so that the page need not be rendered.
#[derive(Default)]
pub(crate) struct SceneFeed {
    shown: RefCell<SceneFrame>,
    redraw: RefCell<Option<Callback<()>>>,
}

impl SceneFeed {
    /// Stores a frame's drawing, and has the scene rendered again if it differs from the last.
    pub(crate) fn publish(&self, shown: SceneFrame) {
        if *self.shown.borrow() != shown {
            self.shown.replace(shown);
            if let Some(redraw) = &*self.redraw.borrow() {
                redraw.emit(());
            }
        }
    }
}

impl PartialEq for SceneFeed {
    fn eq(&self, other: &SceneFeed) -> bool {
        std::ptr::eq(self, other)
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) feed: Rc<SceneFeed>,
    pub(crate) send: Callback<Msg>,
}

#[derive(Default)]
pub(crate) struct LivePicture {
    root: NodeRef,
    shown: SceneFrame,
    /// The browser's running animations of `shown.tracks`. Dropping them cancels them.
    animations: Vec<RunningAnimation>,
}

impl Component for LivePicture {
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> LivePicture {
        ctx.props().feed.redraw.replace(Some(ctx.link().callback(|()| ())));
        LivePicture { shown: ctx.props().feed.shown.borrow().clone(), ..LivePicture::default() }
    }

    /// Takes the feed's newest frame. A new drawing cancels the animations of the old one.
    fn update(&mut self, ctx: &Context<Self>, (): ()) -> bool {
        let shown = ctx.props().feed.shown.borrow().clone();
        if !Rc::ptr_eq(&shown.drawing, &self.shown.drawing) {
            self.animations.clear();
        }
        self.shown = shown;
        true
    }

    /// Starts the drawing's animations, once its elements exist.
    fn rendered(&mut self, _ctx: &Context<Self>, _first: bool) {
        if self.animations.is_empty()
            && let (Some(root), Some(tracks)) = (self.root.cast(), &self.shown.tracks)
        {
            self.animations = animation::animate_shapes(&root, tracks);
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let send = &ctx.props().send;
        let SceneFrame { drawing, messages, .. } = &self.shown;
        html! {
            <div class="live-picture" ref={self.root.clone()}
                onclick={send_if_some(send, |event| handle_click(&event))}
                onkeydown={send_if_some(send, |event| handle_key(&event))}>
                if !drawing.items.is_empty() {
                    <SceneView drawing={drawing.clone()} interactive=true />
                    { message_layer(drawing, messages) }
                }
            </div>
        }
    }
}

/// The message for a click on a part of the scene, or `None` for a click beside the parts.
fn handle_click(event: &MouseEvent) -> Option<Msg> {
    let (target, part_center) = screen::part_at_event(event)?;
    // A screen reader's click has a click count (`detail`) of 0, and no position.
    let position =
        if event.detail() == 0 { part_center } else { (event.client_x(), event.client_y()) };
    Some(ScreenMsg::ClickPicture(target, screen::cluster_at_event(event)?, Some(position)).into())
}

/// The message for Enter or Space, which click the focused part of the scene. `picture-keys.js`
/// handles the arrow keys.
fn handle_key(event: &KeyboardEvent) -> Option<Msg> {
    if has_browser_modifier(event) || !matches!(event.key().as_str(), "Enter" | " ") {
        return None;
    }
    let (target, part_center) = screen::part_at_event(event)?;
    event.prevent_default();
    // A key that is held down clicks only once.
    if event.repeat() {
        return None;
    }
    let cluster = screen::cluster_at_event(event)?;
    Some(ScreenMsg::ClickPicture(target, cluster, Some(part_center)).into())
}
