//! Turns what the picture shows into a step's `look` line.

use scenario::Request;
use scenario::story::{SceneSpec, SceneSubject};
use sim::StoreId;
use view::ClusterView;
use view::scene::{Layer, Scene, ZoomLevel};

use crate::named_stores::names_store;

/// The `look` line that selects `scene`. A scene without stores of its own gets all of them.
pub fn look_for_scene(scene: &Scene, view: &ClusterView) -> SceneSpec {
    let mut look = SceneSpec {
        subject: scene.subject.clone(),
        stores: scene.stores.clone(),
        ..SceneSpec::default()
    };
    if look.stores.is_empty() {
        look.stores = view.matrix.stores.iter().map(|store| store.id).collect();
    }

    match scene.zoom {
        ZoomLevel::Cluster => {}
        ZoomLevel::Region(region) => look.open_region = Some(region),
        ZoomLevel::Messages(region) => {
            look.open_region = Some(region);
            look.shows_sequence = true;
        }
        ZoomLevel::KeyRanges { table, .. } => {
            look.opens_ranges = true;
            if let Some(table) = view.tables.iter().find(|other| Some(other.id) == table) {
                look.subject = SceneSubject::Tables(vec![table.name.to_string()]);
            }
        }
    }

    // The line names only the layers that differ from those of its distance.
    let defaults = Scene::with_zoom(scene.zoom).layers;
    for layer in Layer::ALL {
        let is_shown = scene.layers.has(layer);
        look.added_layers = look.added_layers.with(layer, is_shown && !defaults.has(layer));
        look.hidden_layers = look.hidden_layers.with(layer, !is_shown && defaults.has(layer));
    }
    look
}

/// The stores of `cluster` that a step's commands name, by ID or by address. If they name none, all
/// its stores.
pub fn stores_to_highlight(requests: &[&Request], cluster: &sim::Cluster) -> Vec<StoreId> {
    let commands = || requests.iter().filter(|request| matches!(request, Request::Command(_)));
    let is_named = |id: &StoreId| {
        let record = cluster.pd().stores().get(id);
        let address = record.map(|record| record.meta.address.to_string());
        commands().any(|command| {
            let text = command.to_string();
            let mut words = text.split([' ', ',']);
            names_store(command, *id) || words.any(|word| Some(word) == address.as_deref())
        })
    };
    let all: Vec<StoreId> = cluster.stores().map(|store| store.id()).collect();
    let named: Vec<StoreId> = all.iter().copied().filter(is_named).collect();
    if named.is_empty() { all } else { named }
}
