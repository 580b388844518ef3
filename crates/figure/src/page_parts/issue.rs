//! Links an incident to the GitHub issue that it reproduces.

use text::{Lang, text};

/// The label (such as `pd#1234`) and the URL of the issue that an incident is named after. `None`
/// if the incident's `id` has neither the form `tikv-NUMBER` nor `pd-NUMBER`.
pub fn issue_link(id: &str) -> Option<(String, String)> {
    // pd#10350 reports another fault of the same check. The ID stays, because links use it.
    if id == "pd-10350" {
        return Some(("pd#9919".to_owned(), "https://github.com/tikv/pd/pull/9919".to_owned()));
    }
    let (repository, number) = id.split_once('-')?;
    if !["tikv", "pd"].contains(&repository) || number.parse::<u32>().is_err() {
        return None;
    }
    let url = format!("https://github.com/tikv/{repository}/issues/{number}");
    Some((format!("{repository}#{number}"), url))
}

/// The label that heads an incident. It says so if it names the fix, whose number is not the one in
/// the incident's `id`.
pub fn issue_label(id: &str, lang: Lang) -> Option<String> {
    let (name, url) = issue_link(id)?;
    Some(if url.contains("/pull/") { text!(lang, "figure-fixed-by", name) } else { name })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_incident_named_after_an_issue_links_to_it() {
        let address = |id| issue_link(id).map(|(_, address)| address);
        assert_eq!(address("pd-5044").as_deref(), Some("https://github.com/tikv/pd/issues/5044"));
        assert_eq!(address("pd-10350").as_deref(), Some("https://github.com/tikv/pd/pull/9919"));
        assert_eq!(address("cache-masks-the-change"), None);
    }

    #[test]
    fn a_pull_request_is_labelled_as_the_fix() {
        assert_eq!(issue_label("pd-10350", Lang::En).as_deref(), Some("Fixed by pd#9919"));
        assert_eq!(issue_label("pd-5044", Lang::En).as_deref(), Some("pd#5044"));
    }
}
