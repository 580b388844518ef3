//! The rows of the view Messages at the shown moment, and the card of the selected message.

use std::rc::Rc;

use sim::Millis;
use view::Lang;
use view::sequence::{MessageCard, Sequence, SideInput};
use view::state::timeline::Frame;

use crate::choices::sequence::SequenceChoices;
use crate::choices::state::State;
use crate::runs::recording::RecordingSubject;

/// Empty in any other view, and until the recording has caught up.
#[derive(Debug, Default, PartialEq)]
pub struct ShownSequence {
    pub sequence: Option<Rc<Sequence>>,
    /// The moment of the rows.
    pub(crate) until: Millis,
    pub card: Option<Rc<ShownCard>>,
}

#[derive(Debug, PartialEq)]
pub struct ShownCard {
    pub message: MessageCard,
    /// Whether it covers the top of the picture, because its arrow is in the lower half.
    pub is_at_top: bool,
}

/// All that [`ShownSequence::derive`] reads.
#[derive(Clone, PartialEq)]
pub(super) struct SequenceInputs {
    subject: RecordingSubject,
    frame: Rc<Frame>,
    until: Millis,
    /// Whether the copies have also carried out the commands of that moment.
    is_complete: bool,
    episodes: Vec<Millis>,
    choices: SequenceChoices,
    lang: Lang,
}

impl SequenceInputs {
    /// `None` if there is nothing to show.
    pub(super) fn new(state: State<'_>) -> Option<SequenceInputs> {
        let runs = state.runs;
        let recording = runs.recording.as_ref().filter(|recording| recording.has_caught_up)?;
        let choices = state.choices.viewing.sequence;
        let wanted = choices.held.map_or(runs.shown_at(), |held| held.until);
        let reached = recording.replays.iter().map(|replay| replay.reached()).min()?;
        Some(SequenceInputs {
            subject: recording.subject.clone(),
            frame: runs.frame.clone(),
            until: wanted.min(reached),
            is_complete: recording.has_reached(runs.on_screen(), wanted),
            episodes: runs.episode_starts(),
            choices,
            lang: state.choices.lang,
        })
    }
}

impl ShownSequence {
    pub(super) fn derive(state: State<'_>, inputs: Option<&SequenceInputs>) -> ShownSequence {
        let Some((inputs, recording)) = inputs.zip(state.runs.recording.as_ref()) else {
            return ShownSequence::default();
        };
        let SequenceInputs { until, choices, lang, .. } = *inputs;
        let mut sides = Vec::new();
        for (&cluster, replay) in inputs.subject.clusters.iter().zip(&recording.replays) {
            sides.push(SideInput {
                cluster,
                recording: replay.recording(),
                view: &inputs.frame.clusters[cluster],
            });
        }
        let sequence = Sequence::new(&sides, &inputs.episodes, until, choices.reading());

        let card = choices.selection().and_then(|selection| {
            let events_of = |cluster| state.runs.on_screen().events(cluster);
            let message = MessageCard::new(&sequence, &sides, events_of, until, lang)?;
            Some(Rc::new(ShownCard { message, is_at_top: selection.is_low }))
        });
        ShownSequence { sequence: Some(Rc::new(sequence)), until, card }
    }
}
