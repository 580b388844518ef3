//! Handles the view Messages: its recording, its rows and buttons, and the decision lines that lead
//! to it. `choices::sequence` says when the rows are held.

use figure::story::staging::ShownPanels;
use sim::RegionId;
use sim::decision::DecisionSubject;
use sim::recorded::MessageId;
use view::picture::{DecisionLine, SequenceButton};
use view::scene::ZoomLevel;
use view::sequence::{MessageRef, Page, RowItem, region_of_decision};

use super::panels::PICTURE_ID;
use crate::Model;
use crate::choices::linked_view::LinkedRows;
use crate::choices::sequence::{HeldRows, ScreenPlace, Selection};
use crate::messages::{Effect, Update};
use crate::runs::recording::RecordingSubject;
use crate::shown::picture::shows_picture;

impl Model {
    /// Shows the messages of the Region that the parameter `sequence` names, if it names one.
    pub fn apply_sequence_parameter(&mut self, value: &str) {
        if let Ok(region) = value.parse() {
            self.choices.viewing.overrides.zoom = Some(ZoomLevel::Messages(RegionId(region)));
            self.refresh();
        }
    }

    /// Records the messages that the focus shows, and no others. Lets go of the held rows once the
    /// screen has moved on.
    pub(super) fn update_recording(&mut self) {
        let focus = self.shown.focus();
        let session = self.runs.on_screen();
        let is_shown = shows_picture(self.state()) && !session.is_replaying();
        let region = if is_shown { focus.scene.zoom.messages_region() } else { None };

        let clusters = match focus.sides {
            // A narrow screen draws only one of these, but still marks what differs.
            ShownPanels::All => focus.clusters.clone().collect(),
            ShownPanels::Shared | ShownPanels::One(_) => focus.panels.clone(),
        };
        let subject =
            region.map(|region| RecordingSubject { session: session.serial, region, clusters });
        self.runs.set_recording_subject(subject);

        let place = region.map(|region| ScreenPlace::new(self.state(), region));
        let is_playing = self.runs.playback.clock.is_playing();
        self.choices.viewing.sequence.held.take_if(|held| is_playing || Some(held.place) != place);
    }

    /// Selects the message `id` of the arrow in a `row` of a cluster's panel. A click on the
    /// selected arrow deselects it.
    pub(super) fn click_message(&mut self, cluster: usize, row: usize, id: MessageId) -> Update {
        let is_low = self
            .shown
            .picture()
            .picture()
            .is_some_and(|picture| picture.is_row_in_lower_half(cluster, row));
        let clicked = Selection { message: MessageRef { cluster, id }, row, is_low };
        self.hold_rows(|held| {
            let is_selected =
                held.selected.is_some_and(|old| old.message.cluster == cluster && old.row == row);
            held.selected = if is_selected { None } else { Some(clicked) };
        })
    }

    /// Selects another message of the selected arrow, or with `None` closes its card.
    pub(super) fn select_message(&mut self, id: Option<MessageId>) -> Update {
        let Some(held) = &mut self.choices.viewing.sequence.held else { return Update::nothing() };
        let Some(old @ Selection { message, row, .. }) = held.selected else {
            return Update::nothing();
        };
        held.selected = id.map(|id| Selection { message: MessageRef { id, ..message }, ..old });

        // The card may have had the keyboard's focus.
        let mut update = Update::redraw();
        if id.is_none() {
            update.effects.push(Effect::FocusMessage { cluster: message.cluster, row });
        }
        update
    }

