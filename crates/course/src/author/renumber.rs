//! Replaces the store IDs and addresses in a draft's scenario file by placeholders such as `{S3}`,
//! so that each learner's variant has other IDs.

use commands::words::List;
use sim::sorted::SortedSet;

use crate::named_stores::names_store;

/// How far the IDs of a variant can lie beyond the author's.
const MAX_ID_SHIFT: u64 = 90;

/// Rewrites the draft with `{S3}` for store 3, and adds a `vary` line. Variant 0 has the author's
/// IDs. Other variants keep their order and adjacency, so that a store which a learner adds gets
/// the expected ID.
pub(super) fn with_varied_stores(draft: &str) -> String {
    let store_lines: Vec<StoreLine<'_>> = draft.lines().filter_map(parse_store_line).collect();
    let ids: SortedSet<u64> = store_lines.iter().flat_map(|line| &line.ids).copied().collect();
    let Some(max_id) = ids.last() else { return draft.to_owned() };

    let names: Vec<String> = ids.iter().map(|id| format!("S{id}")).collect();
    let author_ids: Vec<&u64> = ids.iter().collect();
    let further_ids = format!("{}..{}", max_id + 1, max_id + MAX_ID_SHIFT);
    let mut vary_line =
        Some(format!("vary {} from {},{further_ids} in a row\n", List(&names), List(&author_ids)));

    let mut out = String::new();
    for line in draft.lines() {
        if (line.starts_with("seed ") || line.starts_with("store "))
            && let Some(vary_line) = vary_line.take()
        {
            out.push_str(&vary_line);
        }
        push_with_placeholders(&mut out, line, &ids);
    }

    // TiUP names a store by its address, so that has to vary too.
    for StoreLine { ids, engine, address } in store_lines {
        if let ([id], Some(address)) = (ids.as_slice(), address) {
            let port = address.rsplit(':').next().unwrap_or_default();
            out = replace_word(&out, address, &format!("{engine}-{{S{id}}}:{port}"));
        }
    }
    out
}

/// Undoes [`with_varied_stores`]: gives each `{S3}` the author's ID, and drops the `vary` line.
pub(super) fn with_fixed_stores(draft: &str) -> String {
    let Some(vary_line) = draft.split_inclusive('\n').find(|line| line.starts_with("vary S"))
    else {
        return draft.to_owned();
    };
    let names = vary_line.split(' ').nth(1).unwrap_or_default().split(',');
    let mut fixed = draft.replacen(vary_line, "", 1);
    for id in names.filter_map(|name| name.strip_prefix('S')) {
        fixed = fixed.replace(&format!("{{S{id}}}"), id);
    }
    fixed
}

/// Appends `line` to `out`, with `{S3}` wherever the number 3 refers to one of `store_ids`.
fn push_with_placeholders(out: &mut String, line: &str, store_ids: &SortedSet<u64>) {
    let mut copied_until = 0;
    for (offset, number) in standalone_numbers(line) {
        if number.parse().is_ok_and(|id| store_ids.contains(&id)) && is_store_id(line, offset) {
            out.extend([&line[copied_until..offset], "{S", number, "}"]);
            copied_until = offset + number.len();
        }
    }
    out.extend([&line[copied_until..], "\n"]);
}

/// A `store` or `add store` line. PD chooses the IDs of stores that have no such line.
struct StoreLine<'a> {
    ids: Vec<u64>,
    engine: &'a str,
    address: Option<&'a str>,
}

/// Parses `store IDS ENGINE … [address ADDRESS]`, or the `add store` command of the same form.
fn parse_store_line(line: &str) -> Option<StoreLine<'_>> {
    let mut words = line.strip_prefix("store ").or(line.strip_prefix("    add store "))?.split(' ');
    let ids = words.next()?.split(',').filter_map(|id| id.parse().ok()).collect();
    let engine = words.next()?;
    let address = words.skip_while(|word| *word != "address").nth(1);
    Some(StoreLine { ids, engine, address })
}

/// Replaces `from` by `to` wherever it is not part of a longer name or number.
fn replace_word(text: &str, from: &str, to: &str) -> String {
    let mut out = String::new();
    let mut copied_until = 0;
    for (offset, _) in text.match_indices(from) {
        let is_inside_word = text[..offset]
            .ends_with(|c: char| c.is_ascii_alphanumeric() || ".-".contains(c))
            || text[offset + from.len()..].starts_with(|c: char| c.is_ascii_digit());
        if !is_inside_word {
            out.extend([&text[copied_until..offset], to]);
            copied_until = offset + from.len();
        }
    }
    out + &text[copied_until..]
}

fn is_prose(line: &str) -> bool {
    ["title ", "text ", "hint ", "say "].iter().any(|keyword| line.starts_with(keyword))
}

