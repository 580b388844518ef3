//! `regionscope snapshot`: saves what PD knows of a cluster, for `regionscope plan`. Whoever has to
//! approve it finds every request in [`REQUESTS`], [`EVICT_LEADER`] and [`REGIONS`]: all are GET,
//! and change nothing. No redirect is followed, and no proxy is used.

use std::cell::Cell;
use std::collections::VecDeque;
use std::fs::{self, File};
use std::io::{self, Read, Seek, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use clap::Args;
use rustls::crypto::ring;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::CertifiedKey;
use serde::Deserialize;
use ureq::Agent;
use ureq::tls::{Certificate, ClientCert, PrivateKey, RootCerts, TlsConfig};

use crate::{Ending, output, terminal};

/// The file that each answer is saved in, the path, and whether the plan can do without it: PD
/// refuses the rules where placement rules are off, and older releases do not know all of these
/// paths.
const REQUESTS: [(&str, &str, Need); 9] = [
    // Up, Offline and Tombstone; PD leaves Tombstones out unless it is asked for them.
    ("store.json", "/pd/api/v1/stores?state=0&state=1&state=2", Need::Always),
    // Only an empty list shows that there are none.
    ("tombstone.json", "/pd/api/v1/stores?state=2", Need::IfAvailable),
    ("placement-rules.json", "/pd/api/v1/config/rules", Need::IfAvailable),
    ("rule-groups.json", "/pd/api/v1/config/rule_groups", Need::IfAvailable),
    ("recovery.json", "/pd/api/v1/admin/unsafe/remove-failed-stores/show", Need::IfAvailable),
    // The whole configuration would also have paths and the addresses of other services.
    ("config-schedule.json", "/pd/api/v1/config/schedule", Need::IfAvailable),
    ("config-replication.json", "/pd/api/v1/config/replicate", Need::IfAvailable),
    (SCHEDULERS, "/pd/api/v1/schedulers", Need::IfAvailable),
    ("operators.json", "/pd/api/v1/operators", Need::IfAvailable),
];

const SCHEDULERS: &str = "schedulers.json";

/// Asked only if [`SCHEDULERS`] lists this scheduler.
const EVICT_LEADER: (&str, &str) =
    ("evict-leader.json", "/pd/api/v1/scheduler-config/evict-leader-scheduler/list");

/// The Regions, a thousand at a time, so that PD never has to put all of them into one answer. The
/// key at which a page begins is added.
const REGIONS: (&str, &str) = ("region.json", "/pd/api/v1/regions/key?limit=1000&key=");

/// The largest answer, in bytes. A page of Regions has about a megabyte.
const LARGEST: u64 = 1 << 30;

/// How long PD may take for an answer.
const PATIENCE: Duration = Duration::from_secs(30);

/// The pauses before a request is repeated after a 5xx, as while PD elects a leader.
const PAUSES: [Duration; 4] = [
    Duration::from_millis(200),
    Duration::from_secs(1),
    Duration::from_secs(2),
    Duration::from_secs(4),
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Need {
    Always,
    IfAvailable,
}

/// How to reach PD.
#[derive(Args)]
pub(crate) struct Connection {
    /// The address of PD, such as http://10.0.1.10:2379; with TLS, such as https://10.0.1.10:2379.
    /// Of several, with commas between them, the first that answers is used. Proxy variables are
    /// ignored
    #[arg(long, value_name = "URL")]
    pub(crate) pd: Option<String>,
    /// With https: the file with the cluster's CA certificate, as for pd-ctl
    #[arg(long, value_name = "FILE", requires = "pd")]
    cacert: Option<PathBuf>,
    /// With https: the file with the certificate of this client, as for pd-ctl
    #[arg(long, value_name = "FILE", requires = "key", requires = "cacert")]
    cert: Option<PathBuf>,
    /// With https: the file with the private key of this client, as for pd-ctl
    #[arg(long, value_name = "FILE", requires = "cert")]
    key: Option<PathBuf>,
}

/// Whose, and where to.
#[derive(Args)]
#[command(mut_arg("pd", |pd| pd.required(true)))]
pub(crate) struct Options {
    #[command(flatten)]
    connection: Connection,
    /// The folder to save the answers in
    folder: PathBuf,
}

/// Carries it out. Where PD does not answer, there is not enough data.
pub(crate) fn snapshot(Options { connection, folder }: &Options) -> Result<Ending> {
    let pd = connection.open()?;
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
    match save(&pd, folder) {
        Ok(report) => {
            writeln!(terminal::stdout(), "{report}\n\nregionscope plan {}", folder.display())?;
            Ok(Ending::AsExpected)
        }
        Err(error) => {
            terminal::print_error(&format!("{error:#}"));
            Ok(Ending::NotEnoughData)
        }
    }
}

impl Connection {
    /// Checks the addresses and reads the certificates. An error is one of usage: nothing has been
    /// sent yet.
    pub(crate) fn open(&self) -> Result<Pd> {
        let list = self.pd.as_deref().unwrap_or_default().split(',').map(str::trim);
        let addresses = list.filter(|address| !address.is_empty()).map(|it| self.url(it));
        let addresses = addresses.collect::<Result<Vec<String>>>()?;
        ensure!(!addresses.is_empty(), "`--pd` needs an address, such as http://10.0.1.10:2379");
        let config = Agent::config_builder().timeout_global(Some(PATIENCE));
        let config = config.http_status_as_error(false).proxy(None).max_redirects(0);
        let config = match &self.cacert {
            Some(cacert) => config.tls_config(self.tls(cacert)?),
            None => config,
        };
        Ok(Pd { addresses, current: Cell::new(0), agent: config.build().new_agent() })
    }

    /// An address as pd-ctl takes it, as a URL. pd-ctl: `global.go:checkURL`.
    fn url(&self, address: &str) -> Result<String> {
        let usual = if self.cacert.is_some() { "https" } else { "http" };
        let (scheme, host) = match address.split_once("://") {
            Some(("tikv", host)) => (usual, host),
            Some(parts) => parts,
            None => (usual, address),
        };
        match scheme {
            _ if scheme == usual => Ok(format!("{scheme}://{}", host.trim_end_matches('/'))),
            "https" => bail!("https needs the cluster's CA certificate: add `--cacert FILE`"),
            "http" => bail!("`--cacert` is for TLS, but {address} does not begin with https"),
            _ => bail!("the address of PD begins with http:// or https://, but {address} does not"),
        }
    }

    fn tls(&self, cacert: &Path) -> Result<TlsConfig> {
        #[expect(deprecated, reason = "the other provider takes a minute more to build")]
        let provider = Arc::new(ring::default_provider());
        let trusted = for_agent(&certificates(cacert)?);
        let own = match (&self.cert, &self.key) {
            (Some(cert), Some(key)) => {
                let chain = certificates(cert)?;
                let read = || format!("no private key can be read from {}", key.display());
                let pem = fs::read(key).with_context(read)?;
                let der = PrivateKeyDer::from_pem_slice(&pem).with_context(read)?;
                let own = for_agent(&chain);
                // The agent would panic.
                if let Err(error) = CertifiedKey::from_der(chain, der, &provider) {
                    let (cert, key) = (cert.display(), key.display());
                    // rustls passes this error of webpki on without a type that can be matched.
                    ensure!(
                        !format!("{error:?}").contains("UnsupportedCertVersion"),
                        "{cert} is an X.509 certificate of version 1, and version 3 is needed: \
                         sign it with an extension, as by `openssl x509 -req -extfile`"
                    );
                    return Err(error).context(format!("{key} is not the key of {cert}"));
                }
                Some(ClientCert::new_with_certs(&own, PrivateKey::from_pem(&pem)?))
            }
            (None, _) | (_, None) => None,
        };
        Ok(TlsConfig::builder()
            .root_certs(RootCerts::new_with_certs(&trusted))
            .client_cert(own)
            .unversioned_rustls_crypto_provider(provider)
            .build())
    }
}

/// The certificates in a file.
fn certificates(path: &Path) -> Result<Vec<CertificateDer<'static>>> {
    let read = || format!("no certificate can be read from {}", path.display());
    let certificates = CertificateDer::pem_file_iter(path).with_context(read)?;
    let certificates = certificates.collect::<Result<Vec<_>, _>>().with_context(read)?;
    ensure!(!certificates.is_empty(), read());
    Ok(certificates)
}

fn for_agent(certificates: &[CertificateDer<'_>]) -> Vec<Certificate<'static>> {
    certificates.iter().map(|one| Certificate::from_der(one).to_owned()).collect()
}

/// A PD that is asked.
pub(crate) struct Pd {
    /// Its members, without a `/` at their ends.
    addresses: Vec<String>,
    /// The member that is asked first: the one that answered last.
    current: Cell<usize>,
    agent: Agent,
}

/// PD's answers.
#[derive(Default)]
pub(crate) struct Download {
    /// Each with the name of its file.
    pub(crate) files: Vec<(&'static str, Box<dyn Read>)>,
    /// A line about each request.
    report: Vec<String>,
}

/// Saves PD's answers, and returns a line about each. No file appears before the last answer has
/// arrived: a plan of half a snapshot would miss Regions, and its files would block the next try.
fn save(pd: &Pd, folder: &Path) -> Result<String> {
    // An earlier snapshot may be all that is left of a cluster, and two must not be mixed.
    for name in REQUESTS.map(|(name, ..)| name).into_iter().chain([EVICT_LEADER.0, REGIONS.0]) {
        output::ensure_absent(&folder.join(name))?;
    }
    let Download { files, report } = download(pd, folder)?;
    for (name, mut answer) in files {
        output::create(&folder.join(name), |file| io::copy(&mut answer, file).map(drop))?;
    }
    Ok(report.join("\n"))
}

/// Makes all requests. The Regions wait in a temporary file in `folder`.
pub(crate) fn download(pd: &Pd, folder: &Path) -> Result<Download> {
    let mut download = Download::default();
    let mut requests = VecDeque::from(REQUESTS);
    while let Some((name, path, need)) = requests.pop_front() {
        match pd.get(path)? {
            Ok(answer) => {
                if name == SCHEDULERS && String::from_utf8_lossy(&answer).contains("evict-leader") {
                    requests.push_front((EVICT_LEADER.0, EVICT_LEADER.1, Need::IfAvailable));
                }
                download.files.push((name, Box::new(io::Cursor::new(answer))));
                download.report.push(name.to_owned());
            }
            Err(refusal) if need == Need::Always => bail!(refusal),
            Err(refusal) => download.report.push(format!("without {name}: {refusal}")),
        }
    }
    let (name, path) = REGIONS;
    // A file without a name also disappears when Ctrl-C ends a long download.
    let mut pages = tempfile::tempfile_in(folder)
        .with_context(|| format!("cannot write in {}", folder.display()))?;
    let count = save_regions(pd, path, &mut pages)?;
    ensure!(
        0 < count,
        "PD knows no Region. If it has just started or changed its leader, try again"
    );
    download.report.push(format!("{name}: {count} Regions"));
    pages.rewind()?;
    download.files.insert(0, (name, Box::new(pages)));
    Ok(download)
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
    end_key: String,
}

/// Saves one page a line; returns how many Regions there are.
fn save_regions(pd: &Pd, path: &str, file: &mut File) -> Result<usize> {
    let (mut count, mut key) = (0, String::new());
    loop {
        let answer =
            pd.get(&format!("{path}{}", percent_encoded(&key)))?.map_err(anyhow::Error::msg)?;
        let page: Page = serde_json::from_slice(&answer).context("PD's Regions are no JSON")?;
        file.write_all(answer.trim_ascii())?;
        file.write_all(b"\n")?;
        let regions = page.regions.unwrap_or_default();
        count += regions.len();
        match regions.last() {
            Some(last) if !last.end_key.is_empty() => {
                ensure!(key < last.end_key, "PD's Regions do not go on after the key {key}");
                key.clone_from(&last.end_key);
            }
            Some(_) | None => return Ok(count),
        }
    }
}

/// The bytes of a key in hexadecimal, as a URL has them.
fn percent_encoded(key: &str) -> String {
    let digits = key.as_bytes().chunks(2);
    digits.map(|pair| format!("%{}", String::from_utf8_lossy(pair))).collect()
}

impl Pd {
    /// The answer, or the refusal of a PD that does not have this path or feature.
    fn get(&self, path: &str) -> Result<Result<Vec<u8>, String>> {
        let mut pauses = PAUSES.into_iter();
        loop {
            let (url, status, body) = self.get_from_any(path)?;
            let said = || {
                let text: String =
                    String::from_utf8_lossy(&body).trim().chars().take(300).collect();
                format!("PD answers {status} to {url}: {}", text.replace(char::is_control, " "))
            };
            match (status, pauses.next()) {
                (200, _) => return Ok(Ok(body)),
                (404 | 412, _) => return Ok(Err(said())),
                (300..400, _) => bail!("{url} redirects to another address, which is not followed"),
                (500.., Some(pause)) => {
                    self.current.set(self.current.get() + 1);
                    thread::sleep(pause);
                }
                _ => bail!(said()),
            }
        }
    }

    /// The URL, status and body from the first member that can be reached.
    fn get_from_any(&self, path: &str) -> Result<(String, u16, Vec<u8>)> {
        let mut errors = Vec::new();
        for _ in &self.addresses {
            let url =
                format!("{}{path}", self.addresses[self.current.get() % self.addresses.len()]);
            let answer = self.agent.get(&url).call().and_then(|mut answer| {
                let body = answer.body_mut().with_config().limit(LARGEST).read_to_vec()?;
                Ok((answer.status().as_u16(), body))
            });
            match answer {
                Ok((status, body)) => return Ok((url, status, body)),
                Err(error) => errors.push(format!("cannot reach {url}: {error}")),
            }
            self.current.set(self.current.get() + 1);
        }
        bail!(errors.join("\n"))
    }
}
