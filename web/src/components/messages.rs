//! The messages over the scene. They have an SVG element of their own, so that one that comes or
//! goes does not have the scene painted again.

use std::rc::Rc;

use figure::drawing::{Drawing, Message, element, px};
use yew::{Component, Context, Html, NodeRef, Properties, html};

use crate::effects::animation::{self, Playing};

pub(super) fn messages(drawing: &Drawing, messages: &[Rc<Message>]) -> Html {
    let one = |message: &Rc<Message>| {
        let key = message.id << 2 | message.side as u64;
        match message.leg {
            Some(_) => html! { <Flight {key} message={message.clone()} /> },
            None => message.placed().iter().map(element).collect(),
        }
    };
    html! {
        <svg class="p-messages" viewBox={drawing.view_box()} font-size={px(drawing.em)}
            aria-hidden="true">{ for messages.iter().map(one) }</svg>
    }
}

#[derive(Properties)]
struct Props {
    message: Rc<Message>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        self.message.is_like(&other.message)
    }
}

/// A message that the browser moves. It is handed over again only if its way or its label changes.
struct Flight {
    group: NodeRef,
    flying: Option<Playing>,
}

impl Component for Flight {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Flight {
        Flight { group: NodeRef::default(), flying: None }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let shapes = ctx.props().message.shapes.iter().map(element);
        html! { <g ref={self.group.clone()} opacity="0">{ for shapes }</g> }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        let message = &ctx.props().message;
        if let (Some(group), Some(leg)) = (self.group.cast(), message.leg) {
            self.flying = Some(animation::fly(&group, &message.poses_to(leg.to), leg));
        }
    }
}
