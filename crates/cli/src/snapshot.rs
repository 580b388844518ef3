//! `regionscope snapshot`, and the download behind `--pd`. Whoever has to approve it finds every
//! request in [`HEALTH`], [`STORES`], [`OPTIONAL`], [`EVICT_LEADER`] and [`REGIONS`]: all are GET,
//! and change nothing.

use std::collections::VecDeque;
use std::fs::{self, File};
use std::io::{self, Read, Seek, Write};
use std::path::{Path, PathBuf};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail, ensure};
use clap::Args;
use serde::Deserialize;

use crate::pd::{Connection, Patience, Pd};
use crate::{Ending, output, terminal};

/// The file that an answer is saved in, and the path that is asked for.
type Request = (&'static str, &'static str);

/// PD's own members. It is asked first, because from 8.5.5 PD answers it without a leader.
const HEALTH: Request = ("health.json", "/pd/api/v1/health");

/// Up, Offline and Tombstone; PD leaves Tombstones out unless it is asked for them.
const STORES: Request = ("store.json", "/pd/api/v1/stores?state=0&state=1&state=2");

/// The answers that a report can do without. PD refuses the rules where placement rules are off,
/// and older releases do not know all of these paths.
const OPTIONAL: [Request; 10] = [
    // Only an empty list shows that there are none.
    ("tombstone.json", "/pd/api/v1/stores?state=2"),
    ("members.json", "/pd/api/v1/members"),
    ("placement-rules.json", "/pd/api/v1/config/rules"),
    ("rule-groups.json", "/pd/api/v1/config/rule_groups"),
    ("recovery.json", "/pd/api/v1/admin/unsafe/remove-failed-stores/show"),
    // The whole configuration would also have paths and the addresses of other services.
    ("config-schedule.json", "/pd/api/v1/config/schedule"),
    ("config-replication.json", "/pd/api/v1/config/replicate"),
    ("config-replication-mode.json", "/pd/api/v1/config/replication-mode"),
    (SCHEDULERS, "/pd/api/v1/schedulers"),
    ("operators.json", "/pd/api/v1/operators"),
];

const SCHEDULERS: &str = "schedulers.json";

/// Asked only if [`SCHEDULERS`] lists this scheduler.
const EVICT_LEADER: Request =
    ("evict-leader.json", "/pd/api/v1/scheduler-config/evict-leader-scheduler/list");

/// The Regions, a thousand at a time, so that PD never has to put all of them into one answer. The
/// key at which a page begins is added.
const REGIONS: Request = ("region.json", "/pd/api/v1/regions/key?limit=1000&key=");

/// Whose, and where to.
#[derive(Args)]
#[command(mut_arg("pd", |pd| pd.required(true)))]
pub(crate) struct Options {
    #[command(flatten)]
    connection: Connection,
    /// The folder to save the answers in
    folder: PathBuf,
}

/// PD's answers.
#[derive(Default)]
pub(crate) struct Download {
    /// Each with the name of its file.
    pub(crate) files: Vec<(&'static str, Box<dyn Read>)>,
    /// A line about each request.
    report: Vec<String>,
    /// Why the last Region is not the end of the keys, if it is not.
    shortfall: Option<&'static str>,
    /// Why the health of the members is missing, although PD has listed its stores.
    pub(crate) without_health: Option<String>,
}

/// Saves PD's answers. Where PD does not give all Regions, there is not enough data.
pub(crate) fn snapshot(Options { connection, folder }: &Options) -> Result<Ending> {
    let pd = connection.open()?;
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
    match save(&pd, folder) {
        Ok(Download { report, shortfall, .. }) => {
            let report = report.join("\n");
            writeln!(terminal::stdout(), "{report}\n\nregionscope plan {}", folder.display())?;
            let Some(shortfall) = shortfall else { return Ok(Ending::AsExpected) };
            terminal::print_error(shortfall);
        }
        Err(error) => terminal::print_error(&format!("{error:#}")),
    }
    Ok(Ending::NotEnoughData)
}

/// Saves all files or none: a plan of half a snapshot would miss Regions, and its files would block
/// the next try.
fn save(pd: &Pd, folder: &Path) -> Result<Download> {
    // An earlier snapshot may be all that is left of a cluster, and two must not be mixed.
    for (name, _) in OPTIONAL.into_iter().chain([HEALTH, STORES, EVICT_LEADER, REGIONS]) {
        output::ensure_absent(&folder.join(name))?;
    }
    let mut download = Download::default();
    download.fetch(pd, folder)?;
    let mut written = Vec::new();
    for (name, mut answer) in std::mem::take(&mut download.files) {
        let path = folder.join(name);
        if let Err(error) = output::create(&path, |file| io::copy(&mut answer, file).map(drop)) {
            written.iter().try_for_each(fs::remove_file)?;
            return Err(error);
        }
        written.push(path);
    }
    Ok(download)
}

/// A member of PD in the answer to [`HEALTH`].
#[derive(Deserialize)]
struct Member {
    name: String,
    health: bool,
}

impl Download {
    /// Makes all requests. The Regions wait in a temporary file in `folder`. After an error, the
    /// answers so far are still there.
    pub(crate) fn fetch(&mut self, pd: &Pd, folder: &Path) -> Result<()> {
        self.fetch_all(pd, folder).map_err(|error| match pd.mistake() {
            Some(mistake) => anyhow!("{error:#}\n{mistake}"),
            None if error.to_string().contains("no leader") => {
                anyhow!("{error:#}\nPD has no leader. Check that most of its members run")
            }
            None => error,
        })
    }

