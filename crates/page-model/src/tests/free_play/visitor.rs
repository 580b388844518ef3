//! A visitor who clicks through free play on the front page, and writes down what the screen says.

use std::fmt::Write;

use sim::StoreId;
use view::guide::Suggestion;
use view::picture::{ClickTarget, Size};
use view::scene::{ContrastMeasure, Measurement};

use crate::choices::menu::MenuMsg;
use crate::choices::tour::TourMsg;
use crate::choices::viewing::ViewMsg;
use crate::messages::GuideMsg;
use crate::tests::time::played_through;
use crate::tests::tour::front_page;
use crate::tests::*;

/// The visitor acts again once the screen has said nothing new for this many tenths of a second.
const PATIENCE: usize = 80;
/// The visitor watches one action for at most this many tenths of a second.
const LONGEST_WATCH: usize = 900;

pub(super) struct Visitor {
    pub(super) model: Model,
    pub(super) transcript: String,
    /// The parts of the last screen that were written down.
    last_screen: Vec<String>,
}

impl Visitor {
    /// Opens the front page and leaves the tour. `view` is the first line of a play.
    pub(super) fn new(view: &str) -> Visitor {
        let mut model = front_page();
        send(&mut model, TourMsg::Leave.into());
        if view.starts_with("Whole cluster") {
            send(&mut model, ViewMsg::WholeCluster.into());
        }
        if view.starts_with("Key ranges") {
            send(&mut model, ViewMsg::KeyRanges.into());
        }
        if view.ends_with("on a phone") {
            send(&mut model, ScreenMsg::Resized(Size::new(366, 500)).into());
        }
        for _ in 0..200 {
            frame(&mut model);
        }

        // The opening is the same in each play, and is left out of the transcript.
        let mut visitor = Visitor { model, transcript: String::new(), last_screen: Vec::new() };
        visitor.write_screen();
        visitor.transcript.clear();
        visitor
    }

    /// Plays an incident to its end in the lab.
    pub(super) fn at_end_of(incident: &str) -> Visitor {
        let mut model = played_through(incident);
        model.runs.playback.clock.speed_index = clock::AUTO_SPEED;
        Visitor { model, transcript: String::new(), last_screen: Vec::new() }
    }

    /// Carries out a line of `plays.txt`, and watches until the screen has settled.
    pub(super) fn act(&mut self, line: &str) {
        let mut parts = line.split(" > ");
        self.click(parts.next().expect("a line is not empty"));
        for label in parts {
            self.choose(label);
        }
        writeln!(self.transcript, "> {line}").expect("a string takes any text");
        self.watch();
    }

    /// Clicks a button or a part of the picture, by its name in `plays.txt`.
    pub(super) fn click(&mut self, name: &str) {
        let store = |id: &str| StoreId(id.parse().expect("a store has a number"));
        let target = match name.split_once(' ').unwrap_or((name, "")) {
            ("switch", id) => ClickTarget::Switch(vec![store(id)]),
            ("store", id) => ClickTarget::Entity(EntityRef::Store(store(id))),
            ("stores", ids) => ClickTarget::Stores(ids.split(',').map(store).collect()),
            ("link", id) => ClickTarget::Link(store(id)),
            ("replica", id) => ClickTarget::Entity(EntityRef::Peer(RegionId(60), store(id))),
            ("PD", _) => ClickTarget::Entity(EntityRef::Pd),
            ("table", name) => {
                let mut tables = self.model.runs.cluster_view(0).tables.iter();
                let table = tables.find(|table| *table.name == *name).expect("the table exists");
                ClickTarget::Entity(EntityRef::Table(table.id))
            }
            ("cluster", _) => return send(&mut self.model, MenuMsg::Open(None, None).into()),
            ("Region", _) => {
                let region = EntityRef::Region(RegionId(60));
                return send(&mut self.model, MenuMsg::Open(Some(region), None).into());
            }
            ("type", line) => return type_line(&mut self.model, line),
            ("Skip", _) => return send(&mut self.model, Msg::Guide(GuideMsg::Skip)),
            _ => return self.click_button(name),
        };
        send(&mut self.model, ScreenMsg::ClickPicture(target, 0, Some((7, 9))).into());
    }

