//! Recognizes that a tool has printed an error in place of its answer, as text or as JSON.
//! `cluster_snapshot::errors` knows what the common ones mean.

use super::syntax::json::Value;

/// How tools begin their errors, and a person's sentence hardly does.
const ERROR_PREFIXES: [&str; 13] = [
    // TiUP, pd-ctl, and PD's HTTP errors.
    "Error: ",
    "Failed to get ",
    "Failed! ",
    "[50",
    // The ways to the cluster: curl, a proxy, ssh and kubectl.
    "curl: (",
    "<head><title>50",
    "<html><head><title>50",
    "ssh: connect to ",
    "error: ",
    "Unable to connect to the server",
    // jq
    "jq: error",
    "jq: parse error",
    "parse error: ",
];

/// Whether a line is PD's 404 or 412: the release lacks the feature, or it is switched off. A
/// scheduler that cannot show its configuration answers `not implements`.
pub(crate) fn is_missing_feature(line: &str) -> bool {
    line.contains("[404]")
        || line.contains("[412]")
        || line.contains("404 page not found")
        || line.trim() == "not implements"
}

/// Whether a line is an error message of a tool. A missing feature counts as an answer instead.
pub(crate) fn is_tool_error(line: &str) -> bool {
    let line = line.trim_start();
    // `[5` begins PD's HTTP errors, such as `[500]`.
    let looks_like_error =
        ["Failed", "Error", "ERROR ", "[5"].iter().any(|word| line.starts_with(word))
            || line.contains("command not found")
            || line.trim_end().ends_with(": No such file or directory")
            || is_certain_error(line);
    looks_like_error && !is_missing_feature(line)
}

/// Whether a line has a form that only the errors of tools have.
pub(crate) fn is_certain_error(line: &str) -> bool {
    let line = line.trim_start();
    let sql_error = line.strip_prefix("ERROR ");
    ERROR_PREFIXES.iter().any(|prefix| line.starts_with(prefix))
        || sql_error.is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
        || line.contains("Permission denied (publickey")
        || is_error_of_pd(line)
}

/// Whether a text is an error of PD's API, such as `[PD:apiutil:ErrRedirect]redirect failed`. That
/// something is not found is an answer.
pub(crate) fn is_error_of_pd(text: &str) -> bool {
    text.starts_with("[PD:") && !text.contains("not found")
}

/// The message of a JSON object that only reports a failure, as TiUP's does with `--format json`:
/// `{"exit_code":1,"error":"…"}`. TiUP v1.16.5: `components/cluster/command/root.go:Execute`.
pub(crate) fn error_in_object(value: Value<'_>) -> Option<String> {
    let message = value.get("error").and_then(Value::string).unwrap_or_default();
    let has_failed = match value.get("exit_code") {
        Some(code) => code.number() != Some(0),
        None => value.children().count() == 1 && !message.is_empty(),
    };
    has_failed.then_some(message)
}
