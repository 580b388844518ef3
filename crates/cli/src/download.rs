//! Downloads a real cluster's state from its PD, for `snapshot` and for `--pd`.
//!
//! For a security review: every request is listed in [`HEALTH`], [`STORES`], [`OPTIONAL`],
//! [`SCHEDULER_CONFIGS`] and [`REGIONS`]. All are GET, and change nothing.

use std::collections::VecDeque;
use std::fs::File;
use std::io::{self, Read, Seek, Write};
use std::path::Path;
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail, ensure};
use cluster_files::is_unprintable;
use serde::Deserialize;
use sim::health::has_pd_majority;

use crate::pd::{PdHttpClient, RefusedRequest, RetryPolicy};

/// The name of the file that a response is saved in, and the path that is requested.
type PdEndpoint = (&'static str, &'static str);

/// The health of PD's members. It is requested first, because from 8.5.5 on, PD answers it even
/// without a leader.
const HEALTH: PdEndpoint = ("health.json", "/pd/api/v1/health");

/// Up, Offline and Tombstone; PD leaves Tombstones out unless it is asked for them.
const STORES: PdEndpoint = ("store.json", "/pd/api/v1/stores?state=0&state=1&state=2");

/// The responses that a report can do without. PD refuses the rules if placement rules are off,
/// and older releases do not know all of these paths.
const OPTIONAL: [PdEndpoint; 11] = [
    // Only an empty list shows that there are no Tombstones.
    ("tombstone.json", "/pd/api/v1/stores?state=2"),
    ("members.json", "/pd/api/v1/members"),
    ("placement-rules.json", "/pd/api/v1/config/rules"),
    ("rule-groups.json", "/pd/api/v1/config/rule_groups"),
    ("recovery.json", "/pd/api/v1/admin/unsafe/remove-failed-stores/show"),
    // The whole configuration would also have paths and the addresses of other services.
    ("config-schedule.json", "/pd/api/v1/config/schedule"),
    ("config-replication.json", "/pd/api/v1/config/replicate"),
    ("config-replication-mode.json", "/pd/api/v1/config/replication-mode"),
    (SCHEDULERS_FILE, "/pd/api/v1/schedulers"),
    ("schedulers-paused.json", "/pd/api/v1/schedulers?status=paused"),
    ("operators.json", "/pd/api/v1/operators"),
];

const SCHEDULERS_FILE: &str = "schedulers.json";

/// Requested only if the response in [`SCHEDULERS_FILE`] lists the scheduler after which the file
/// is named.
const SCHEDULER_CONFIGS: [PdEndpoint; 2] = [
    ("evict-leader.json", "/pd/api/v1/scheduler-config/evict-leader-scheduler/list"),
    ("evict-slow-store.json", "/pd/api/v1/scheduler-config/evict-slow-store-scheduler/list"),
];

/// The answer, with the status 200, of a scheduler that cannot show its configuration.
/// PD: `base_scheduler.go:ServeHTTP`.
const NO_SCHEDULER_CONFIG: &[u8] = b"not implements";

/// The Regions, in pages of a thousand, so that PD never has to put all of them into one response.
/// The start key of the page is appended to the path.
const REGIONS: PdEndpoint = ("region.json", "/pd/api/v1/regions/key?limit=1000&key=");

/// The responses that PD has given.
#[derive(Default)]
pub(crate) struct Download {
    /// The name of the file and the body of each response.
    pub(crate) files: Vec<(&'static str, Box<dyn Read>)>,
    /// A line about each request, for the user.
    pub(crate) report: Vec<String>,
    /// An error message if the Regions do not reach the end of the key space.
    pub(crate) incomplete_regions: Option<&'static str>,
    /// Whether PD's list of Regions is empty.
    pub(crate) has_no_regions: bool,
    /// The errors of the optional requests that failed, although PD listed its stores. Their
    /// answers might have shown a fault.
    pub(crate) failures: Vec<String>,
    /// PD's refusal to list its stores or Regions, which can show what is wrong with it.
    pub(crate) refusal: Option<String>,
}

/// A member of PD in the response to [`HEALTH`].
#[derive(Deserialize)]
struct Member {
    name: String,
    health: bool,
}

impl Download {
    /// The names of all files that a download can have.
    pub(crate) fn file_names() -> impl Iterator<Item = &'static str> {
        let endpoints =
            OPTIONAL.into_iter().chain(SCHEDULER_CONFIGS).chain([HEALTH, STORES, REGIONS]);
        endpoints.map(|(name, _)| name)
    }