    fn fetch_all(&mut self, pd: &Pd, folder: &Path) -> Result<()> {
        // Without a majority, every other request would be repeated in vain.
        let (health, unreached) = match pd.get(HEALTH.1, Patience::HEALTH) {
            Ok(answer) => (answer, None),
            Err(error) => (Err(error.to_string()), Some(error.to_string())),
        };
        let members = health.as_ref().ok().and_then(|body| serde_json::from_slice(body).ok());
        let members: Vec<Member> = members.unwrap_or_default();
        self.add(HEALTH.0, health);
        let down = Vec::from_iter(
            members.iter().filter(|member| !member.health).map(|member| &*member.name),
        );
        if !down.is_empty() && 2 * down.len() >= members.len() {
            let down = down.join(", ").replace(char::is_control, " ");
            bail!("PD has no majority without these members: {down}");
        }

        let stores = pd.get(STORES.1, Patience::LONG)?.map_err(anyhow::Error::msg)?;
        self.add(STORES.0, Ok(stores));
        self.without_health = unreached;
        let mut requests = VecDeque::from(OPTIONAL);
        while let Some((name, path)) = requests.pop_front() {
            let answer =
                pd.get(path, Patience::SHORT).unwrap_or_else(|error| Err(error.to_string()));
            let evicts =
                |answer: &Vec<u8>| String::from_utf8_lossy(answer).contains("evict-leader");
            if name == SCHEDULERS && answer.as_ref().is_ok_and(evicts) {
                requests.push_front(EVICT_LEADER);
            }
            self.add(name, answer);
        }

        // A file without a name also disappears when Ctrl-C ends a long download.
        let cannot_write = || format!("cannot write a temporary file in {}", folder.display());
        let mut pages = tempfile::tempfile_in(folder).with_context(cannot_write)?;
        let (count, is_whole) = save_regions(pd, &mut pages, cannot_write)?;
        ensure!(
            count > 0,
            "PD knows no Region. If it has just started or changed its leader, try again"
        );
        if !is_whole {
            self.shortfall = Some("the snapshot is not whole: PD has no Region for the last keys");
        }
        self.report.push(format!("{}: {count} Regions", REGIONS.0));
        pages.rewind()?;
        self.files.insert(0, (REGIONS.0, Box::new(pages)));
        Ok(())
    }

    fn add(&mut self, name: &'static str, answer: Result<Vec<u8>, String>) {
        match answer {
            Ok(answer) => {
                self.files.push((name, Box::new(io::Cursor::new(answer))));
                self.report.push(name.to_owned());
            }
            Err(refusal) => self.report.push(format!("without {name}: {refusal}")),
        }
    }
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

/// After a split, PD lacks the new Region until that has a leader. That takes a heartbeat of Raft.
const SPLIT_PAUSE: Duration = Duration::from_secs(3);

/// So many pages with a gap are asked for again. More gaps have another cause, which stays.
const MOST_REPEATS: usize = 3;

/// Whether keys from `from` on are left out before or between these Regions.
fn has_gap(from: &str, regions: &[Region]) -> bool {
    regions.first().is_some_and(|first| first.start_key.as_str() > from)
        || regions.windows(2).any(|pair| pair[0].end_key < pair[1].start_key)
}

/// Saves one page a line. Returns how many Regions there are, and whether they reach the last key.
fn save_regions(
    pd: &Pd,
    file: &mut File,
    cannot_write: impl Fn() -> String,
) -> Result<(usize, bool)> {
    let (mut count, mut key, mut repeated) = (0, String::new(), Vec::new());
    loop {
        let path = format!("{}{}", REGIONS.1, percent_encoded(&key));
        let answer = pd.get(&path, Patience::LONG)?.map_err(anyhow::Error::msg)?;
        let page: Page = serde_json::from_slice(&answer).context("PD's Regions are no JSON")?;
        let regions = page.regions.unwrap_or_default();
        if has_gap(&key, &regions) && repeated.len() < MOST_REPEATS && !repeated.contains(&key) {
            repeated.push(key.clone());
            thread::sleep(SPLIT_PAUSE);
            continue;
        }
        file.write_all(&[answer.trim_ascii(), b"\n"].concat()).with_context(&cannot_write)?;
        count += regions.len();
        match regions.last() {
            Some(last) if !last.end_key.is_empty() => {
                ensure!(key < last.end_key, "PD's Regions do not go on after the key {key}");
                key.clone_from(&last.end_key);
            }
            last => return Ok((count, last.is_some())),
        }
    }
}

/// The bytes of a key in hexadecimal, as a URL has them.
fn percent_encoded(key: &str) -> String {
    let digits = key.as_bytes().chunks(2);
    digits.map(|pair| format!("%{}", String::from_utf8_lossy(pair))).collect()
}
