//! Names the clusters that a command or a text applies to.

use scenario::ClusterTarget;
use text::text;
use view::Lang;
use yew::{Html, html};

use page_model::Model;

/// The clusters that a command is for, such as `8.5.2 and 8.5.8`.
pub(crate) fn target_names(model: &Model) -> String {
    match model.state().target_clusters() {
        ClusterTarget::All => joined_names(&model.state().cluster_names(), model.choices.lang),
        ClusterTarget::One(cluster) => model.state().cluster_name(cluster),
    }
}

pub(crate) fn joined_names(names: &[String], lang: Lang) -> String {
    match names {
        [first, second] => text!(lang, "inspect-both", first, second),
        _ => lang.list(names),
    }
}

/// The names of `clusters`, to stand before a text that applies only to them. Empty if they are all
/// the clusters.
pub(crate) fn cluster_prefix(all_names: &[String], clusters: &[usize]) -> Html {
    if clusters.len() >= all_names.len() {
        return Html::default();
    }
    let names: Vec<_> =
        clusters.iter().filter_map(|cluster| all_names.get(*cluster)).cloned().collect();
    html! { <b>{ names.join(", ") }{ ": " }</b> }
}
