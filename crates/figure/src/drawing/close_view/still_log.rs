//! Draws the Raft log of a replica that does not follow its leader. The other stacks move up with
//! the leader's log. This one shows the end of the replica's own log, and above it dashed blocks
//! for what it lacks, or one gap with their number if they are many.

use std::ops::Range;

use text::text;
use view::picture::{RegionDetail, ReplicaLog, RowMember};
use view::scene::{Layer, Omission};

use super::log_summary::{LogOffset, LogSummary, MAX_STRANDED_BLOCKS};
use super::log_window::INIT_LOG_INDEX;
use super::region_detail::{MISSING_OPACITY, ReplicaLayout, block_area, entry_id, stack_size};
use crate::drawing::canvas::item::{Area, Color, Depth, ExitAnimation, Paint, Stroke};
use crate::drawing::canvas::pen::{Font, Pen};
use crate::drawing::replicas::replica_symbols;

/// A replica that lacks no more entries than this may merely be behind a slow link.
const MAX_ENTRIES_IN_FLIGHT: u64 = 5;

/// The most places of a stack that stand for missing entries.
const MAX_MISSING_BLOCKS: u64 = 2;

#[derive(Clone, Copy)]
pub(crate) struct StillLog {
    log: ReplicaLog,
    /// See [`ReplicaLog::entries_behind`].
    behind: u64,
    /// Whether a newer leader will replace its uncommitted entries.
    is_deposed: bool,
}

/// The contents of a still log's stack.
struct Stack {
    /// The entries that get a block, from the top down.
    indexes: Vec<u64>,
    /// The number of places above them that stand for missing entries.
    missing: u64,
    /// Whether the number of uncommitted entries stands above them.
    has_label: bool,
}

impl StillLog {
    /// `None` if the member follows its leader closely enough for the stacks' common `indexes`.
    pub(crate) fn new(
        detail: &RegionDetail,
        member: &RowMember,
        logs: &LogSummary,
        indexes: &[u64],
    ) -> Option<StillLog> {
        let log = member.log?;
        let behind = log.entries_behind(logs.committed, detail.blocked_leader);
        let is_deposed = log.own_uncommitted > 0 && (behind > 0 || log.term < logs.highest_term);

        let receives_nothing = member.participation.is_out_of_reach()
            || member.are_entries_dropped
            || (member.is_disk_full && behind > 0);
        // A replica that has returned keeps its old log until the leader has found it.
        let is_far_behind = behind > MAX_ENTRIES_IN_FLIGHT
            && indexes.first().is_some_and(|lowest| log.last_index < *lowest);
        let has_entries = log.last_index > INIT_LOG_INDEX;
        let is_still = receives_nothing || is_deposed || (is_far_behind && has_entries);
        is_still.then_some(StillLog { log, behind, is_deposed })
    }

    pub(crate) fn offset(self) -> Option<LogOffset> {
        (self.behind > 0).then_some(LogOffset::BehindBy(self.behind))
    }

    /// The index of the lowest block, if the log ends in entries that it has appended as a leader
    /// and could not commit.
    pub(crate) fn base_below_uncommitted(self, pen: &Pen<'_>, body: ReplicaLayout) -> Option<u64> {
        if self.log.own_uncommitted == 0 {
            return None;
        }
        self.stack(pen, body).indexes.last().copied()
    }

    /// Divides the stack's places among the log's entries and what stands above them.
    fn stack(self, pen: &Pen<'_>, body: ReplicaLayout) -> Stack {
        let log = self.log;
        let (capacity, pitch) = stack_size(pen, body);
        let shows_indexes = pen.picture.scene.layers.has(Layer::Raft);
        let last_kept = log.last_index - log.own_uncommitted;

        // The number takes the top places of the stack, if that leaves two for blocks.
        let label_places = (0.85 * pen.em / pitch).ceil() as u64;
        let has_label =
            log.own_uncommitted > 0 && capacity >= label_places + 2 && !pen.omits(Omission::Jargon);
        let missing = if log.own_uncommitted > 0 {
            0
        } else {
            self.behind.min(MAX_MISSING_BLOCKS).min(capacity / 2)
        };
        let places = capacity - if has_label { label_places } else { missing };
        let top_index =
            last_kept + log.own_uncommitted.min(MAX_STRANDED_BLOCKS).min(places.div_ceil(2));
        let newest_first = (INIT_LOG_INDEX + 1..=top_index).rev();
        let shown = newest_first
            .filter(|index| shows_indexes || *index > last_kept || !log.is_internal(*index));
        let indexes: Vec<u64> = shown.take(places as usize).collect();
        Stack { indexes, missing, has_label }
    }

