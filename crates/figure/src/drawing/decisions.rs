//! Draws the *decision lines* below a panel: who decided, and a sentence in which the words of the
//! choice are bold. A picture that is cropped to one panel has the first line of each release.
//!
//! Lengths are multiples of `em`, the text size.

use std::ops::Range;

use sim::decision::Choice;
use sim::fault::Node;
use sim::release::{BehaviorValue, StoreDeleteCheck};
use text::text;
use view::Lang;
use view::picture::{Band, ClickTarget, DecisionLine, Panel, PanelLayout, Picture};
use view::scene::Grade;
use view::words::names::Naming;

use crate::drawing::canvas::item::{Area, Color, ControlRole, Shape};
use crate::drawing::canvas::pen::{Font, Pen};

/// The least and the greatest height of a line, in ems.
const LOW_LINE: f64 = 1.1;
const ROOMY_LINE: f64 = 1.4;

/// The space after the name of a release or a speaker, in ems.
const COLUMN_GAP: f64 = 0.3;

/// One line, ready to be drawn.
struct WordedLine<'a> {
    /// Empty unless the line stands among those of another release.
    release: &'a str,
    speaker: String,
    /// The long and the short sentence, with `*` around the words of the choice.
    wordings: [String; 2],
    /// The color of those words; `None` if all sides have decided the same.
    color: Option<Color>,
}

pub(crate) fn draw(pen: &mut Pen<'_>) {
    let Pen { em, layout, picture, lang, .. } = *pen;
    let worded = |panel| -> Vec<WordedLine<'_>> {
        let lines = lines_below(panel, picture).into_iter();
        lines.map(|(owner, line)| WordedLine::new(line, owner, picture, lang)).collect()
    };
    let own_lines = worded(pen.panel);
    if own_lines.is_empty() {
        return;
    }

    // All panels get the same columns, font and length of wording, so that their lines differ only
    // where the decisions do.
    let all_lines: Vec<WordedLine<'_>> = picture.panels.iter().flat_map(worded).collect();
    let band = band(pen);
    let top = band.top + PanelLayout::DECISIONS_GAP * em;
    let line_height = ((band.bottom() - top) / line_count(picture) as f64).min(ROOMY_LINE * em);
    let (normal, small) = (Font::normal(Color::Ink), Font::small(Color::Ink));
    let fits = |&(length, font): &(usize, Font)| {
        let [_, left] = column_lefts(pen, &all_lines, font);
        let is_short_enough = |line: &WordedLine<'_>| {
            // The stars make up for the width that the bold words add.
            left + pen.text_width(&line.wordings[length], font) - em <= layout.content.right()
        };
        font.ems * 1.2 * em <= line_height && all_lines.iter().all(is_short_enough)
    };
    let (length, font) =
        [(0, normal), (0, small), (1, normal)].into_iter().find(fits).unwrap_or((1, small));
    let [speaker_left, words_left] = column_lefts(pen, &all_lines, font);

    for (index, line) in (0..).zip(&own_lines) {
        let y = top + (index as f64 + 0.5) * line_height;
        let name_font = Font::normal(Color::Soft).sized(font.ems).bold().align_left();
        if !line.release.is_empty() {
            let position = (layout.content.left, y);
            pen.draw_text(
                ("decision-release", index, 0),
                line.release,
                position,
                font.bold().align_left(),
            );
        }
        pen.draw_text(("speaker", index, 0), &line.speaker, (speaker_left, y), name_font);

        let (words, choice) = split_emphasis(&line.wordings[length]);
        let item =
            pen.draw_text(("decision", index, 0), &words, (words_left, y), font.align_left());
        if let (Shape::Text(text), Some(color)) = (&mut item.shape, line.color) {
            text.emphasis = choice.into_iter().map(|range| (range, color)).collect();
        }

        let words_right = words_left + pen.text_width(&line.wordings[length], font) - 0.5 * em;
        link_to_messages(
            pen,
            index as usize,
            Band { top: y - line_height / 2.0, height: line_height },
            words_right,
        );
    }
}

/// Makes the panel's own line at `index` a button that shows the messages around its decision.
fn link_to_messages(pen: &mut Pen<'_>, index: usize, band: Band, words_right: f64) {
    let Pen { layout, picture, panel, lang, .. } = *pen;
    // A cropped picture has the lines of other panels too.
    if !picture.has_links || picture.grid.only_panel.is_some() {
        return;
    }
    let line = panel.decisions[index];

    let wordings = [format!("{} →", lang.text("sequence-link")), "→".to_owned()];
    let font = Font::small(Color::Kv).bold().align_right();
    let right = layout.content.right();
    pen.draw_first_fitting(
        ("decision-link", index as u64, 0),
        &wordings,
        (right, band.middle()),
        font,
        right - words_right,
    );
    let label = format!("{}. {}", describe(line, pen.naming()), lang.text("sequence-of-decision"));
    pen.add_control(
        ControlRole::Button,
        ClickTarget::Decision(index),
        label,
        Area::new(layout.content, band),
    );
}

