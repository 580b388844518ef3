//! Replaces the store IDs and addresses in a draft by names that vary.

use commands::words::List;
use sim::sorted::SortedSet;

/// How far the IDs of a variant can lie beyond the author's.
const SHIFTS: u64 = 90;

/// The draft with `{S3}` for store 3, and a `vary` line. Variant 0 has the author's IDs. The others
/// keep their order and neighbours, so a store that a learner adds gets the expected ID.
pub(super) fn with_varied_stores(draft: &str) -> String {
    let stores = Vec::from_iter(draft.lines().filter_map(declared));
    let ids: SortedSet<u64> = stores.iter().flat_map(|(ids, _)| ids).copied().collect();
    let Some(last) = ids.last() else { return draft.to_owned() };
    let names = Vec::from_iter(ids.iter().map(|id| format!("S{id}")));
    let (own, more) = (Vec::from_iter(&ids), format!("{}..{}", last + 1, last + SHIFTS));
    let mut vary = Some(format!("vary {} from {},{more} in a row\n", List(&names), List(&own)));

    let mut out = String::new();
    for line in draft.lines() {
        out.extend(vary.take_if(|_| line.starts_with("seed ")));
        let mut copied = 0;
        for (at, number) in numbers(line) {
            if number.parse().is_ok_and(|id| ids.contains(&id)) && is_store(line, at) {
                out.extend([&line[copied..at], "{S", number, "}"]);
                copied = at + number.len();
            }
        }
        out.extend([&line[copied..], "\n"]);
    }
    // TiUP names a store by its address, so that has to vary too.
    for (ids, address) in stores {
        if let ([id], Some((engine, address))) = (ids.as_slice(), address) {
            let port = address.rsplit(':').next().unwrap_or_default();
            out = replace_word(&out, address, &format!("{engine}-{{S{id}}}:{port}"));
        }
    }
    out
}

/// A store's engine and address.
type Address<'a> = (&'a str, &'a str);

/// The stores of a `store` or `add store` line. PD chooses the IDs of all others.
fn declared(line: &str) -> Option<(Vec<u64>, Option<Address<'_>>)> {
    let mut words = line.strip_prefix("store ").or(line.strip_prefix("    add store "))?.split(' ');
    let ids = words.next()?.split(',').filter_map(|id| id.parse().ok()).collect();
    let engine = words.next()?;
    Some((ids, words.skip_while(|word| *word != "address").nth(1).map(|at| (engine, at))))
}

/// Replaces `from` where it is not part of a longer name or number.
fn replace_word(text: &str, from: &str, to: &str) -> String {
    let (mut out, mut copied) = (String::new(), 0);
    for (at, _) in text.match_indices(from) {
        let is_part = text[..at].ends_with(|c: char| c.is_ascii_alphanumeric() || ".-".contains(c))
            || text[at + from.len()..].starts_with(|c: char| c.is_ascii_digit());
        if !is_part {
            out.extend([&text[copied..at], to]);
            copied = at + from.len();
        }
    }
    out + &text[copied..]
}

fn is_prose(line: &str) -> bool {
    ["title ", "text ", "hint "].iter().any(|keyword| line.starts_with(keyword))
}

/// The numbers of a line that are no part of a word or an address, each with its offset.
fn numbers(line: &str) -> impl Iterator<Item = (usize, &str)> {
    let is_digit = |c: char| c.is_ascii_digit();
    line.match_indices(is_digit).filter_map(move |(at, _)| {
        let (before, rest) = line.split_at(at);
        let after = rest.trim_start_matches(is_digit);
        let is_joined = before.ends_with(|c: char| c.is_ascii_alphanumeric() || ".:-_".contains(c))
            || after.starts_with(|c: char| c.is_ascii_alphabetic() || c == '%')
            || after.strip_prefix('.').is_some_and(|rest| rest.starts_with(is_digit));
        (!is_joined).then(|| (at, &rest[..rest.len() - after.len()]))
    })
}

/// Whether the number at this offset names a store.
fn is_store(line: &str, at: usize) -> bool {
    // The earlier members of a list do not matter.
    let before = line[..at].trim_end_matches(|c: char| c.is_ascii_digit() || c == ',');
    if is_prose(line) {
        let is_list = |c: char| c.is_ascii_digit() || " ,、和与".contains(c);
        let before = before.to_lowercase().replace(" and ", ",");
        let word = before.trim_end_matches(is_list).trim_end_matches('s');
        // The picture labels a store by its engine.
        return ["store", "tikv", "tiflash"].iter().any(|name| word.ends_with(name));
    }
    let is_member = ["voters ", "learners "].iter().any(|it| line.trim_start().starts_with(it));
    if is_member || !line.starts_with(' ') {
        return before == "store "
            || ["@", "leader ", "missing "].iter().any(|it| before.ends_with(it));
    }
    let line = |number: &str| {
        let after = line[at..].trim_start_matches(|c: char| c.is_ascii_digit());
        format!("{}{number}{after}", &line[..at])
    };
    // Only the grammar knows what a number means, so it reads the line with a telltale one.
    let typed = line("987654321");
    let as_wait = format!("wait until {}", typed.trim_start().trim_start_matches("not "));
    let read = commands::parse(&typed).or_else(|_| commands::parse(&as_wait));
    read.is_ok_and(|read| format!("{read:?}").contains(&format!("{:?}", sim::StoreId(987_654_321))))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_store_varies_under_the_label_that_the_picture_gives_it() {
        let draft = "seed 1\nstore 2,8 tikv\nhint en TiKV 2 runs TiKV 8.5.2, and has 2 leaders\n";
        let varied = super::with_varied_stores(draft);
        assert!(varied.contains("TiKV {S2} runs TiKV 8.5.2, and has 2 leaders"), "{varied}");
    }
}
