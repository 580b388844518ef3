//! The queries of `docs/pd-control-jq.md` give what the page says, and those of TiDB's
//! documentation err where it says so.

use std::fs;

use anyhow::{Context, Result};
use tests::project;

/// The blocks of a page that stand between fences, each with its language.
fn blocks(page: &str) -> Vec<(&str, &str)> {
    let fenced = page.split("```").skip(1).step_by(2);
    fenced.filter_map(|block| block.split_once('\n')).collect()
}

#[test]
fn each_query_gives_what_stands_below_it() -> Result<()> {
    let page = fs::read_to_string(project::root().join("docs/pd-control-jq.md"))?;
    let (mut sample, mut given, mut checked) = ("", None, 0);
    for (language, block) in blocks(&page) {
        match language {
            "json" => sample = block,
            "jq" => given = Some(jq::filter(sample, block)),
            "text" => {
                let given = given.take().context("a result without a query")?;
                assert_eq!(given.trim_end(), block.trim_end());
                checked += 1;
            }
            _ => {}
        }
    }
    assert_eq!((checked, given), (2, None));
    Ok(())
}

#[test]
fn queries_of_the_documentation_err_as_the_page_says() -> Result<()> {
    let page = fs::read_to_string(project::root().join("docs/pd-control-jq.md"))?;
    let samples: Vec<&str> = blocks(&page)
        .into_iter()
        .filter(|(language, _)| *language == "json")
        .map(|b| b.1)
        .collect();
    let ids = |sample: usize, condition: &str| {
        let query = format!(".regions[] | select([.peers[].store_id] | {condition}) | .id");
        jq::filter(samples[sample], &query).replace('\n', " ")
    };
    // What each selects, in words of our own; TiDB's documentation, "PD Control User Guide".
    let half_of_all = "length as $all | map(select(. == (1,30,31))) | length * 2 >= $all";
    assert_eq!(ids(0, half_of_all), "2");
    assert_eq!(ids(1, "length > 1 and any(. == 1) and all(. != (30,31))"), "6 8 10");
    assert_eq!(ids(1, "length > 1 and (map(select(. == (1,30,31))) | length == 1)"), "6 8 10");
    Ok(())
}
