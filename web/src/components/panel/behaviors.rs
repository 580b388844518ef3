//! A cluster's release behaviors as switches. Each value is labelled with its source.

use sim::ReleaseBehaviors;
use view::Lang;
use view::words::behavior::{self, ReleaseBehavior};
use yew::{Callback, Component, Context, Event, Html, Properties, classes, html};

use crate::components::send_on_event;
use crate::effects;
use page_model::messages::Msg;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) cluster: usize,
    pub(crate) lang: Lang,
    pub(crate) behaviors: ReleaseBehaviors,
    pub(crate) send: Callback<Msg>,
}

/// A collapsible panel. Its switches are rendered only while it is open.
pub(crate) struct BehaviorPanel {
    is_open: bool,
}

impl Component for BehaviorPanel {
    /// Whether the panel is now open.
    type Message = bool;
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> BehaviorPanel {
        BehaviorPanel { is_open: false }
    }

    fn update(&mut self, _ctx: &Context<Self>, is_open: bool) -> bool {
        self.is_open = is_open;
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { cluster, lang, behaviors, send } = ctx.props();
        let ontoggle = ctx.link().callback(|event: Event| effects::is_details_open(&event));
        html! {
            <details class="knobs" data-testid={format!("knobs-{cluster}")} {ontoggle}>
                <summary>{ lang.text("behaviors") }</summary>
                <div class="knob-sheet">
                    if self.is_open {
                        { behavior_switches(*cluster, *lang, behaviors, send) }
                    }
                </div>
            </details>
        }
    }
}

fn behavior_switches(
    cluster: usize,
    lang: Lang,
    behaviors: &ReleaseBehaviors,
    send: &Callback<Msg>,
) -> Html {
    ReleaseBehavior::ALL
        .iter()
        .map(|behavior| behavior_switch(cluster, *behavior, lang, behaviors, send))
        .collect()
}

/// A behavior's question, and a button for each possible value. `behaviors` has the current one.
fn behavior_switch(
    cluster: usize,
    behavior: ReleaseBehavior,
    lang: Lang,
    behaviors: &ReleaseBehaviors,
    send: &Callback<Msg>,
) -> Html {
    let chosen = behavior.get(behaviors);
    let question = behavior::question(behavior, lang);
    let values = behavior::values(behavior, lang).into_iter().enumerate();
    html! {
        <div class="knob" key={behavior.field()} role="group" aria-label={question}>
            <span class="question">{ question }</span>
            <span class="segments">
                { for values.map(|(index, value)| html! {
                    <button type="button" class={classes!((index == chosen).then_some("on"))}
                        aria-pressed={(index == chosen).to_string()}
                        data-testid={format!("knob-{cluster}-{}-{index}", behavior.field())}
                        onclick={send_on_event(send, Msg::SetBehavior(cluster, behavior, index))}>
                        { value.label }<small>{ value.source }</small>
                    </button>
                }) }
            </span>
        </div>
    }
}
