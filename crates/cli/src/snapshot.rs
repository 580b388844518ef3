//! `regionscope snapshot`: saves what PD knows of a cluster, for `regionscope plan`. Whoever has to
//! approve it finds every request in [`REQUESTS`] and [`REGIONS`]: all are GET, and change nothing.

use std::fs::{self, File};
use std::io::{self, Seek, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;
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
const REQUESTS: [(&str, &str, Need); 3] = [
    // Up, Offline and Tombstone; PD leaves Tombstones out unless it is asked for them.
    ("store.json", "/pd/api/v1/stores?state=0&state=1&state=2", Need::Always),
    ("placement-rules.json", "/pd/api/v1/config/rules", Need::IfAvailable),
    ("recovery.json", "/pd/api/v1/admin/unsafe/remove-failed-stores/show", Need::IfAvailable),
];

/// The Regions, a thousand at a time, so that PD never has to put all of them into one answer. The
/// key at which a page begins is added.
const REGIONS: (&str, &str) = ("region.json", "/pd/api/v1/regions/key?limit=1000&key=");

/// How long PD may take for an answer.
const PATIENCE: Duration = Duration::from_secs(30);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Need {
    Always,
    IfAvailable,
}

/// Whose, and where to.
#[derive(Args)]
pub(crate) struct Options {
    /// The address of PD, such as http://10.0.1.10:2379; with TLS, such as https://10.0.1.10:2379
    #[arg(long, value_name = "URL")]
    pd: String,
    /// With https: the file with the cluster's CA certificate, as for pd-ctl
    #[arg(long, value_name = "FILE")]
    cacert: Option<PathBuf>,
    /// With https: the file with the certificate of this client, as for pd-ctl
    #[arg(long, value_name = "FILE", requires = "key", requires = "cacert")]
    cert: Option<PathBuf>,
    /// With https: the file with the private key of this client, as for pd-ctl
    #[arg(long, value_name = "FILE", requires = "cert")]
    key: Option<PathBuf>,
    /// The folder to save the answers in
    folder: PathBuf,
}

/// Carries it out. Where PD does not answer, there is not enough data.
pub(crate) fn snapshot(options: &Options) -> Result<Ending> {
    let Options { pd, folder, .. } = options;
    let protocol = if options.cacert.is_some() { "https" } else { "http" };
    let pd = if pd.contains("://") { pd.clone() } else { format!("{protocol}://{pd}") };
    let pd = Pd { address: pd.trim_end_matches('/').to_owned(), agent: options.agent(&pd)? };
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

impl Options {
    /// What speaks to PD, with TLS if its address begins with `https`.
    fn agent(&self, pd: &str) -> Result<Agent> {
        let config = Agent::config_builder();
        let config = config.timeout_global(Some(PATIENCE)).http_status_as_error(false).proxy(None);
        let config = match (&self.cacert, pd.starts_with("https://")) {
            (Some(cacert), true) => config.tls_config(self.tls(cacert)?),
            (None, true) => bail!("https needs the cluster's CA certificate: add `--cacert FILE`"),
            (Some(_), false) => bail!("`--cacert` is for TLS, but {pd} does not begin with https"),
            (None, false) => config,
        };
        Ok(config.build().new_agent())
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
                CertifiedKey::from_der(chain, der, &provider).with_context(|| {
                    format!("{} is not the key of {}", key.display(), cert.display())
                })?;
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
struct Pd {
    /// Without a `/` at its end.
    address: String,
    agent: Agent,
}

/// Saves PD's answers, and returns a line about each. No file appears before the last answer has
/// arrived: a plan of half a snapshot would miss Regions, and its files would block the next try.
fn save(pd: &Pd, folder: &Path) -> Result<String> {
    // An earlier snapshot may be all that is left of a cluster, and two must not be mixed.
    for name in REQUESTS.map(|(name, ..)| name).into_iter().chain([REGIONS.0]) {
        output::ensure_absent(&folder.join(name))?;
    }
    let (mut answers, mut report) = (Vec::new(), Vec::new());
    for (name, path, need) in REQUESTS {
        match pd.get(path) {
            Ok(answer) => {
                answers.push((name, answer));
                report.push(name.to_owned());
            }
            Err(error) if need == Need::Always => return Err(error),
            Err(error) => report.push(format!("without {name}: {error:#}")),
        }
    }
    let (name, path) = REGIONS;
    // A file without a name also disappears when Ctrl-C ends a long download.
    let mut pages = tempfile::tempfile_in(folder)
        .with_context(|| format!("cannot write in {}", folder.display()))?;
    report.push(format!("{name}: {} Regions", save_regions(pd, path, &mut pages)?));
    pages.rewind()?;
    output::create(&folder.join(name), |file| io::copy(&mut pages, file).map(drop))?;
    for (name, answer) in answers {
        output::create(&folder.join(name), |file| file.write_all(&answer))?;
    }
    Ok(report.join("\n"))
}

/// A page of Regions, in the order of their keys.
#[derive(Deserialize)]
struct Page {
    #[serde(default)]
    regions: Vec<Region>,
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
        let answer = pd.get(&format!("{path}{}", percent_encoded(&key)))?;
        let page: Page = serde_json::from_slice(&answer).context("PD's Regions are no JSON")?;
        file.write_all(answer.trim_ascii())?;
        file.write_all(b"\n")?;
        count += page.regions.len();
        match page.regions.last() {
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
    fn get(&self, path: &str) -> Result<Vec<u8>> {
        let url = format!("{}{path}", self.address);
        let unreachable = || format!("cannot reach {url}");
        let mut answer = self.agent.get(&url).call().with_context(unreachable)?;
        let body = answer.body_mut().with_config().limit(u64::MAX).read_to_vec();
        let (status, body) = (answer.status().as_u16(), body.with_context(unreachable)?);
        if status != 200 {
            let text = String::from_utf8_lossy(&body);
            bail!("PD answers {status} to {url}: {}", text.trim());
        }
        Ok(body)
    }
}
