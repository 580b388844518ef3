//! The fuzzy matching by which the command palette ranks its entries.

/// The scores of a typed word that occurs as a whole word, as the start of one, or inside one.
const WHOLE_WORD_SCORE: i32 = 40;
const WORD_START_SCORE: i32 = 32;
const SUBSTRING_SCORE: i32 = 18;

/// How well `text` matches all typed `words`, both in lower case. Higher is better. `None` if some
/// word is not in the text, not even as letters with gaps.
pub fn score(words: &[&str], text: &str) -> Option<i32> {
    const BYTES_PER_PENALTY_POINT: usize = 8;
    const MAX_LENGTH_PENALTY: i32 = 12;
    if words.is_empty() {
        return Some(0);
    }

    let mut total = 0;
    for word in words {
        total += word_score(word, text)?;
    }
    // Of two texts that match equally well, the shorter one wins.
    let length_penalty = i32::try_from(text.len() / BYTES_PER_PENALTY_POINT).unwrap_or(0);
    Some(total - length_penalty.min(MAX_LENGTH_PENALTY))
}

/// How well one typed word matches `text`: best as a whole word, and worst as letters with gaps.
fn word_score(word: &str, text: &str) -> Option<i32> {
    const MIN_FUZZY_LETTERS: usize = 3;
    // Only ASCII separates words: Chinese texts have no separators between theirs.
    let is_separator = |c: char| c.is_ascii() && !c.is_ascii_alphanumeric();
    let is_word_start = |index: &usize| text[..*index].chars().next_back().is_none_or(is_separator);
    let is_word_end = |index: usize| text[index..].chars().next().is_none_or(is_separator);

    let occurrences: Vec<usize> = text.match_indices(word).map(|(start, _)| start).collect();
    if occurrences.iter().any(|start| is_word_start(start) && is_word_end(start + word.len())) {
        return Some(WHOLE_WORD_SCORE);
    }
    if occurrences.iter().any(is_word_start) {
        return Some(WORD_START_SCORE);
    }
    if !occurrences.is_empty() {
        return Some(SUBSTRING_SCORE);
    }

    // Last, try the letters with gaps, from the start of a word. A number is an ID and must match
    // without gaps, and a very short word would match almost anything.
    let has_digit = word.chars().any(|c| c.is_ascii_digit());
    if has_digit || !word.is_ascii() || word.len() < MIN_FUZZY_LETTERS {
        return None;
    }
    let first_letter = word.chars().next()?;
    let starts = text.match_indices(first_letter).map(|(start, _)| start).filter(is_word_start);
    starts.filter_map(|start| subsequence_score(word, &text[start..])).max()
}

/// The score of `word` if its letters occur in `text` in order, with few gaps between them.
fn subsequence_score(word: &str, text: &str) -> Option<i32> {
    const BASE_SCORE: i32 = 10;
    const GAP_PENALTY: i32 = 3;
    const MAX_GAPS: i32 = 2;

    let mut letters = text.char_indices();
    let mut previous_index = None;
    let mut gaps = 0;
    for wanted in word.chars() {
        let (index, _) = letters.find(|(_, letter)| *letter == wanted)?;
        if previous_index.is_some_and(|previous| index > previous + 1) {
            gaps += 1;
        }
        previous_index = Some(index);
    }
    (gaps <= MAX_GAPS).then_some(BASE_SCORE - GAP_PENALTY * gaps)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whole_words_fit_better_than_beginnings_and_those_better_than_scattered_letters() {
        let text = "store 5 stop the process stop store 5";
        let fits = ["stop", "proc", "rocess", "stp"].map(|word| score(&[word], text));
        let fits: Vec<i32> = fits.into_iter().map(|fit| fit.expect("it fits")).collect();
        assert!(fits.is_sorted_by(|a, b| a > b), "{fits:?}");
    }

    #[test]
    fn every_word_has_to_fit_and_numbers_exactly() {
        let text = "region 52894 split it in the middle";
        assert!(score(&["split", "52894"], text).is_some());
        assert_eq!(score(&["split", "52973"], text), None);
        assert_eq!(score(&["sp", "524"], text), None);
        assert_eq!(score(&["zzz"], text), None);
        assert_eq!(score(&[], text), Some(0));
    }

    #[test]
    fn chinese_is_found_by_its_characters() {
        assert!(score(&["进程"], "store 5 停止进程 stop store 5").is_some());
        assert_eq!(score(&["磁盘"], "store 5 停止进程"), None);
    }
}
