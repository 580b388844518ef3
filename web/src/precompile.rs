//! Runs the front page without a document or storage, and discards it. A worker does this, so that
//! the browser compiles the functions there and not on the main thread: see `public/precompile.js`.

use std::rc::Rc;

use figure::drawing::element;
use sim::StoreId;
use view::EntityRef;
use view::picture::{ClickTarget, Size};
use yew::Callback;

use crate::components::page::page;
use crate::opening::first_run;
use page_model::Model;
use page_model::choices::screen::{LayoutMode, ScreenMsg};
use page_model::choices::share::{Address, AddressMsg};
use page_model::choices::viewing::ViewMsg;
use page_model::messages::{Effect, Msg};
use page_model::runs::clock::MAX_FRAME_MS;
use page_model::runs::session::{AfterReplay, Session};
use page_model::runs::storage::PreviousExit;

const PHONE_SCENE: Size = Size::new(366, 500);

/// Enough frames to include a write, with its messages and the movement of the logs.
const FRAME_COUNT: usize = 15;

/// Runs the code that the page needs until it is live.
pub(crate) fn run_start() {
    let mut front_page = HiddenPage::open();
    front_page.play_frames();
    front_page.render();
}

/// Runs the code behind a visitor's likely first clicks: a menu, a switch, and the whole cluster.
pub(crate) fn run_first_clicks() {
    let mut front_page = HiddenPage::open();
    for msg in first_clicks() {
        front_page.send(msg);
        front_page.play_frames();
        front_page.render();
    }
}

fn first_clicks() -> [Msg; 3] {
    let store = StoreId(1);
    let click = |target| Msg::from(ScreenMsg::ClickPicture(target, 0, Some((0, 0))));
    [
        click(ClickTarget::Entity(EntityRef::Store(store))),
        click(ClickTarget::Switch(vec![store])),
        ViewMsg::WholeCluster.into(),
    ]
}

/// A front page that nobody sees.
struct HiddenPage {
    model: Model,
}

impl HiddenPage {
    fn open() -> HiddenPage {
        let saved = first_run(LayoutMode::Playground);
        let session = Session::open(Rc::new(saved.scenario), saved.record, AfterReplay::default());
        let mut model = Model::from_session(session);
        model.choices.mode = LayoutMode::Playground;
        model = model.with_restored_runs("", PreviousExit::TabClosed);
        model.update(Msg::Address(AddressMsg::Open(Address::default())));
        while model.is_replaying() {
            model.work_slice();
        }

        model.persist_runs();
        model.update(ScreenMsg::Resized(PHONE_SCENE).into());
        model.update(ScreenMsg::Ready(String::new()).into());
        HiddenPage { model }
    }

    /// Handles a message and those that follow from it. Effects on the browser are dropped.
    fn send(&mut self, msg: Msg) {
        for effect in self.model.update(msg).effects {
            if let Effect::Send(next) = effect {
                self.send(next);
            }
        }
    }

    fn play_frames(&mut self) {
        for _ in 0..FRAME_COUNT {
            self.model.update(Msg::Frame(MAX_FRAME_MS));
            while self.model.work_slice() {}
            self.model.end_frame();
            self.model.draw_scene(MAX_FRAME_MS, true);
        }
    }

    /// Builds the virtual elements of the picture and of the page around it.
    fn render(&mut self) {
        self.model.draw_scene(0.0, false).drawing.items.iter().map(element).for_each(drop);
        drop(page(&self.model, &Rc::default(), &Callback::noop()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_of_the_first_clicks_has_its_effect() {
        let mut front_page = HiddenPage::open();
        let [open_menu, flip_switch, zoom_out] = first_clicks();

        front_page.send(open_menu);
        assert!(front_page.model.choices.overlays.menu.is_some());

        front_page.send(flip_switch);
        front_page.play_frames();
        let cluster = &front_page.model.runs.run().clusters()[0].cluster;
        assert_eq!(cluster.stores().filter(|store| !store.is_running()).count(), 1);
        assert!(front_page.model.shown.focus().scene.region().is_some());

        front_page.send(zoom_out);
        assert_eq!(front_page.model.shown.focus().scene.region(), None);
    }
}
