//! The numbers of clients' requests since the start, by outcome.

use sim::Cluster;
use sim::clients::{RequestKind, RequestOutcome};
use sim::sorted::SortedSet;

use super::{Block, Tone, plain, toned};
use crate::Lang;
use crate::state::entity::EntityRef;

pub(super) fn blocks(cluster: &Cluster, lang: Lang) -> Vec<Block> {
    vec![felt(cluster, lang)]
}

fn felt(cluster: &Cluster, lang: Lang) -> Block {
    let tally = cluster.client_stats();
    let words = ["inspect-writes", "inspect-reads"];
    let mut block =
        Block::with_columns(lang.text("inspect-clients"), &words.map(|word| lang.text(word)));
    for outcome in RequestOutcome::ALL {
        let counts = RequestKind::ALL.map(|ask| tally.total(ask, *outcome));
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
    for code in SortedSet::from_iter(tally.errors().map(|(_, error, _)| error.code())) {
        let counts = RequestKind::ALL.map(|kind| {
            let own = tally.errors().filter(|(ask, error, _)| *ask == kind && error.code() == code);
            own.map(|(_, _, count)| count).sum::<u64>()
        });
        block.row(format!("ERROR {code}"), counts.map(|count| toned(count, Tone::Bad)).to_vec());
    }
    if 0 < tally.lost() {
        let cells = vec![toned(tally.lost(), Tone::Bad), plain("–")];
        block.row(lang.text("inspect-lost"), cells);
    }
    let queries = lang.text("inspect-queries");
    if 0 < tally.queries_answered() {
        let label = format!("{queries}: {}", lang.text("inspect-answered"));
        block.row(label, vec![plain("–"), toned(tally.queries_answered(), Tone::Good)]);
    }
    for (table, error, count) in tally.queries_refused() {
        let text = error.to_string();
        let code = text.split(':').next().unwrap_or_default();
        let row = block
            .row(format!("{queries} t{table}: {code}"), vec![plain("–"), toned(count, Tone::Bad)]);
        row.of(EntityRef::Table(table));
    }
    if block.rows.is_empty() {
        block.note = Some(lang.text("inspect-no-clients").to_owned());
    }
    block
}
