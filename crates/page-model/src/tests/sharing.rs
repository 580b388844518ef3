//! Sharing, without a browser.

use super::*;
use crate::choices::share::{ExportFormat, SHARE_DIALOG_ID};

fn address(query: &str, fragment: &str) -> Msg {
    let (query, fragment) = (query.to_owned(), fragment.to_owned());
    let page = "https://example.org/".to_owned();
    Msg::Address(AddressMsg::Open(Address { page, query, fragment }))
}

/// Does what a frame does until a run that was taken up is there.
fn replay(model: &mut Model) {
    while model.runs.current.is_replaying() {
        drop(model.update(Msg::Frame(16.0)));
        while model.work_slice() {}
        drop(model.end_frame());
    }
}

fn prints(model: &Model) -> Vec<u64> {
    model.runs.run().clusters().iter().map(|member| member.cluster.fingerprint()).collect()
}

#[test]
fn an_address_for_people_opens_the_run_at_its_moment() {
    let mut model = page();
    drop(model.update(address("?incident=pd-9624&at=60000", "")));
    replay(&mut model);
    assert_eq!(model.runs.run().scenario().id, "pd-9624");
    assert_eq!(model.runs.run().now(), Millis(60_000));
    assert_eq!(model.choices.share.address_error, None);
    let link = model.runs.saved_run().to_link();
    let mut other = page();
    drop(other.update(address("", &link)));
    replay(&mut other);
    assert_eq!(prints(&other), prints(&model));
    assert_eq!(other.runs.saved_run(), model.runs.saved_run());
}

#[test]
fn an_embed_reports_a_different_ending_but_not_an_earlier_revision() {
    let notices = |mode, link: &str| {
        let mut model = page();
        model.choices.mode = mode;
        drop(model.update(address("", link)));
        replay(&mut model);
        model.choices.share.run_notices.iter().map(|notice| notice.en.as_str()).collect::<String>()
    };

    let codes = include_str!("../../../../tests/compat/079480ee/embed-codes.txt");
    let earlier = codes.split(['#', '"', '&']).find(|part| part.starts_with("v2."));
    let earlier = earlier.expect("the frame has a link");
    assert!(notices(LayoutMode::Lab, earlier).contains("revision 2 of tour-replica"));
    assert_eq!(notices(LayoutMode::Embed, earlier), "");

    let different = include_str!("../../../../tests/inputs/ends-differently.link");
    assert!(notices(LayoutMode::Embed, different).contains("ends differently"));
}

#[test]
fn an_address_with_another_patch_release_says_which_one_stands_for_it() {
    let mut model = page();
    drop(model.update(address("?incident=tikv-18440&a=8.5.3&b=8.5.9", "")));
    let notes: Vec<&str> =
        model.choices.share.run_notices.iter().map(|note| note.en.as_str()).collect();
    assert_eq!(notes.len(), 2);
    assert_eq!(notes[0], "8.5.3 behaves like 8.5.2.");
    // What 8.5.9 does is only a guess, so the cluster has the name of the simulated release.
    assert_eq!(model.state().cluster_names(), ["8.5.3", "8.5.8"]);
    drop(model.update(Msg::Address(AddressMsg::CloseNotice)));
    assert!(model.choices.share.run_notices.is_empty());
}

#[test]
fn a_link_brings_back_the_moment_that_was_looked_at() {
    let mut model = page();
    drop(model.update(address("?incident=tikv-18440&at=60000&seed=3", "")));
    replay(&mut model);
    drop(model.update(Msg::Seek(SeekTarget::Moment(Millis(20_000)))));
    drop(model.update(Msg::Share(ShareMsg::Show)));
    assert!(model.choices.share.link.starts_with("https://example.org/#v6."));
    let link = model.choices.share.link.clone();
    let (_, fragment) = link.split_once('#').expect("it has a fragment");
    let mut other = page();
    drop(other.update(address("?incident=nonsense", fragment)));
    replay(&mut other);
    assert_eq!(other.runs.playback.cursor, Some(Millis(20_000)));
    assert_eq!(other.runs.run().seed(), 3);
    assert_eq!(prints(&other), prints(&model));
}

#[test]
fn a_wrong_address_is_reported_and_changes_nothing() {
    for (query, fragment, words) in [
        ("?incident=x", "", "Unknown incident"),
        ("", "v1.AAAA", "incomplete"),
        ("", "v1.AAAA!", "incomplete"),
        ("", "v8.A", "newer"),
        ("", "v9.AAAA", "newer"),
    ] {
        let mut model = page();
        let before = model.runs.saved_run();
        drop(model.update(address(query, fragment)));
        let notice = model.choices.share.address_error.clone().expect("it is reported").en;
        assert!(notice.contains(words), "{query}{fragment}: {notice}");
        assert_eq!(model.runs.saved_run(), before);
    }
    let mut model = page();
    // The skip link's fragment is no link.
    drop(model.update(address("", "world-0")));
    assert_eq!(model.choices.share.address_error, None);
}

