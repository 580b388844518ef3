//! The table that compares what four sources say about a Region's members: the leader, PD's Region
//! cache, each store's disk, and PD's list of stores. There is one table per cluster.

use sim::RegionId;
use view::Lang;
use view::inspect::beliefs::Belief;
use yew::{Component, Context, Html, Properties, classes, html};

use super::world::name;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) region: Option<RegionId>,
    /// The rows of each cluster's table, one per store.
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
                { for worlds.iter().enumerate().map(|(cluster, members)| html! {
                    <table key={cluster}>
                        <caption class="unseen">{ name(cluster) }</caption>
                        <thead><tr>
                            <th scope="col"><span class="letter">{ name(cluster) }</span></th>
                            { for SOURCES.into_iter().map(|source| html! {
                                <th scope="col">{ lang.text(source) }</th>
                            }) }
                        </tr></thead>
                        <tbody>{ for members.iter().map(store) }</tbody>
                    </table>
                }) }
            </section>
        }
    }
}

/// The text keys of the column headings.
const SOURCES: [&str; 4] = ["belief-leader", "belief-pd", "belief-disk", "belief-store-list"];

/// What each source says about one store. The row is highlighted if the sources disagree.
fn store(member: &Belief) -> Html {
    html! {
        <tr class={classes!(member.discord.then_some("bad"))}>
            <th scope="row">{ member.store.0 }</th>
            { for [member.leader, &member.pd, member.disk, member.standing].into_iter().map(|word| {
                html! { <td>{ word.to_owned() }</td> }
            }) }
        </tr>
    }
}