    /// Draws the last committed entries, and above them the first uncommitted ones and their
    /// number, or else the first missing ones. `common_height` is the height of the followers'
    /// stacks, if a stranded leader has lowered them.
    pub(crate) fn draw(
        self,
        pen: &mut Pen<'_>,
        detail: &RegionDetail,
        member: &RowMember,
        body: ReplicaLayout,
        common_height: Option<usize>,
    ) {
        let log = self.log;
        let Stack { mut indexes, missing, has_label } = self.stack(pen, body);
        // A replica that is behind must not seem to have more than those that are up to date.
        if let Some(height) = common_height
            && missing > 0
        {
            indexes.truncate(height.saturating_sub(1));
        }
        let (_, pitch) = stack_size(pen, body);
        let shows_indexes = pen.picture.scene.layers.has(Layer::Raft);
        let last_kept = log.last_index - log.own_uncommitted;

        let color = replica_symbols::engine_color(member.engine);
        for (level, &index) in (0..).zip(indexes.iter().rev()) {
            // An uncommitted block has a name of its own, so that it falls out of the stack instead
            // of turning into the new leader's entry with the same index.
            let (name, paint, exit) = if index > last_kept {
                let exit = if self.is_deposed { ExitAnimation::Fall } else { ExitAnimation::Fade };
                ("uncommitted-block", Paint::outline(Color::Warn, Stroke::Thick), exit)
            } else {
                ("block", Paint::fill(color.tint()), ExitAnimation::Fade)
            };
            let id = entry_id(detail, index);
            let area = block_area(pen, member, body, level, pitch);
            pen.draw_rect((name, member.store.0, id), Depth::Mark, area, 0.25, paint).exit = exit;
            if shows_indexes {
                let font = Font::small(Color::Ink);
                pen.draw_text(
                    ("index", member.store.0, id),
                    &index.to_string(),
                    area.center(),
                    font,
                )
                .exit = exit;
            }
        }

        let first_free = indexes.len() as u64;
        self.draw_missing(pen, detail, member, body, first_free..first_free + missing);

        if has_label {
            let above_stack = block_area(pen, member, body, indexes.len() as u64, pitch);
            let position = (above_stack.span.middle(), above_stack.band.bottom() - 0.52 * pen.em);
            let count = log.own_uncommitted;
            let wordings = [
                text!(pen.lang, "picture-uncommitted-count", count),
                text!(pen.lang, "picture-block-uncommitted"),
                format!("+{count}"),
            ];
            let max_width = pen.layout.cards[member.column].width;
            pen.draw_first_fitting(
                ("block-label", member.store.0, 1),
                &wordings,
                position,
                Font::small(Color::Warn),
                max_width,
            );
        }
    }

    /// Draws a dashed block for each missing entry at these `levels` of the stack. If they are too
    /// few, they form one gap with the number, because a reader would count the blocks.
    fn draw_missing(
        self,
        pen: &mut Pen<'_>,
        detail: &RegionDetail,
        member: &RowMember,
        body: ReplicaLayout,
        levels: Range<u64>,
    ) {
        let (_, pitch) = stack_size(pen, body);
        let mut areas: Vec<Area> =
            levels.map(|level| block_area(pen, member, body, level, pitch)).collect();
        if self.behind > areas.len() as u64
            && let (Some(lowest), Some(highest)) = (areas.first(), areas.last())
        {
            let gap = Area::new(lowest.span, highest.band.through(lowest.band));
            areas = vec![gap];
            if gap.band.height >= 0.95 * pen.em && !pen.omits(Omission::Jargon) {
                let entries = text!(pen.lang, "picture-entries", count = self.behind);
                let count = [entries, format!("−{}", self.behind)];
                let name = ("block-label", member.store.0, 2);
                let font = Font::small(Color::Warn);
                pen.draw_first_fitting(name, &count, gap.center(), font, gap.span.width);
            }
        }

        for (index, area) in (self.log.last_index + 1..).zip(areas) {
            let name = ("block", member.store.0, entry_id(detail, index));
            let paint = Paint::outline(Color::Warn, Stroke::Dashed);
            pen.draw_rect(name, Depth::Mark, area, 0.25, paint).opacity = MISSING_OPACITY;
        }
    }
}
