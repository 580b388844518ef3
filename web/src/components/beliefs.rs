//! Who believes what of one region: four parties, store by store, world by world.

use sim::RegionId;
use view::Lang;
use view::inspect::beliefs::Belief;
use yew::{Component, Context, Html, Properties, classes, html};

use super::world::name;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) region: Option<RegionId>,
    pub(crate) worlds: Vec<Vec<Belief>>,
}

pub(crate) struct Beliefs;

impl Component for Beliefs {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> Beliefs {
        Beliefs
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { lang, region, worlds } = ctx.props();
        let region = region.map(|region| format!(" · Region {region}")).unwrap_or_default();
        html! {
            <section class="panel beliefs" data-testid="beliefs">
                <h3>{ lang.text("beliefs") }{ region }</h3>
                { for worlds.iter().enumerate().map(|(world, beliefs)| html! {
                    <table key={world}>
                        <caption class="unseen">{ name(world) }</caption>
                        <thead><tr>
                            <th scope="col"><span class="letter">{ name(world) }</span></th>
                            { for SOURCES.into_iter().map(|source| html! {
                                <th scope="col">{ lang.text(source) }</th>
                            }) }
                        </tr></thead>
                        <tbody>{ for beliefs.iter().map(store) }</tbody>
                    </table>
                }) }
            </section>
        }
    }
}

/// Who is asked: the leader, PD's Region cache, the store's disk, and PD's list of stores.
const SOURCES: [&str; 4] = ["belief-leader", "belief-pd", "belief-disk", "belief-store-list"];

fn store(belief: &Belief) -> Html {
    html! {
        <tr class={classes!(belief.discord.then_some("bad"))}>
            <th scope="row">{ belief.store.0 }</th>
            { for [belief.leader, &belief.pd, belief.disk, belief.standing].into_iter().map(|word| {
                html! { <td>{ word.to_owned() }</td> }
            }) }
        </tr>
    }
}