/// The lab, after it was loaded with a link that was cut off.
fn page_with_broken_link() -> Model {
    let mut model = page();
    drop(model.update(address("", "v1.AAAA")));
    model.finish_opening();
    model
}

#[test]
fn a_page_whose_link_is_broken_shows_no_cluster_until_the_visitor_asks_for_one() {
    let mut model = page_with_broken_link();
    assert!(!model.state().activity().shows_run());
    let before = model.runs.saved_run();
    for msg in [Msg::PlayStep(None), Msg::PlayAll, Msg::TogglePlay] {
        send(&mut model, msg);
        send(&mut model, TICK);
    }
    assert_eq!(model.runs.saved_run(), before);
    send(&mut model, Msg::Address(AddressMsg::CloseNotice));
    assert!(model.state().activity().shows_run());

    let mut model = page_with_broken_link();
    drop(model.update(address("?incident=pd-9624", "")));
    assert!(model.state().activity().shows_run(), "a sound link takes the error's place");
}

#[test]
fn a_broken_link_that_comes_later_leaves_the_visitors_run_on_the_screen() {
    let mut model = page();
    model.finish_opening();
    drop(model.update(address("", "v1.AAAA")));
    assert!(model.choices.share.address_error.is_some());
    assert!(model.state().activity().shows_run());
}

#[test]
fn what_is_pasted_is_opened_or_refused_with_its_place() {
    let mut model = page();
    let mut paste = |text: &str| {
        drop(model.update(Msg::Share(ShareMsg::Input(text.to_owned()))));
        let update = model.update(Msg::Share(ShareMsg::OpenPasted));
        let closed = update.effects.contains(&Effect::CloseDialog(SHARE_DIALOG_ID));
        assert_eq!(closed, model.choices.share.open_error.is_none());
        (model.choices.share.open_error.clone(), model.runs.run().scenario().id.clone())
    };
    let (refused, id) = paste("scenario mine\ntitle en <b>x</b>\n");
    assert!(refused.is_some_and(|why| why.en.starts_with("text:2:1: ")));
    assert_eq!(id, "tikv-18440");
    assert!(paste("  ").0.is_some());
    assert_eq!(paste("?incident=pd-5044"), (None, "pd-5044".to_owned()));
    let text = library::source_text("pd-10350").expect("it is in the library");
    let own = text.replace("scenario pd-10350", "scenario mine");
    assert_eq!(paste(&own), (None, "mine".to_owned()));
    let link = model.runs.saved_run().to_link();
    let mut other = page();
    drop(other.update(address("", &link)));
    assert_eq!(other.runs.run().scenario().id, "mine");
}

#[test]
fn a_cluster_is_exported_as_a_picture_at_the_moment_shown() {
    let mut model = page();
    drop(model.update(address("?incident=tikv-18440&at=30000", "")));
    replay(&mut model);
    drop(model.update(Msg::Share(ShareMsg::SetExportCluster(1))));
    for what in [ExportFormat::Svg, ExportFormat::Png] {
        let update = model.update(Msg::Share(ShareMsg::Export(what)));
        let (name, text) = match update.effects.as_slice() {
            [Effect::Download { name, text, .. }] => (name, text),
            [Effect::DownloadPng { name, svg }] => (name, svg),
            other => panic!("{what:?}: {other:?}"),
        };
        assert_eq!(*name, format!("regionscope-tikv-18440-b{}", what.file_suffix()));
        assert!(text.len() > 200, "{what:?}: {text}");
    }
}

#[test]
fn a_saved_run_is_opened_from_its_file() {
    let mut model = page();
    drop(model.update(address("?incident=tikv-18440&at=30000", "")));
    replay(&mut model);
    let update = model.update(Msg::Share(ShareMsg::SaveRun));
    let [Effect::Download { name, text, .. }] = update.effects.as_slice() else {
        panic!("it saves: {:?}", update.effects);
    };
    assert_eq!(name, "regionscope-tikv-18440.scn");
    let mut other = page();
    drop(other.update(Msg::Share(ShareMsg::FileChosen(name.clone(), Ok(text.clone())))));
    replay(&mut other);
    assert_eq!(prints(&other), prints(&model));
    let garbled = Err(crate::choices::file::FileReadError::UnknownEncoding);
    drop(other.update(Msg::Share(ShareMsg::FileChosen(name.clone(), garbled))));
    assert!(other.choices.share.open_error.is_some());
}