/// The standalone numbers in a line, each with its byte offset. Digits inside a word, an address, a
/// version or a percentage do not count.
fn standalone_numbers(line: &str) -> impl Iterator<Item = (usize, &str)> {
    let is_digit = |c: char| c.is_ascii_digit();
    line.match_indices(is_digit).filter_map(move |(offset, _)| {
        let (before, rest) = line.split_at(offset);
        let after = rest.trim_start_matches(is_digit);
        let is_attached = before
            .ends_with(|c: char| c.is_ascii_alphanumeric() || ".:-_".contains(c))
            || after.starts_with(|c: char| c.is_ascii_alphabetic() || c == '%')
            || after.strip_prefix('.').is_some_and(|rest| rest.starts_with(is_digit));
        (!is_attached).then(|| (offset, &rest[..rest.len() - after.len()]))
    })
}

/// Whether the number at this byte offset of a scenario file's line refers to a store.
fn is_store_id(line: &str, offset: usize) -> bool {
    // In a list such as `1,2,3`, the words before the whole list decide.
    let before = line[..offset].trim_end_matches(|c: char| c.is_ascii_digit() || c == ',');
    if is_prose(line) {
        return prose_ends_with_store(before);
    }

    if line.starts_with("look ") {
        return before.ends_with(" on ") || line[..offset].contains(" hide ");
    }

    // A Region's peer is written as `PEER@STORE`, or as its store alone.
    let last_word = before.split(' ').rfind(|word| word.starts_with(char::is_alphabetic));
    if matches!(last_word, Some("voters" | "learners")) && line.contains("voters ") {
        return !line[offset..].trim_start_matches(|c: char| c.is_ascii_digit()).starts_with('@');
    }

    // The cluster's definition is not indented, except for the peers of a Region.
    let is_peer_list =
        ["voters ", "learners "].iter().any(|role| line.trim_start().starts_with(role));
    if is_peer_list || !line.starts_with(' ') {
        return before == "store "
            || ["@", "leader ", "missing "].iter().any(|marker| before.ends_with(marker));
    }
    parses_as_store_id(line, offset)
}

/// Whether a number that follows this prose names a store, as after "stores 1 and ".
fn prose_ends_with_store(prose: &str) -> bool {
    let is_list_char = |c: char| c.is_ascii_digit() || " ,、和与".contains(c);
    let prose = prose.to_lowercase().replace(" and ", ",");
    let before_list = prose.trim_end_matches(is_list_char).trim_end_matches('s');
    // The picture labels a store by its engine, so authors do too.
    ["store", "tikv", "tiflash"].iter().any(|noun| before_list.ends_with(noun))
}

/// Whether the number at `offset` of a command or goal is a store ID. Only the grammar knows, so
/// this parses the line with a sentinel in place of the number, and looks for that store.
fn parses_as_store_id(line: &str, offset: usize) -> bool {
    const SENTINEL: u64 = 987_654_321;
    let (before, rest) = line.split_at(offset);
    let after = rest.trim_start_matches(|c: char| c.is_ascii_digit());
    let probe = format!("{before}{SENTINEL}{after}");

    // A goal is a condition, which parses as part of a wait.
    let as_wait = format!("wait until {}", probe.trim_start().trim_start_matches("not "));
    let parsed = commands::parse(&probe).or_else(|_| commands::parse(&as_wait));
    parsed.is_ok_and(|request| names_store(&request, sim::StoreId(SENTINEL)))
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_the_stores_of_a_command_or_a_goal_vary() {
        for expected in [
            "stop store {S2},{S3}",
            "cut {S2} {S3}",
            "pd-ctl store {S2}",
            "pd-ctl region 2",
            "pd-ctl config set max-replicas 3",
            "pd-ctl operator add transfer-peer 2 {S2} {S3}",
            "tikv-ctl --data-dir /tikv/{S2}/data unsafe-recover remove-fail-stores -s {S3} -r 2",
            "not {S2} blacklists {S3}",
            "dead peers at least 2",
        ] {
            let line = expected.replace("{S2}", "2").replace("{S3}", "3");
            let varied = super::with_varied_stores(&format!("store 2,3 tikv\n    {line}\n"));
            assert_eq!(varied.lines().last().map(str::trim), Some(expected));
        }
    }

    #[test]
    fn a_store_varies_under_the_label_that_the_picture_gives_it() {
        let draft = "seed 1\nstore 2,8 tikv\nhint en TiKV 2 runs TiKV 8.5.2, and has 2 leaders\n";
        let varied = super::with_varied_stores(draft);
        assert!(varied.contains("TiKV {S2} runs TiKV 8.5.2, and has 2 leaders"), "{varied}");
    }
}
