//! The Metrics tab's table of client requests since the start of the run, counted by outcome.

use sim::Cluster;
use sim::clients::{RequestKind, RequestOutcome};
use sim::sorted::SortedSet;

use super::{Block, Tone, plain, toned};
use crate::Lang;
use crate::state::entity::EntityRef;

pub(super) fn blocks(cluster: &Cluster, lang: Lang) -> Vec<Block> {
    vec![felt(cluster, lang)]
}

/// The counts of writes and reads: by outcome, by error code, and then lost writes and queries.
fn felt(cluster: &Cluster, lang: Lang) -> Block {
    let stats = cluster.client_stats();
    let columns = [lang.text("inspect-writes"), lang.text("inspect-reads")];
    let mut block = Block::with_columns(lang.text("inspect-clients"), &columns);

    for outcome in RequestOutcome::ALL {
        let counts = RequestKind::ALL.map(|kind| stats.total(kind, *outcome));
        if counts == [0, 0] {
            continue;
        }
        let (label, tone) = match outcome {
            RequestOutcome::Answered => (lang.text("inspect-answered"), Tone::Good),
            _ => (outcome.name(), Tone::Bad),
        };
        let cell = |count| if count == 0 { plain("–") } else { toned(count, tone) };
        block.row(label, counts.map(cell).to_vec());
    }

    for code in SortedSet::from_iter(stats.errors().map(|(_, error, _)| error.code())) {
        let counts = RequestKind::ALL.map(|column_kind| {
            let matching = stats
                .errors()
                .filter(|(kind, error, _)| *kind == column_kind && error.code() == code);
            matching.map(|(_, _, count)| count).sum::<u64>()
        });
        block.row(format!("ERROR {code}"), counts.map(|count| toned(count, Tone::Bad)).to_vec());
    }
    if stats.lost() > 0 {
        let cells = vec![toned(stats.lost(), Tone::Bad), plain("–")];
        block.row(lang.text("inspect-lost"), cells);
    }

    // Queries are listed in the column of reads.
    let queries = lang.text("inspect-queries");
    if stats.queries_answered() > 0 {
        let label = format!("{queries}: {}", lang.text("inspect-answered"));
        block.row(label, vec![plain("–"), toned(stats.queries_answered(), Tone::Good)]);
    }
    for (table, error, count) in stats.queries_refused() {
        let message = error.to_string();
        let code = message.split(':').next().unwrap_or_default();
        let cells = vec![plain("–"), toned(count, Tone::Bad)];
        block.row(format!("{queries} t{table}: {code}"), cells).of(EntityRef::Table(table));
    }

    if block.rows.is_empty() {
        block.note = Some(lang.text("inspect-no-clients").to_owned());
    }
    block
}
