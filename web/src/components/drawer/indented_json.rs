//! Indents an answer that a tool prints as one long line of JSON. The stylesheet generates the line
//! breaks, so a copy of the text has the tool's own bytes.

use std::ops::RangeInclusive;

use yew::{Html, html};

/// A shorter answer is readable as it is. A longer one would need too many elements.
const INDENTED_BYTES: RangeInclusive<usize> = 60..=40_000;

pub(super) fn is_worth_indenting(text: &str) -> bool {
    let is_json = text.starts_with("{\"") || text.starts_with("[{\"");
    is_json && INDENTED_BYTES.contains(&text.len()) && text.lines().count() == 1
}

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) json: String,
}

pub(crate) fn indented_json(props: &Props) -> Html {
    html! {
        <pre class="indented">
            { for split_into_lines(&props.json).into_iter().map(|(depth, line)| html! {
                <span data-indent={"  ".repeat(depth)}>{ line }</span>
            }) }
        </pre>
    }
}

/// Cuts JSON where a pretty printer begins a line, and gives each piece its depth of nesting.
fn split_into_lines(json: &str) -> Vec<(usize, &str)> {
    let mut lines = Vec::new();
    let mut depth: usize = 0;
    let mut line_start = 0;
    let mut is_in_string = false;
    let mut bytes = json.bytes().enumerate().peekable();
    while let Some((index, byte)) = bytes.next() {
        let (line_end, next_depth) = match byte {
            b'\\' => {
                bytes.next();
                continue;
            }
            b'"' => {
                is_in_string = !is_in_string;
                continue;
            }
            _ if is_in_string => continue,
            // An empty object or array stays on its line.
            b'{' | b'[' if bytes.next_if(|(_, next)| matches!(next, b'}' | b']')).is_some() => {
                continue;
            }
            b'{' | b'[' => (index + 1, depth + 1),
            b',' => (index + 1, depth),
            b'}' | b']' => (index, depth.saturating_sub(1)),
            _ => continue,
        };
        lines.push((depth, &json[line_start..line_end]));
        line_start = line_end;
        depth = next_depth;
    }
    lines.push((depth, &json[line_start..]));
    lines
}

#[cfg(test)]
mod tests {
    use super::split_into_lines;

    #[test]
    fn json_is_cut_between_its_values_and_never_in_a_string() {
        let lines = [
            (0, "{"),
            (1, r#""key":"a\",{é","#),
            (1, r#""down":[],"#),
            (1, r#""peers":["#),
            (2, "1"),
            (1, "]"),
            (0, "}"),
        ];
        assert_eq!(split_into_lines(&lines.map(|(_, line)| line).concat()), lines);
    }
}
