//! A panel that is read rather than watched, and so may be drawn later than the scene.

use gloo::render::AnimationFrame;
use yew::{Component, Context, Html, Properties};

use crate::effects::{self, rest::Busy};

#[derive(Properties)]
pub(crate) struct Props {
    /// `None` leaves the panel as it is, so that its parent need not work it out.
    pub(crate) content: Option<Html>,
    /// How many frames it waits before it is drawn for the first time: when the page opens, a phone
    /// has no time to draw all at once and to answer as well.
    #[prop_or_default]
    pub(crate) after: u32,
}

impl PartialEq for Props {
    /// Yew takes two components of a kind for equal, whatever they are to show.
    fn eq(&self, _other: &Props) -> bool {
        false
    }
}

pub(crate) struct Deferred {
    content: Html,
    /// How many frames it still waits for its first one.
    waits: u32,
    frame: Option<(AnimationFrame, Busy)>,
}

impl Deferred {
    /// Asks for the next frame while it has to wait. Returns whether the wait is over.
    fn wait(&mut self, ctx: &Context<Self>) -> bool {
        self.frame = None;
        if 0 < self.waits {
            let link = ctx.link().clone();
            self.frame = Some((effects::next_frame(move |_| link.send_message(())), Busy::begin()));
        }
        self.waits == 0
    }
}

impl Component for Deferred {
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Deferred {
        let Props { content, after } = ctx.props();
        let content = content.clone().unwrap_or_default();
        let mut deferred = Deferred { content, waits: *after, frame: None };
        deferred.wait(ctx);
        deferred
    }

    fn changed(&mut self, ctx: &Context<Self>, _old: &Props) -> bool {
        let Some(content) = &ctx.props().content else { return false };
        self.content = content.clone();
        self.waits == 0
    }

    fn update(&mut self, ctx: &Context<Self>, (): ()) -> bool {
        self.waits -= 1;
        self.wait(ctx)
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        if 0 < self.waits { Html::default() } else { self.content.clone() }
    }
}
