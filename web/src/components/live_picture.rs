//! A cluster's picture with its clicks, keys and moving messages.

use std::cell::RefCell;
use std::rc::Rc;

use figure::drawing::ClusterPicture;
use view::Lang;
use view::picture::Picture;
use yew::{Callback, Component, Context, Html, KeyboardEvent, MouseEvent, Properties, html};

use super::{is_for_browser, when};
use crate::effects::screen;
use crate::model::keys::direction;
use crate::model::pictures::Dots;
use crate::model::{Msg, ScreenMsg};

/// Carries each frame's dots straight to the pictures, so that the page is not rendered for them.
#[derive(Default)]
pub(crate) struct DotFeed {
    dots: RefCell<Vec<Dots>>,
    pictures: RefCell<Vec<Callback<()>>>,
}

impl DotFeed {
    /// Shows these dots, by cluster.
    pub(crate) fn publish(&self, dots: Vec<Dots>) {
        if *self.dots.borrow() != dots {
            self.dots.replace(dots);
            self.pictures.borrow().iter().for_each(|picture| picture.emit(()));
        }
    }
}

impl PartialEq for DotFeed {
    fn eq(&self, other: &DotFeed) -> bool {
        std::ptr::eq(self, other)
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) world: usize,
    pub(crate) lang: Lang,
    pub(crate) picture: Rc<Picture>,
    pub(crate) feed: Rc<DotFeed>,
    pub(crate) send: Callback<Msg>,
}

pub(crate) struct LivePicture {
    redraw: Callback<()>,
}

impl Component for LivePicture {
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> LivePicture {
        let redraw = ctx.link().callback(|()| ());
        ctx.props().feed.pictures.borrow_mut().push(redraw.clone());
        LivePicture { redraw }
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        ctx.props().feed.pictures.borrow_mut().retain(|other| *other != self.redraw);
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { lang, picture, feed, send, .. } = ctx.props();
        let world = ctx.props().world;
        let dots = feed.dots.borrow().get(world).cloned().flatten();
        html! {
            <div class="live-picture" onclick={when(send, move |event| click(&event, world))}
                onkeydown={when(send, move |event| key(&event, world))}>
                <ClusterPicture picture={picture.clone()} lang={*lang} {dots} interactive=true />
            </div>
        }
    }
}

fn click(event: &MouseEvent, world: usize) -> Option<Msg> {
    let (target, anchor) = screen::part_of(event)?;
    // A screen reader's click has no position.
    let at = if event.detail() == 0 { anchor } else { (event.client_x(), event.client_y()) };
    Some(ScreenMsg::Touch(target, world, Some(at)).into())
}

fn key(event: &KeyboardEvent, world: usize) -> Option<Msg> {
    let (target, at) = screen::part_of(event).filter(|_| !is_for_browser(event))?;
    let key = event.key();
    if matches!(key.as_str(), "Enter" | " ") {
        event.prevent_default();
        return (!event.repeat()).then(|| ScreenMsg::Touch(target, world, Some(at)).into());
    }
    screen::walk(at, direction(&key)?);
    event.prevent_default();
    None
}
