//! Finds the private parts of a command that is kept as it was written, such as a `manual` one.
//! No parser has read it, so only the signs around a word tell what the word is.

/// The texts that stand before a host. A member of PD is usually named after its host.
const BEFORE_HOST: [&str; 6] = ["://", "ssh ", " -h ", "--host ", "--host=", "member delete name "];

pub(super) fn is_in_host(c: char) -> bool {
    c.is_ascii_alphanumeric() || "-_.".contains(c)
}

/// The hosts of `ssh HOST`, `USER@HOST`, `HOST:PORT`, a URL, and the like.
pub(super) fn hosts(command: &str) -> Vec<&str> {
    let mut hosts = Vec::new();
    let mut start = 0;
    for part in command.split_inclusive(|c| !is_in_host(c)) {
        let word = part.trim_end_matches(|c| !is_in_host(c));
        if word.starts_with(char::is_alphanumeric)
            && is_host_between(&command[..start], &command[start + word.len()..])
        {
            hosts.push(word);
        }
        start += part.len();
    }
    hosts
}

fn is_host_between(before: &str, after: &str) -> bool {
    // The word is the scheme of a URL, or a user.
    let rest_of_address = after.split([' ', '/']).next().unwrap_or_default();
    if after.starts_with("://") || rest_of_address.contains('@') {
        return false;
    }

    const MIN_PORT_DIGITS: usize = 4;
    let port = after.strip_prefix(':').unwrap_or_default();
    let has_port = port.bytes().take_while(u8::is_ascii_digit).count() >= MIN_PORT_DIGITS;
    let has_user = before.strip_suffix('@').is_some_and(|user| user.ends_with(is_in_host));
    has_port || has_user || BEFORE_HOST.iter().any(|text| before.ends_with(text))
}

/// The command without its comment, in the shell's form or after an SQL statement.
pub(super) fn without_comment(command: &str) -> &str {
    let command = commands::without_comment(command);
    command.find("; -- ").map_or(command, |semicolon| &command[..=semicolon])
}

/// The command without the `USER@` or `USER:PASSWORD@` before each host.
pub(super) fn without_users(command: &str) -> String {
    let mut kept = String::new();
    let mut rest = command;
    while let Some((before, after)) = rest.split_once('@') {
        let before_user = before.trim_end_matches(|c| !" /=,'\"".contains(c));
        kept.push_str(before_user);
        // Without a user, the sign means something else, as in `curl -d @rules.json`.
        if before_user == before {
            kept.push('@');
        }
        rest = after;
    }
    kept + rest
}
