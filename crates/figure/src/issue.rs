//! The issue on GitHub that an incident tells.

/// The name and address of the issue that an incident is named after.
pub fn issue(id: &str) -> Option<(String, String)> {
    let (repository, number) = id.split_once('-')?;
    let is_issue = ["tikv", "pd"].contains(&repository) && number.parse::<u32>().is_ok();
    is_issue.then(|| {
        let address = format!("https://github.com/tikv/{repository}/issues/{number}");
        (format!("{repository}#{number}"), address)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_incident_named_after_an_issue_links_to_it() {
        let address = |id| issue(id).map(|(_, address)| address);
        assert_eq!(address("pd-5044").as_deref(), Some("https://github.com/tikv/pd/issues/5044"));
        assert_eq!(address("cache-masks-the-change"), None);
    }
}
