//! The scene with its clicks and keys. It is drawn without the page around it.

use std::cell::RefCell;
use std::rc::Rc;

use figure::drawing::SceneView;
use yew::{
    Callback, Component, Context, Html, KeyboardEvent, MouseEvent, NodeRef, PointerEvent,
    Properties, html,
};

use super::messages::messages;
use super::{is_for_browser, when};
use crate::effects::animation::{self, Playing};
use crate::effects::screen;
use crate::model::keys::direction;
use crate::model::pictures::Shown;
use crate::model::viewing::ViewMsg;
use crate::model::{Msg, ScreenMsg};

/// Carries each frame straight to the scene's component, so that the page is not rendered for it.
#[derive(Default)]
pub(crate) struct SceneFeed {
    shown: RefCell<Shown>,
    redraw: RefCell<Option<Callback<()>>>,
}

impl SceneFeed {
    pub(crate) fn publish(&self, shown: Shown) {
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
    shown: Shown,
    /// The animations of its tracks, once the browser has been handed them.
    glide: Vec<Playing>,
}

impl Component for LivePicture {
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> LivePicture {
        ctx.props().feed.redraw.replace(Some(ctx.link().callback(|()| ())));
        LivePicture { shown: ctx.props().feed.shown.borrow().clone(), ..LivePicture::default() }
    }

    fn update(&mut self, ctx: &Context<Self>, (): ()) -> bool {
        let shown = ctx.props().feed.shown.borrow().clone();
        if !Rc::ptr_eq(&shown.drawing, &self.shown.drawing) {
            self.glide.clear();
        }
        self.shown = shown;
        true
    }

    fn rendered(&mut self, _ctx: &Context<Self>, _first: bool) {
        if self.glide.is_empty()
            && let (Some(root), Some(tracks)) = (self.root.cast(), &self.shown.tracks)
        {
            self.glide = animation::glide(&root, tracks);
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (send, Shown { drawing, messages: flying, .. }) = (&ctx.props().send, &self.shown);
        let pointing = |is_inside| {
            when(send, move |event: PointerEvent| {
                (event.pointer_type() == "mouse").then(|| ViewMsg::Pointing(is_inside).into())
            })
        };
        html! {
            <div class="live-picture" ref={self.root.clone()}
                onclick={when(send, |event| click(&event))}
                onkeydown={when(send, |event| key(&event))}
                onpointerenter={pointing(true)} onpointerleave={pointing(false)}>
                if !drawing.items.is_empty() {
                    <SceneView drawing={drawing.clone()} interactive=true />
                    { messages(drawing, flying) }
                }
            </div>
        }
    }
}

fn click(event: &MouseEvent) -> Option<Msg> {
    let (target, anchor) = screen::part_of(event)?;
    // A screen reader's click has no position.
    let at = if event.detail() == 0 { anchor } else { (event.client_x(), event.client_y()) };
    Some(ScreenMsg::Touch(target, screen::cluster_of(event)?, Some(at)).into())
}

fn key(event: &KeyboardEvent) -> Option<Msg> {
    let (target, at) = screen::part_of(event).filter(|_| !is_for_browser(event))?;
    let key = event.key();
    if matches!(key.as_str(), "Enter" | " ") {
        event.prevent_default();
        let world = screen::cluster_of(event)?;
        return (!event.repeat()).then(|| ScreenMsg::Touch(target, world, Some(at)).into());
    }
    screen::walk(at, direction(&key)?);
    event.prevent_default();
    None
}
