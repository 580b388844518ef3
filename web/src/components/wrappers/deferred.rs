//! A wrapper for panels of text, which may be rendered later and less often than the scene.

use gloo::render::AnimationFrame;
use yew::{Component, Context, Html, Properties};

use crate::effects::{self, busy::BusyGuard};
use page_model::Model;

/// Computes the content of a [`Deferred`] panel. Returns `None` while the panel is held (throttled,
/// or the timeline is dragged), which leaves it as it is.
pub(crate) fn unless_held(model: &Model, content: impl FnOnce() -> Html) -> Option<Html> {
    if model.shown.panel().is_held { None } else { Some(content()) }
}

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
    /// Always false, so that new content is never skipped. Comparing the `Html` would not work:
    /// Yew treats two components of one type as equal, whatever they show.
    fn eq(&self, _other: &Props) -> bool {
        false
    }
}

pub(crate) struct Deferred {
    content: Html,
    /// The number of frames left until the first rendering.
    frames_to_wait: u32,
    frame_request: Option<(AnimationFrame, BusyGuard)>,
}

impl Deferred {
    /// Requests the next animation frame if frames are left. Returns whether the wait is over.
    fn request_frame_if_waiting(&mut self, ctx: &Context<Self>) -> bool {
        self.frame_request = None;
        if self.frames_to_wait > 0 {
            let link = ctx.link().clone();
            self.frame_request =
                Some((effects::next_frame(move |_| link.send_message(())), BusyGuard::begin()));
        }
        self.frames_to_wait == 0
    }
}

impl Component for Deferred {
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Deferred {
        let Props { content, after } = ctx.props();
        let content = content.clone().unwrap_or_default();
        let mut deferred = Deferred { content, frames_to_wait: *after, frame_request: None };
        deferred.request_frame_if_waiting(ctx);
        deferred
    }

    fn changed(&mut self, ctx: &Context<Self>, _old: &Props) -> bool {
        let Some(content) = &ctx.props().content else { return false };
        self.content = content.clone();
        self.frames_to_wait == 0
    }

    fn update(&mut self, ctx: &Context<Self>, (): ()) -> bool {
        self.frames_to_wait -= 1;
        self.request_frame_if_waiting(ctx)
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        if self.frames_to_wait > 0 { Html::default() } else { self.content.clone() }
    }
}
