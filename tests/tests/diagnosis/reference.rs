//! `docs/finding-codes.md` is written from the codes and their texts.

use diagnosis::words::code_name;
use expect_test::expect_file;
use sim::health::Code;
use view::Lang;

const INTRODUCTION: &str = "\
# Finding codes

Each finding of [`diagnose`](diagnose.md) has one of these codes. A code never changes its meaning,
and later releases may add codes. The most severe finding gives the verdict; a note leaves the
cluster healthy. The report explains each finding, and gives the cure for its cause and release.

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