    /// Makes all requests, and adds a hint to an error if its cause is likely. The Regions are kept
    /// in a temporary file in `folder`. After an error, the earlier responses are still in `self`.
    pub(crate) fn fetch(&mut self, pd: &PdHttpClient, folder: &Path) -> Result<()> {
        self.fetch_all(pd, folder).map_err(|error| match pd.address_hint() {
            Some(hint) => anyhow!("{error:#}\n{hint}"),
            None if error.to_string().contains("no leader") => {
                anyhow!("{error:#}\nPD has no leader. Check that most of its members are running")
            }
            None => error,
        })
    }

    /// Requests the members' health, the stores, the optional responses and the Regions, in turn.
    fn fetch_all(&mut self, pd: &PdHttpClient, folder: &Path) -> Result<()> {
        let health_error = self.fetch_health(pd)?;

        let (name, path) = STORES;
        let stores = self.fetch_required(pd, path)?;
        self.add_response(name, Ok(stores));
        // Report the failed health request only now that PD has answered another one. If PD were
        // unreachable altogether, the error above would already have said so.
        self.failures.extend(health_error);

        self.fetch_optional(pd);
        self.fetch_regions(pd, folder)
    }

    /// Requests an answer without which the download cannot go on.
    fn fetch_required(&mut self, pd: &PdHttpClient, path: &str) -> Result<Vec<u8>> {
        // The outer error says that no member was reached, and the inner one that PD refused.
        pd.get(path, RetryPolicy::LONG)?.map_err(|refusal| {
            self.refusal = Some(refusal.message.clone());
            anyhow!(refusal.message)
        })
    }

    /// Requests the health of PD's members, and returns the error message if that failed.
    ///
    /// # Errors
    /// If the healthy members are no majority: every further request would be retried in vain.
    fn fetch_health(&mut self, pd: &PdHttpClient) -> Result<Option<String>> {
        let (name, path) = HEALTH;
        let response = request_optional(pd, path, RetryPolicy::HEALTH);
        let failure = failure_of(&response);
        // Without a readable list, no member is known to be down, and the download goes on.
        let members: Vec<Member> = match &response {
            Ok(body) => serde_json::from_slice(body).unwrap_or_default(),
            Err(_) => Vec::new(),
        };
        self.add_response(name, response);

        let down: Vec<&str> =
            members.iter().filter(|member| !member.health).map(|member| &*member.name).collect();
        if !down.is_empty() && !has_pd_majority(members.len() - down.len(), members.len()) {
            // The names come from the network, and must not control the terminal.
            let down = down.join(", ").replace(is_unprintable, " ");
            bail!("PD has no majority without these members: {down}");
        }
        Ok(failure)
    }

    /// Makes the requests that a report can do without. A failure is only noted for the user.
    fn fetch_optional(&mut self, pd: &PdHttpClient) {
        let mut requests = VecDeque::from(OPTIONAL);
        while let Some((name, path)) = requests.pop_front() {
            let response = request_optional(pd, path, RetryPolicy::SHORT);
            self.failures.extend(failure_of(&response));
            // A scheduler's configuration can be requested only if the scheduler exists.
            if name == SCHEDULERS_FILE
                && let Ok(body) = &response
            {
                let listed = String::from_utf8_lossy(body);
                let exists =
                    |(file, _): &PdEndpoint| listed.contains(file.trim_end_matches(".json"));
                requests.extend(SCHEDULER_CONFIGS.into_iter().filter(exists));
            }
            self.add_response(name, response);
        }
    }

    /// Downloads all Regions into a temporary file in `folder`, which becomes the first of `files`.
    fn fetch_regions(&mut self, pd: &PdHttpClient, folder: &Path) -> Result<()> {
        // A file without a name also disappears when Ctrl-C ends a long download.
        let cannot_write = || format!("cannot write a temporary file in {}", folder.display());
        let mut pages = tempfile::tempfile_in(folder).with_context(cannot_write)?;
        let (count, reaches_last_key) =
            save_regions(|path| self.fetch_required(pd, path), &mut pages, cannot_write)?;
        self.has_no_regions = count == 0;
        if !reaches_last_key {
            self.incomplete_regions =
                Some("the snapshot is incomplete: PD has no Region for the last keys");
        }

        let (name, _) = REGIONS;
        self.report.push(format!("{name}: {count} Regions"));
        pages.rewind()?;
        self.files.insert(0, (name, Box::new(pages)));
        Ok(())
    }