/// The room of the lines. It reaches up into the panel if there are more lines than were foreseen.
pub(crate) fn band(pen: &Pen<'_>) -> Band {
    let reserved = pen.layout.decisions;
    let height = match line_count(pen.picture) {
        count @ 2.. => (PanelLayout::DECISIONS_GAP + count as f64 * LOW_LINE) * pen.em,
        _ => 0.0,
    };
    let height = height.max(reserved.height);
    Band { top: reserved.bottom() - height, height }
}

/// Whether the lines have taken the place of the `part` at the bottom of the panel.
pub(crate) fn covers(pen: &Pen<'_>, part: Band) -> bool {
    band(pen).top < part.bottom() - 0.1 * pen.em
}

/// The most lines that any panel has below it.
fn line_count(picture: &Picture) -> usize {
    picture.panels.iter().map(|panel| lines_below(panel, picture).len()).max().unwrap_or(0)
}

/// The lines below `panel`, each with the panel whose decision it is.
fn lines_below<'a>(panel: &'a Panel, picture: &'a Picture) -> Vec<(&'a Panel, DecisionLine)> {
    if picture.grid.only_panel.is_none() {
        return panel.decisions.iter().map(|line| (panel, *line)).collect();
    }
    picture.panels.iter().filter_map(|panel| Some((panel, *panel.decisions.first()?))).collect()
}

/// The x at which the speakers' names begin, and that of the sentences.
fn column_lefts(pen: &Pen<'_>, lines: &[WordedLine<'_>], font: Font) -> [f64; 2] {
    let width = |name: &str| match name {
        "" => 0.0,
        name => pen.text_width(name, font.bold()) + COLUMN_GAP * pen.em,
    };
    let releases = lines.iter().map(|line| width(line.release)).fold(0.0, f64::max);
    let speakers = lines.iter().map(|line| width(&line.speaker)).fold(0.0, f64::max);
    let left = pen.layout.content.left + releases;
    [left, left + speakers]
}

