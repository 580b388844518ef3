//! A wrapper for panels of text, which may be rendered later and less often than the scene.

use gloo::render::AnimationFrame;
use yew::{Component, Context, Html, Properties};

use crate::effects::{self, rest::Busy};

#[derive(Properties)]
pub(crate) struct Props {
    /// `None` keeps the previous content, so that the parent need not compute it.
    pub(crate) content: Option<Html>,
    /// The number of frames to wait before the first rendering. When the page opens, a phone cannot
    /// render everything at once and stay responsive.
    #[prop_or_default]
    pub(crate) after: u32,
}

impl PartialEq for Props {
    /// Always false, because Yew treats two components of one type as equal whatever they show.
    fn eq(&self, _other: &Props) -> bool {
        false
    }
}

pub(crate) struct Deferred {
    content: Html,
    /// The number of frames left until the first rendering.
    waits: u32,
    frame: Option<(AnimationFrame, Busy)>,
}

impl Deferred {
    /// Requests the next animation frame if frames are left. Returns whether the wait is over.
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
