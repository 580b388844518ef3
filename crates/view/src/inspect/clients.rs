//! The numbers of clients' requests since the start, by outcome.

use std::collections::BTreeMap;

use sim::Cluster;
use sim::clients::{RequestKind, RequestOutcome};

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
    let mut errors = BTreeMap::new();
    for (ask, error, count) in tally.errors() {
        errors.entry(error.code()).or_insert([0, 0])[ask as usize] += count;
    }
    for (code, counts) in errors {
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
