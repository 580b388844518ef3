//! A cluster with the line `names hosts` shows no IDs on its cards. So no text beside them may call
//! a store by its ID.

use figure::drawing::Drawing;
use sim::{EventKind, Release, StoreId};
use tests::screen::Screen;
use tests::script::cluster_of;
use view::judgement::Verdict;
use view::picture::{PanelInput, PictureFocus, RaftDetail, Size, compose};
use view::scene::{Layer, Scene, ZoomLevel, worst_region};
use view::words::narration::{TableNames, describe};
use view::{EntityRef, Lang};

/// No other number in these runs begins with 770.
const CLUSTER: &str = "\
names hosts
store 7701 tikv zone a address kv-a.pay.example:20160
store 7702 tikv zone b address kv-b.pay.example:20160
store 7703 tikv zone c address kv-c.pay.example:20160
store 7704 tikv zone c address kv-d.pay.example:20160
table 100 shop.orders regions 2";

/// The words of the narrator, the verdict, the pictures, the menus and the events.
fn texts(screen: &mut Screen, lang: Lang) -> Vec<String> {
    let mut texts = vec![screen.words(), screen.ask_why()];
    if let Some(summary) =
        screen.model.shown.panel().why.as_ref().and_then(|why| why.summary.clone())
    {
        texts.extend([summary.state, summary.root_cause]);
    }

    let (cluster, view) = (screen.cluster(0), screen.view(0));
    texts.push(Verdict::from_view(view).text(lang));
    let region = worst_region(&[view]).unwrap_or(view.matrix.rows[0].region);
    for zoom in [ZoomLevel::Cluster, ZoomLevel::Region(region)] {
        let mut scene = Scene::for_free_play(&[view], zoom);
        // An address cache has IDs, and the layer shows it as it is.
        scene.layers = scene.layers.with(Layer::Caches, false);
        let detail = &RaftDetail::from_cluster(cluster, view, &scene);
        let input = PanelInput { cluster: 0, view, detail, heading: None };
        let picture = compose(&[input], &scene, &PictureFocus::default(), Size::new(1_345, 579));
        let drawing = Drawing::from_picture(&picture, lang);
        texts.extend(drawing.texts().map(str::to_owned));
        texts.push(drawing.summary);
    }

    let replica = EntityRef::Peer(region, StoreId(7703));
    let menu = view::control::actions::actions(view, Some(replica), lang);
    texts.extend(menu.into_iter().map(|action| action.label));

    let names = TableNames::from_view(view);
    for event in cluster.events() {
        // The steps of an operator are quoted in PD's words.
        if !matches!(event.kind, EventKind::OperatorCreated { .. }) {
            texts.push(describe(event, &names, lang).text);
        }
    }
    texts
}

#[test]
fn no_text_calls_a_store_by_its_id() {
    let mut with_ids = Vec::new();
    for lines in [
        "stop store 7701,7702; wait 30s",
        "fill disk of 7703; wait 30s",
        "cut 7701 7702; wait 30s",
        "delay 7701 7702 60s; wait 30s",
        "stop store 7703,7704; wait 30s; pause store 7702; \
         pd-ctl unsafe remove-failed-stores 7703,7704; wait 1m",
        "pd-ctl config set halt-scheduling true; pd-ctl store delete 7704; wait 30s",
        "stop store 7701; wait 30s; pd-recover --from-old-member; stop pd; start pd; \
         wait 10s; restart store 7702,7703,7704; wait 1m",
    ] {
        let mut screen = Screen::opening(cluster_of("hosts", CLUSTER), &[Release::V8_5_2]);
        screen.enter(&format!("load all 1/s; wait 15s; {lines}"));
        for lang in Lang::ALL {
            with_ids
                .extend(texts(&mut screen, lang).into_iter().filter(|text| text.contains("770")));
        }
    }

    // A command of a tool is quoted as it is typed.
    with_ids.retain(|text| !text.contains("pd-ctl"));
    assert_eq!(with_ids, [""; 0]);
}
