//! Lets Yew skip a part of the page while its properties are unchanged.
//!
//! A `#[component]` does the same, but each one adds a copy of Yew's generic code to the download.
//! So all parts without a state of their own share the one component here.

use std::any::Any;
use std::rc::Rc;

use yew::{Component, Context, Html, Properties, html};

/// Draws `props` with `draw`, unless they equal those that were last drawn at this place. Each type
/// of properties has to have one `draw` only.
pub(crate) fn memo<P: PartialEq + 'static>(draw: fn(&P) -> Html, props: P) -> Html {
    shared_component(Rc::new(BoundPart { draw, props }))
}

fn shared_component(part: Rc<dyn Part>) -> Html {
    html! { <Memo {part} /> }
}

/// A [`BoundPart`] of any type.
trait Part: Any {
    fn draw(&self) -> Html;
    fn has_props_of(&self, other: &dyn Any) -> bool;
}

struct BoundPart<P> {
    draw: fn(&P) -> Html,
    props: P,
}

impl<P: PartialEq + 'static> Part for BoundPart<P> {
    fn draw(&self) -> Html {
        (self.draw)(&self.props)
    }

    fn has_props_of(&self, other: &dyn Any) -> bool {
        other.downcast_ref::<BoundPart<P>>().is_some_and(|other| other.props == self.props)
    }
}

#[derive(Properties)]
struct MemoProps {
    part: Rc<dyn Part>,
}

impl PartialEq for MemoProps {
    fn eq(&self, other: &MemoProps) -> bool {
        self.part.has_props_of(&*other.part)
    }
}

struct Memo;

impl Component for Memo {
    type Message = ();
    type Properties = MemoProps;

    fn create(_ctx: &Context<Self>) -> Memo {
        Memo
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        ctx.props().part.draw()
    }
}
