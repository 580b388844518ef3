//! Fills in a Fluent pattern. A pattern is text with placeables in braces: either a placeholder,
//! `{ $name }`, or a selection among variants, `{ $name -> [key] text … }`.

use std::fmt::Display;

/// The value for each placeholder's name.
type Arguments<'a> = [(&'a str, &'a dyn Display)];

/// The pattern with its placeholders replaced and its selections decided. A placeholder without an
/// argument is printed as its `$name`, so that tests notice it.
pub fn format(pattern: &str, arguments: &Arguments<'_>) -> String {
    let mut out = String::with_capacity(pattern.len());
    let mut rest = pattern;
    while let Some(start) = rest.find('{') {
        let mut before = &rest[..start];
        let len = placeable_len(&rest[start..]);
        let placeable = rest[start..start + len].trim_matches(['{', '}']).trim();
        rest = &rest[start + len..];
        let value = match placeable.split_once("->") {
            // The chosen variant may contain placeables of its own.
            Some((name, variants)) => {
                format(select_variant(variants, &argument_value(name, arguments)), arguments)
            }
            None => argument_value(placeable, arguments),
        };

        // Chinese patterns have spaces around a placeable, since most values are Latin letters or
        // digits. Between two Chinese characters, a space is a mistake.
        if let Some(words) = before.strip_suffix(' ')
            && is_chinese_joint(words, &value)
        {
            before = words;
        }
        if let Some(words) = rest.strip_prefix(' ')
            && is_chinese_joint(&value, words)
        {
            rest = words;
        }
        out.push_str(before);
        out.push_str(&value);
    }
    out.push_str(rest);
    out
}

/// Whether `first` ends with a Chinese character, and `next` begins with one.
fn is_chinese_joint(first: &str, next: &str) -> bool {
    let is_chinese = |c: char| ('\u{4e00}'..='\u{9fff}').contains(&c);
    first.ends_with(is_chinese) && next.starts_with(is_chinese)
}

/// The length of the placeable at the start of `text`, including its closing brace.
fn placeable_len(text: &str) -> usize {
    let mut depth = 0;
    for (index, byte) in text.bytes().enumerate() {
        match byte {
            b'{' => depth += 1,
            b'}' if depth == 1 => return index + 1,
            b'}' => depth -= 1,
            _ => {}
        }
    }
    text.len()
}

/// The value for a `$name`, or the placeholder itself if there is no such argument.
fn argument_value(placeholder: &str, arguments: &Arguments<'_>) -> String {
    let name = placeholder.trim().trim_start_matches('$');
    let argument = arguments.iter().find(|(argument_name, _)| *argument_name == name);
    argument.map_or_else(|| placeholder.to_owned(), |(_, value)| value.to_string())
}

/// The text of the variant, among lines of `[key] text`, whose key is `value`. The value 1 has the
/// key `one`. Without a match, the default variant, which is marked with `*`.
fn select_variant<'a>(variants: &'a str, value: &str) -> &'a str {
    let name = if value == "1" { "one" } else { value };
    let mut default = "";
    for variant in variants.split("\n").map(str::trim) {
        let (is_default, variant) = match variant.strip_prefix("*[") {
            Some(variant) => (true, variant),
            None => (false, variant.strip_prefix('[').unwrap_or_default()),
        };
        let Some((key, text)) = variant.split_once(']') else { continue };
        if key.trim() == name {
            return text.trim();
        }
        if is_default {
            default = text.trim();
        }
    }
    default
}

#[cfg(test)]
mod tests {
    use super::format;

    #[test]
    fn placeholders_are_filled_in() {
        let text = format("Store { $store } left {$region}.", &[("store", &5), ("region", &"r1")]);
        assert_eq!(text, "Store 5 left r1.");
        assert_eq!(format("{ $unknown }", &[]), "$unknown");
    }

    #[test]
    fn no_space_is_left_between_chinese_characters() {
        let fill = |value: &str| format("以及 { $table } 的数据", &[("table", &value)]);
        assert_eq!(fill("db.t"), "以及 db.t 的数据");
        assert_eq!(fill("表 103"), "以及表 103 的数据");
        assert_eq!(fill("2 张表"), "以及 2 张表的数据");
        assert_eq!(format("{ $a } { $b }", &[("a", &"甲"), ("b", &"乙")]), "甲 乙");
    }

    #[test]
    fn a_selection_takes_the_variant_of_the_value_or_the_default() {
        let pattern = "{ $n ->\n    [one] { $n } region\n   *[other] { $n } regions\n} left";
        assert_eq!(format(pattern, &[("n", &1)]), "1 region left");
        assert_eq!(format(pattern, &[("n", &21)]), "21 regions left");
        let pattern = "{ $role ->\n    [leader] It leads\n   *[other] It follows\n}";
        assert_eq!(format(pattern, &[("role", &"leader")]), "It leads");
    }
}
