//! Suggests the known words that are closest to a misspelled one, as pd-ctl does.

use crate::read::error::{ParseError, Problem};
use crate::read::words::Word;

/// The error that `word` is not a subcommand of `of`, with suggestions from `known`.
pub(crate) fn unknown_command(word: Word<'_>, of: &str, known: &[impl AsRef<str>]) -> ParseError {
    let near = similar_words(word.text, known);
    word.error(Problem::UnknownCommand { word: word.text.to_owned(), of: of.to_owned(), near })
}

/// The `known` words most like `word`: those that begin with it, or are at most two edits away,
/// which is cobra's rule.
fn similar_words(word: &str, known: &[impl AsRef<str>]) -> Vec<String> {
    let word = word.to_ascii_lowercase();
    let distance_to =
        |name: &str| if name.starts_with(&word) { 0 } else { edit_distance(&word, name) };
    let names = known.iter().map(AsRef::as_ref);
    let distances: Vec<(usize, &str)> = names.map(|name| (distance_to(name), name)).collect();

    // Keep only the closest words, so that weaker matches do not bury them. There must be fewer
    // edits than letters: two edits would turn a word of two letters into any other such word.
    let limit = word.len().min(3);
    let smallest = distances.iter().map(|(distance, _)| *distance).min();
    let nearest =
        distances.iter().filter(|(distance, _)| Some(*distance) == smallest && *distance < limit);
    nearest.map(|(_, name)| (*name).to_owned()).collect()
}

/// The Levenshtein distance. A much longer `a` is cut short first, because only distances below 3
/// matter.
fn edit_distance(a: &str, b: &str) -> usize {
    let b: Vec<char> = b.chars().collect();
    let a: Vec<char> = a.chars().take(b.len() + 3).collect();

    // `row[j]` is the distance between the part of `a` read so far and the first `j` chars of `b`.
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for (i, from) in a.iter().enumerate() {
        let mut diagonal = row[0];
        row[0] = i + 1;
        for (j, to) in b.iter().enumerate() {
            let replaced = diagonal + usize::from(from != to);
            diagonal = row[j + 1];
            row[j + 1] = replaced.min(row[j] + 1).min(diagonal + 1);
        }
    }
    row[b.len()]
}
