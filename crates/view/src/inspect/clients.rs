//! The Metrics tab's table of client requests since the start of the run, counted by outcome.

use sim::clients::{RequestKind, RequestOutcome};
use sim::sorted::SortedSet;
use sim::{ClientStats, Cluster};

use super::{InspectorBlock, Tone, plain_cell, toned_cell};
use crate::Lang;
use crate::state::entity::EntityRef;

pub(super) fn blocks(cluster: &Cluster, lang: Lang) -> Vec<InspectorBlock> {
    vec![requests_block(cluster, lang)]
}

/// The table of client requests, with a column for writes and one for reads.
fn requests_block(cluster: &Cluster, lang: Lang) -> InspectorBlock {
    let stats = cluster.client_stats();
    let columns = [lang.text("inspect-writes"), lang.text("inspect-reads")];
    let mut block = InspectorBlock::with_columns(lang.text("inspect-clients"), &columns);

    add_outcome_rows(&mut block, stats, lang);
    add_error_rows(&mut block, stats);
    if stats.lost() > 0 {
        // Only writes can be lost.
        let cells = vec![toned_cell(stats.lost(), Tone::Bad), plain_cell("–")];
        block.add_row(lang.text("inspect-lost"), cells);
    }
    add_query_rows(&mut block, stats, lang);

    if block.rows.is_empty() {
        block.note = Some(lang.text("inspect-no-clients").to_owned());
    }
    block
}

/// Adds a row for each outcome that has occurred, with its number of writes and of reads.
fn add_outcome_rows(block: &mut InspectorBlock, stats: &ClientStats, lang: Lang) {
    for outcome in RequestOutcome::ALL {
        let counts = RequestKind::ALL.map(|kind| stats.total(kind, *outcome));
        if counts == [0, 0] {
            continue;
        }
        let (label, tone) = match outcome {
            RequestOutcome::Answered => (lang.text("inspect-answered"), Tone::Good),
            _ => (outcome.name(), Tone::Bad),
        };
        let cell = |count| if count == 0 { plain_cell("–") } else { toned_cell(count, tone) };
        block.add_row(label, counts.map(cell).to_vec());
    }
}

/// Adds a row for each SQL error code that clients have got, with its number of writes and reads.
fn add_error_rows(block: &mut InspectorBlock, stats: &ClientStats) {
    let codes: SortedSet<_> = stats.errors().map(|(_, error, _)| error.code()).collect();
    for code in codes {
        let counts = RequestKind::ALL.map(|column_kind| {
            let matching = stats
                .errors()
                .filter(|(kind, error, _)| *kind == column_kind && error.code() == code);
            matching.map(|(_, _, count)| count).sum::<u64>()
        });
        let cells = counts.map(|count| toned_cell(count, Tone::Bad)).to_vec();
        block.add_row(format!("ERROR {code}"), cells);
    }
}

/// Adds the queries on TiFlash: a row for the answered ones, and a row for each table and error.
/// Queries only read, so the column of writes gets a dash.
fn add_query_rows(block: &mut InspectorBlock, stats: &ClientStats, lang: Lang) {
    let queries = lang.text("inspect-queries");
    if stats.queries_answered() > 0 {
        let label = format!("{queries}: {}", lang.text("inspect-answered"));
        let cells = vec![plain_cell("–"), toned_cell(stats.queries_answered(), Tone::Good)];
        block.add_row(label, cells);
    }
    for (table, error, count) in stats.queries_refused() {
        let message = error.to_string();
        // Only the error's code, which precedes the colon, fits into the label.
        let code = message.split(':').next().unwrap_or_default();
        let cells = vec![plain_cell("–"), toned_cell(count, Tone::Bad)];
        block
            .add_row(format!("{queries} t{table}: {code}"), cells)
            .link_to(EntityRef::Table(table));
    }
}