impl<'a> WordedLine<'a> {
    fn new(line: DecisionLine, owner: &'a Panel, picture: &Picture, lang: Lang) -> WordedLine<'a> {
        let mut release = "";
        if let (Some(heading), Some(_)) = (&owner.heading, picture.grid.only_panel) {
            // Beside the speaker, the program's name would read as a second one.
            release = heading.release.trim_start_matches("TiKV ").trim_start_matches("PD ");
        }
        let is_made_in =
            |panel: &Panel| panel.decisions.iter().any(|other| keys(*other) == keys(line));
        let differs = !picture.panels.iter().all(is_made_in);
        let naming = owner.hosts.naming(lang);
        WordedLine {
            release,
            speaker: format!("{}:", speaker(line, naming)),
            wordings: wordings(line, naming),
            color: differs.then(|| side_color(line, owner)),
        }
    }
}

/// The color of a panel's large value. A mistake does not turn green when its harm is repaired.
fn side_color(line: DecisionLine, panel: &Panel) -> Color {
    let is_bug = matches!(line, DecisionLine::Recorded(decision) if is_mistake(decision.choice));
    match panel.measurement.map(|value| value.grade) {
        Some(Grade::Good) if is_bug => Color::Ink,
        Some(Grade::Neutral) | None => Color::Ink,
        Some(grade) => grade.into(),
    }
}

/// Whether a choice is the bug of an incident. It stays one after its harm has been repaired.
fn is_mistake(choice: Choice) -> bool {
    matches!(
        choice,
        Choice::KeptFailedLearner
            | Choice::OmittedOrphan
            | Choice::BlacklistedUnknownStore
            | Choice::RetriedTombstone
            | Choice::WaitedPastTimeout
            | Choice::SkippedTiflash
            | Choice::CanceledSnapshot(_)
            | Choice::WithheldReport
            | Choice::WaitedForLearner(_)
            | Choice::AcceptedDeletion
            | Choice::MovedReplicaFirst
            | Choice::TookStoreForEmpty
            | Choice::TrustedStorage
    )
}

/// A line as one text without its full stop, for screen readers.
pub(crate) fn describe(line: DecisionLine, naming: Naming<'_>) -> String {
    let [long, _] = sentences(line, naming);
    long.trim_end_matches(['.', '\u{3002}']).to_owned()
}

/// The long and the short wording of a line, each after the speaker's name.
pub(super) fn sentences(line: DecisionLine, naming: Naming<'_>) -> [String; 2] {
    wordings(line, naming).map(|wording| {
        let (words, _) = split_emphasis(&wording);
        text!(naming.lang, "decided-by", speaker = speaker(line, naming), words)
    })
}

fn speaker(line: DecisionLine, naming: Naming<'_>) -> String {
    match line.actor() {
        Node::Pd => "PD".to_owned(),
        Node::Store(store) => naming.stores(&[store]),
    }
}

fn wordings(line: DecisionLine, naming: Naming<'_>) -> [String; 2] {
    let store = line.store().map_or_else(String::new, |store| store.to_string());
    keys(line).map(|key| naming.format(key, &[("store", &store)]))
}

/// A wording without its stars, and the ranges of the words that stood between them.
fn split_emphasis(wording: &str) -> (String, Vec<Range<usize>>) {
    let mut words = String::new();
    let mut ranges = Vec::new();
    for (index, piece) in wording.split('*').enumerate() {
        if index % 2 == 1 {
            ranges.push(words.len()..words.len() + piece.len());
        }
        words += piece;
    }
    (words, ranges)
}

/// The keys of the long and the short wording.
fn keys(line: DecisionLine) -> [&'static str; 2] {
    let decision = match line {
        DecisionLine::Recorded(decision) => decision,
        DecisionLine::AddedNoLearner(_) => {
            return ["decided-no-learner", "decided-no-learner-short"];
        }
        DecisionLine::AddedLearner(_) => {
            return ["decided-new-learner", "decided-new-learner-short"];
        }
    };
    let counted = || StoreDeleteCheck::ALL[decision.value];
    match decision.choice {
        Choice::KeptFailedLearner => ["decided-kept-learner", "decided-kept-learner-short"],
        Choice::RemovedFailedLearner => {
            ["decided-removed-learner", "decided-removed-learner-short"]
        }
        Choice::OmittedOrphan => ["decided-omitted-orphan", "decided-omitted-orphan-short"],
        Choice::NamedOrphan => ["decided-named-orphan", "decided-named-orphan-short"],
        Choice::RetriedUnknownStore => ["decided-retried", "decided-retried-short"],
        Choice::BlacklistedUnknownStore => ["decided-blacklisted", "decided-blacklisted-short"],
        Choice::CheckedUnknownStore => ["decided-checked", "decided-checked-short"],
        Choice::DroppedUnknownStore => ["decided-dropped", "decided-dropped-short"],
        Choice::RetriedTombstone => {
            ["decided-tombstone-retried", "decided-tombstone-retried-short"]
        }
        Choice::BlacklistedTombstone => {
            ["decided-tombstone-ended", "decided-tombstone-ended-short"]
        }
        Choice::WaitedPastTimeout => ["decided-past-timeout", "decided-past-timeout-short"],
        Choice::GaveUpAtTimeout => ["decided-at-timeout", "decided-at-timeout-short"],
        Choice::SkippedTiflash => ["decided-skipped-tiflash", "decided-skipped-tiflash-short"],
        Choice::AskedTiflash => ["decided-asked-tiflash", "decided-asked-tiflash-short"],
        Choice::ClearedTiflash => ["decided-cleared-tiflash", "decided-cleared-tiflash-short"],
        Choice::CanceledSnapshot(_) => ["decided-canceled", "decided-canceled-short"],
        Choice::KeptSnapshot(_) => ["decided-kept-snapshot", "decided-kept-snapshot-short"],
        Choice::WithheldReport => ["decided-no-report", "decided-no-report-short"],
        Choice::Reported => ["decided-report", "decided-report-short"],
        Choice::WaitedForLearner(_) => ["decided-awaited-learner", "decided-awaited-learner-short"],
        Choice::CommittedWithoutLearner => {
            ["decided-awaited-voters", "decided-awaited-voters-short"]
        }
        Choice::AcceptedDeletion if counted() == StoreDeleteCheck::AllStores => {
            ["decided-accepted", "decided-accepted-short"]
        }
        Choice::AcceptedDeletion => ["decided-uncounted", "decided-uncounted-short"],
        Choice::RefusedDeletion if counted() == StoreDeleteCheck::TikvStores => {
            ["decided-refused", "decided-refused-short"]
        }
        Choice::RefusedDeletion => ["decided-refused-by-all", "decided-refused-by-all-short"],
        Choice::MovedReplicaFirst => ["decided-move-first", "decided-move-first-short"],
        Choice::AddedLearnerFirst => ["decided-learner-first", "decided-learner-first-short"],
        Choice::TookStoreForEmpty => ["decided-empty", "decided-empty-short"],
        Choice::AwaitedAllRegions => ["decided-awaited-regions", "decided-awaited-regions-short"],
        Choice::TrustedStorage => ["decided-trusted-storage", "decided-trusted-storage-short"],
        Choice::TrustedLeader => ["decided-trusted-leader", "decided-trusted-leader-short"],
    }
}
