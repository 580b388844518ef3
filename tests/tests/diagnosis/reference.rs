//! `docs/finding-codes.md` is written from the codes and their texts.

use diagnosis::words::code_name;
use expect_test::expect_file;
use sim::health::Code;
use view::Lang;

const INTRODUCTION: &str = "\
# Finding codes

The report of [`diagnose`](diagnose.md) shows each finding's code in brackets, as in `[store-down]`.
`--mute`, `--cure` and `--script` take it as their argument. A code never changes its meaning, but
later versions of RegionScope may add codes.

The most severe finding decides the [verdict](diagnosis-rules.md#verdicts). The severities are:

- `unavailable`: some keys cannot be read or written.
- `degraded`: something needs attention.
- `note`: a remark that is not a fault. A cluster that has only notes can still be `healthy`.

| Code | Severity | Finding |
|---|---|---|
";

#[test]
fn the_reference_has_every_code() {
    let row = |code: &Code| {
        format!(
            "| `{}` | {} | {} |\n",
            code.name(),
            code.severity().name(),
            code_name(*code, Lang::En)
        )
    };
    let page: String = Code::ALL.iter().map(row).collect();
    let path = tests::project::root().join("docs/finding-codes.md");
    expect_file![path].assert_eq(&format!("{INTRODUCTION}{page}"));
}
