//! The cluster's messages, drawn over the scene. They have their own SVG element, so that adding or
//! removing a message does not repaint the scene.

use std::rc::Rc;

use figure::drawing::{Drawing, Message, element, px};
use yew::{Component, Context, Html, NodeRef, Properties, html};

use crate::effects::animation::{self, Playing};

/// The SVG layer with all messages. One that is moving is animated; any other is drawn in place.
pub(super) fn messages(drawing: &Drawing, messages: &[Rc<Message>]) -> Html {
    let draw = |message: &Rc<Message>| {
        // The same ID can occur in each of up to four clusters.
        let key = message.id << 2 | message.side as u64;
        match message.leg {
            Some(_) => html! { <Flight {key} message={message.clone()} /> },
            None => message.placed().iter().map(element).collect(),
        }
    };
    html! {
        <svg class="p-messages" viewBox={drawing.view_box()} font-size={px(drawing.em)}
            aria-hidden="true">{ for messages.iter().map(draw) }</svg>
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

/// A message that the browser animates. Its animation restarts only if its path or label changes.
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
