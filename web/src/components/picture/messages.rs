//! The cluster's messages, drawn over the scene. They have their own SVG element, so that adding or
//! removing a message does not repaint the scene. A message's *leg* is the stretch of its way that
//! it is travelling now; one that stands still has none.

use std::rc::Rc;

use figure::drawing::{Drawing, DrawnMessage, element, px};
use yew::{Component, Context, Html, NodeRef, Properties, html};

use crate::effects::animation::{self, RunningAnimation};

/// The SVG layer with all messages. One that is moving is animated; any other is drawn in place.
pub(super) fn message_layer(drawing: &Drawing, messages: &[Rc<DrawnMessage>]) -> Html {
    let draw = |message: &Rc<DrawnMessage>| {
        // Yew needs a unique key, but the same message ID can occur in each of up to four clusters.
        // So the key's two lowest bits hold the index of the cluster's panel.
        let key = message.id << 2 | message.panel_index as u64;
        match message.leg {
            Some(_) => html! { <MovingMessage {key} message={message.clone()} /> },
            None => message.placed_shapes().iter().map(element).collect(),
        }
    };
    let trails = messages.iter().filter_map(|message| message.trail.as_ref());
    html! {
        <svg class="p-messages" viewBox={drawing.view_box()} font-size={px(drawing.em)}
            aria-hidden="true">
            <>{ for trails.map(element) }</>
            <>{ for messages.iter().map(draw) }</>
        </svg>
    }
}

#[derive(Properties)]
struct Props {
    message: Rc<DrawnMessage>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        self.message.is_same_flight(&other.message)
    }
}

/// A message that the browser animates. Its animation restarts only if its path or label changes.
struct MovingMessage {
    group: NodeRef,
    animation: Option<RunningAnimation>,
}

impl Component for MovingMessage {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> MovingMessage {
        MovingMessage { group: NodeRef::default(), animation: None }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let shapes = ctx.props().message.shapes.iter().map(element);
        html! { <g ref={self.group.clone()} opacity="0">{ for shapes }</g> }
    }

    /// Starts the browser's animation of the message along its leg, in place of any earlier one.
    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        let message = &ctx.props().message;
        if let (Some(group), Some(leg)) = (self.group.cast(), message.leg) {
            self.animation =
                Some(animation::animate_message(&group, &message.poses_to(leg.to), leg));
        }
    }
}
