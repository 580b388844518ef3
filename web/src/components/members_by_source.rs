//! The table that compares what four sources say about a Region's members: the leader, PD's Region
//! cache, each store's disk, and PD's list of stores. There is one table per cluster.

use sim::RegionId;
use view::Lang;
use view::inspect::members_by_source::MemberBySource;
use yew::{Component, Context, Html, Properties, classes, html};

use super::cluster::cluster_letter;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) region: Option<RegionId>,
    /// The rows of each cluster's table, one per store.
    pub(crate) worlds: Vec<Vec<MemberBySource>>,
}

pub(crate) struct MembersTable;

impl Component for MembersTable {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> MembersTable {
        MembersTable
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { lang, region, worlds: members_by_cluster } = ctx.props();
        let region = region.map(|region| format!(" · Region {region}")).unwrap_or_default();
        html! {
            <section class="panel beliefs" data-testid="beliefs">
                <h3>{ lang.text("beliefs") }{ region }</h3>
                { for members_by_cluster.iter().enumerate().map(|(cluster, members)| html! {
                    <table key={cluster}>
                        <caption class="unseen">{ cluster_letter(cluster) }</caption>
                        <thead><tr>
                            <th scope="col">
                                <span class="letter">{ cluster_letter(cluster) }</span>
                            </th>
                            { for SOURCE_KEYS.into_iter().map(|source| html! {
                                <th scope="col">{ lang.text(source) }</th>
                            }) }
                        </tr></thead>
                        <tbody>{ for members.iter().map(store_row) }</tbody>
                    </table>
                }) }
            </section>
        }
    }
}

/// The text keys of the column headings.
const SOURCE_KEYS: [&str; 4] = ["belief-leader", "belief-pd", "belief-disk", "belief-store-list"];

/// The row of one store according to each source. It is highlighted if the sources disagree.
fn store_row(member: &MemberBySource) -> Html {
    html! {
        <tr class={classes!(member.sources_disagree.then_some("bad"))}>
            <th scope="row">{ member.store.0 }</th>
            { for [&*member.leader, &member.pd, member.disk, member.store_status]
                .into_iter()
                .map(|word| html! { <td>{ word.to_owned() }</td> }) }
        </tr>
    }
}