    pub(super) fn click_sequence_button(&mut self, button: SequenceButton) -> Update {
        let panel =
            self.shown.picture().picture().and_then(|picture| picture.panels[0].sequence.as_ref());
        let Some(shown) = panel.and_then(|panel| panel.page.as_ref()) else {
            return Update::nothing();
        };
        let (sequence, rows) = (shown.sequence.clone(), shown.rows.clone());
        let page = match button {
            SequenceButton::Earlier => Page::Before(sequence.row_ref(rows.start)),
            SequenceButton::Later => {
                sequence.row_ref(rows.end.saturating_sub(1)).map_or(Page::Newest, Page::After)
            }
            SequenceButton::Routine => {
                let choices = &mut self.choices.viewing.sequence;
                choices.is_unfolded = !choices.is_unfolded;
                let first_item =
                    sequence.rows.get(rows.start).into_iter().flatten().flatten().next();
                match (sequence.reading.page, first_item.and_then(RowItem::at)) {
                    // The message that the page hangs on may be folded away.
                    (Page::Before(Some(_)) | Page::After(_), Some(at)) => Page::Around(at),
                    (page, _) => page,
                }
            }
        };

        let mut update = self.hold_rows(|held| {
            held.page = page;
            held.selected = None;
        });
        // The button disappears on the first page or the last, and the focus would go with it.
        let may_be_first_page = button == SequenceButton::Earlier && rows.start <= rows.len();
        let is_last_page =
            button == SequenceButton::Later && rows.end + rows.len() >= sequence.rows.len();
        if may_be_first_page || is_last_page {
            update.effects.push(Effect::FocusPicture);
        }
        update
    }

    /// Shows the messages around the decision in a `line` below a cluster's panel.
    pub(super) fn show_decision(&mut self, cluster: usize, line: usize) -> Update {
        let mut panels =
            self.shown.picture().picture().into_iter().flat_map(|picture| &picture.panels);
        let panel = panels.find(|panel| panel.cluster == cluster);
        let Some(&line) = panel.and_then(|panel| panel.decisions.get(line)) else {
            return Update::nothing();
        };

        let enlarged = self.shown.focus().scene.region();
        let view = self.runs.cluster_view(cluster);
        let (region, page) = match line {
            DecisionLine::Recorded(decision) => {
                let simulated = &self.runs.on_screen().run().clusters()[cluster].cluster;
                (
                    region_of_decision(&decision, simulated, view, enlarged),
                    Page::Around(decision.at),
                )
            }
            // Whether PD adds a learner follows from an earlier decision about the Region, such as
            // the plan that has left the dead one listed.
            DecisionLine::AddedNoLearner(_) | DecisionLine::AddedLearner(_) => {
                let subject = enlarged.map(DecisionSubject::Region);
                let earlier =
                    view.decisions.iter().find(|decision| Some(decision.subject) == subject);
                (enlarged, earlier.map_or(Page::Newest, |decision| Page::Around(decision.at)))
            }
        };
        let Some(region) = region else { return Update::nothing() };

        self.choices.viewing.overrides.zoom = Some(ZoomLevel::Messages(region));
        self.refresh();
        let mut update = self.hold_rows(|held| held.page = page);
        update.effects.push(Effect::Focus(PICTURE_ID.to_owned()));
        update
    }

    /// Shows the rows that the sender of a link saw. A selected message that the replayed run lacks
    /// gets no card.
    pub(super) fn show_linked_rows(&mut self, rows: LinkedRows) {
        self.choices.viewing.sequence.is_unfolded = rows.is_unfolded;
        if !rows.are_held() {
            return;
        }
        let shown_at = self.runs.shown_at();
        let cluster_count = self.runs.run().clusters().len();
        // The page is drawn and saved at the end of the replay anyway.
        drop(self.hold_rows(|held| {
            held.until = rows.until.map_or(shown_at, |until| until.min(shown_at));
            held.page = rows.page;
            held.selected =
                rows.selected.filter(|selected| selected.message.cluster < cluster_count);
        }));
    }

    /// Stops the clock, holds the rows as they are on the screen, and lets `change` adjust them.
    fn hold_rows(&mut self, change: impl FnOnce(&mut HeldRows)) -> Update {
        let Some(region) = self.shown.focus().scene.zoom.messages_region() else {
            return Update::nothing();
        };
        let shown = self.shown.sequence();
        let until = if shown.sequence.is_some() { shown.until } else { self.runs.shown_at() };
        let update =
            if self.runs.playback.clock.is_playing() { self.pause() } else { Update::redraw() };

        let place = ScreenPlace::new(self.state(), region);
        let new = HeldRows { place, until, page: Page::Newest, selected: None };
        change(self.choices.viewing.sequence.held.get_or_insert(new));
        update
    }
}