    fn click_button(&mut self, label: &str) {
        let mut buttons = self.model.shown.action_bar().buttons.iter();
        let button = buttons.find(|button| button.label(Lang::En) == label);
        let name = button.map_or(label, |button| button.name()).to_owned();
        assert!(button.is_some() || label == "suggestion", "there is no button {label:?}");
        send(&mut self.model, Msg::Guide(GuideMsg::ClickButton(name, None)));
    }

    /// The label of the filled button.
    pub(super) fn button(&self) -> String {
        self.model.shown.suggested_button(self.model.state()).expect("there is one").label
    }

    /// The labels of the open menu's items.
    pub(super) fn menu_labels(&self) -> Vec<String> {
        let items = self.model.choices.overlays.menu.iter().flat_map(|menu| menu.items.iter());
        items.map(|item| item.label().to_owned()).collect()
    }

    /// Chooses the item of the open menu with this `label`, or else the first that begins with it.
    pub(super) fn choose(&mut self, label: &str) {
        let labels = self.menu_labels();
        let equal = labels.iter().position(|other| other == label);
        let index = equal.or_else(|| labels.iter().position(|other| other.starts_with(label)));
        assert!(index.is_some(), "there is no {label:?} in {labels:?}");
        send(&mut self.model, MenuMsg::Choose(index).into());
    }

    /// Lets time pass, and writes down each new screen.
    pub(super) fn watch(&mut self) {
        if let Some(note) = self.model.choices.overlays.menu.take().and_then(|menu| menu.note) {
            let answer = note.refused.map(|(_, answer)| answer).unwrap_or_default();
            let reason = if note.text.is_empty() { answer } else { note.text };
            writeln!(self.transcript, "  Refused: {reason}").expect("a string takes any text");
        }
        let mut unchanged = 0;
        for _ in 0..LONGEST_WATCH {
            let is_waiting = self.model.shown.action_bar().suggestion == Some(Suggestion::Watch)
                || self.model.runs.pace.awaited.is_some_and(|awaited| !awaited.is_long());
            unchanged = if self.write_screen() || is_waiting { 0 } else { unchanged + 1 };
            if unchanged == PATIENCE {
                return;
            }
            send(&mut self.model, Msg::Frame(100.0));
            while self.model.work_slice() {}
            self.model.end_frame();
        }
        self.transcript.push_str("  The cluster is still busy.\n");
    }

    /// Writes down the parts of the screen that have changed. Returns whether any has.
    fn write_screen(&mut self) -> bool {
        let narration = self.model.shown.narration();
        let button = self
            .model
            .shown
            .suggested_button(self.model.state())
            .map(|button| format!("    [{}]", button.label));
        let elsewhere = narration.elsewhere.as_ref().map(|line| format!("    ({})", line.text));
        let screen = vec![
            format!("  {}", narration.headline),
            format!("    {}", narration.sentence),
            elsewhere.unwrap_or_default(),
            self.large_values(),
            button.unwrap_or_default(),
        ];
        if screen == self.last_screen {
            return false;
        }

        // A new headline is written with all that stands below it.
        let has_new_headline = self.last_screen.first() != screen.first();
        for (index, part) in screen.iter().enumerate().filter(|(_, part)| !part.is_empty()) {
            if has_new_headline || self.last_screen[index] != *part {
                writeln!(self.transcript, "{part}").expect("a string takes any text");
            }
        }
        self.last_screen = screen;
        true
    }

    /// The large value of each release. Empty unless the releases are shown side by side.
    fn large_values(&self) -> String {
        let scene = &self.model.shown.focus().scene;
        let Some(measure) = scene.measure else { return String::new() };
        let views: Vec<_> = self.model.runs.frame.clusters.iter().collect();
        let value = |value: Measurement| {
            // A count that grows without end would never let the screen settle.
            if measure == ContrastMeasure::Lookups {
                format!("{:?}", value.grade)
            } else {
                format!("{:?} {:?}", value.amount, value.grade)
            }
        };
        let values = Measurement::for_each_cluster(measure, &views, scene).into_iter().map(value);
        format!("    {measure:?}: {}", values.collect::<Vec<_>>().join(" | "))
    }
}