    /// Keeps a response's body as the file `name`, or notes for the user why it is missing.
    fn add_response(&mut self, name: &'static str, response: Result<Vec<u8>, RefusedRequest>) {
        match response {
            Ok(body) => {
                self.files.push((name, Box::new(io::Cursor::new(body))));
                self.report.push(name.to_owned());
            }
            Err(refusal) => self.report.push(format!("without {name}: {}", refusal.message)),
        }
    }
}

/// Requests an answer that a report can do without, so that an unreachable PD is no error yet.
fn request_optional(
    pd: &PdHttpClient,
    path: &str,
    policy: RetryPolicy,
) -> Result<Vec<u8>, RefusedRequest> {
    match pd.get(path, policy) {
        Ok(Ok(body)) if body == NO_SCHEDULER_CONFIG => {
            let message = "this release of PD does not show it".to_owned();
            Err(RefusedRequest { message, is_failure: false })
        }
        Ok(response) => response,
        Err(error) => Err(RefusedRequest { message: error.to_string(), is_failure: true }),
    }
}

fn failure_of(response: &Result<Vec<u8>, RefusedRequest>) -> Option<String> {
    let refusal = response.as_ref().err()?;
    refusal.is_failure.then(|| refusal.message.clone())
}

/// A page of Regions, in the order of their keys.
#[derive(Deserialize)]
struct Page {
    /// Go prints an empty list as `null`.
    regions: Option<Vec<Region>>,
}

#[derive(Deserialize)]
struct Region {
    #[serde(default)]
    start_key: String,
    #[serde(default)]
    end_key: String,
}

/// The pause before a page with a gap is requested again. After a split, PD lacks the new Region
/// until that has a leader, which takes a Raft heartbeat.
const SPLIT_PAUSE: Duration = Duration::from_secs(3);

/// The number of pages with a gap that are requested again. More gaps have a lasting cause.
const MAX_PAGE_RETRIES: usize = 3;

/// Whether these Regions leave out any keys between `from` and the end of the last one.
fn has_gap(from: &str, regions: &[Region]) -> bool {
    regions.first().is_some_and(|first| first.start_key.as_str() > from)
        || regions.windows(2).any(|pair| pair[0].end_key < pair[1].start_key)
}

/// Downloads the Regions page by page, and writes each page as one line of `file`. Returns the
/// number of Regions, and whether they reach the end of the key space.
/// `request` gets the answer for a path, and `cannot_write` makes the message for a failed write.
fn save_regions(
    mut request: impl FnMut(&str) -> Result<Vec<u8>>,
    file: &mut File,
    cannot_write: impl Fn() -> String,
) -> Result<(usize, bool)> {
    let (_, base_path) = REGIONS;
    let mut count = 0;
    let mut start_key = String::new();
    let mut retried_keys = Vec::new();
    loop {
        let path = format!("{base_path}{}", percent_encoded(&start_key));
        let body = request(&path)?;
        let page: Page = serde_json::from_slice(&body).context("PD's Regions are no JSON")?;
        let regions = page.regions.unwrap_or_default();

        // A gap may come from a split in progress, so request the page once more after a pause.
        let may_retry = retried_keys.len() < MAX_PAGE_RETRIES && !retried_keys.contains(&start_key);
        if has_gap(&start_key, &regions) && may_retry {
            retried_keys.push(start_key.clone());
            thread::sleep(SPLIT_PAUSE);
            continue;
        }

        // Save the page, and continue after its last Region. An empty page means that PD has no
        // Region for the remaining keys.
        file.write_all(&[body.trim_ascii(), b"\n"].concat()).with_context(&cannot_write)?;
        count += regions.len();
        let Some(last) = regions.last() else { return Ok((count, false)) };
        // An empty end key is the end of the key space.
        if last.end_key.is_empty() {
            return Ok((count, true));
        }
        ensure!(
            last.end_key > start_key,
            "PD's list of Regions does not continue after the key {start_key}"
        );
        start_key.clone_from(&last.end_key);
    }
}

/// Converts a key from hexadecimal to the percent encoding of a URL.
fn percent_encoded(key: &str) -> String {
    let digits = key.as_bytes().chunks(2);
    digits.map(|pair| format!("%{}", String::from_utf8_lossy(pair))).collect()
}
