//! The connection to a real PD. It sends only GET, follows no redirect and uses no proxy.

use std::cell::Cell;
use std::fs;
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
use ureq::Agent;
use ureq::tls::{Certificate, ClientCert, PrivateKey, RootCerts, TlsConfig};

use crate::terminal;

/// The largest answer, in bytes. A page of Regions has about a megabyte.
const LARGEST: u64 = 1 << 30;

/// The time for a connection, so that a member whose machine is gone is passed over soon.
const CONNECT_SECONDS: u64 = 5;

/// How long a request is waited for, and repeated.
#[derive(Clone, Copy)]
pub(crate) struct Patience {
    /// The time for one answer.
    seconds: u64,
    /// The pauses before each further try, in milliseconds.
    pauses_ms: &'static [u64],
}

impl Patience {
    /// For an answer that is needed. A failover of PD takes about 12 s.
    pub(crate) const LONG: Patience =
        Patience { seconds: 30, pauses_ms: &[200, 1_000, 2_000, 4_000, 4_000, 4_000] };
    /// For an answer that the report can do without.
    pub(crate) const SHORT: Patience = Patience { seconds: 30, pauses_ms: &[200, 1_000] };
    /// For the health of the members. PD asks them in turn, and waits 3 s for each that hangs.
    /// This outlasts four. PD: `cluster.go:CheckHealth`.
    pub(crate) const HEALTH: Patience = Patience { seconds: 15, pauses_ms: &[] };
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

impl Connection {
    /// Checks the addresses and reads the certificates. An error is one of usage: nothing has been
    /// sent yet.
    pub(crate) fn open(&self) -> Result<Pd> {
        let list = self.pd.as_deref().unwrap_or_default().split(',').map(str::trim);
        let addresses = list.filter(|address| !address.is_empty()).map(|address| self.url(address));
        let addresses = addresses.collect::<Result<Vec<String>>>()?;
        ensure!(!addresses.is_empty(), "`--pd` needs an address, such as http://10.0.1.10:2379");
        let config =
            Agent::config_builder().http_status_as_error(false).proxy(None).max_redirects(0);
        let config = config.timeout_connect(Some(Duration::from_secs(CONNECT_SECONDS)));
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

/// The outcome of one request to a PD member that could be reached.
enum Try {
    Answered(Vec<u8>),
    /// It may work a moment later: PD elects a leader, limits the rate, or the answer was cut.
    Again(String),
    Refused(String),
}

impl Pd {
    /// The answer, or the reason why PD gave none.
    ///
    /// # Errors
    /// If no member can be reached.
    pub(crate) fn get(&self, path: &str, patience: Patience) -> Result<Result<Vec<u8>, String>> {
        let mut pauses = patience.pauses_ms.iter();
        loop {
            match (self.try_any(path, patience.seconds)?, pauses.next()) {
                (Try::Answered(body), _) => return Ok(Ok(body)),
                (Try::Again(_), Some(ms)) => {
                    self.current.set(self.current.get() + 1);
                    thread::sleep(Duration::from_millis(*ms));
                }
                (Try::Again(why), None) | (Try::Refused(why), _) => return Ok(Err(why)),
            }
        }
    }

    /// A likely mistake in the addresses, for the message after a failure.
    pub(crate) fn mistake(&self) -> Option<&'static str> {
        self.addresses.iter().find_map(|address| {
            if address.contains("/dashboard") {
                Some("That is the address of TiDB Dashboard. Leave out everything after the port")
            } else if address.ends_with("/pd") || address.contains("/pd/") {
                Some("Leave out `/pd` and what follows: the address ends with the port")
            } else if address.ends_with(":2380") {
                Some("2380 is the port for PD's own members. Clients use 2379")
            } else {
                None
            }
        })
    }

    /// Asks the first member that can be reached.
    fn try_any(&self, path: &str, seconds: u64) -> Result<Try> {
        let mut errors = Vec::new();
        for left in (0..self.addresses.len()).rev() {
            let address = &self.addresses[self.current.get() % self.addresses.len()];
            let url = format!("{address}{path}");
            let request = self.agent.get(&url).config();
            match request.timeout_global(Some(Duration::from_secs(seconds))).build().call() {
                Ok(answer) => return Ok(read(&url, answer)),
                Err(ureq::Error::Timeout(reason)) => {
                    let is_connecting = matches!(reason, ureq::Timeout::Connect);
                    let seconds = if is_connecting { CONNECT_SECONDS } else { seconds };
                    errors.push(format!("cannot reach {url}: no answer within {seconds} s"));
                    if left > 0 {
                        terminal::print_note(&format!(
                            "{address} does not answer; trying the next"
                        ));
                    }
                }
                Err(error) => errors.push(format!("cannot reach {url}: {error}")),
            }
            self.current.set(self.current.get() + 1);
        }
        bail!(errors.join("\n"))
    }
}

fn read(url: &str, mut answer: ureq::http::Response<ureq::Body>) -> Try {
    let status = answer.status().as_u16();
    let body = match answer.body_mut().with_config().limit(LARGEST).read_to_vec() {
        Ok(body) => body,
        Err(error) => return Try::Again(format!("the answer to {url} was cut: {error}")),
    };
    let said = || {
        let text: String = String::from_utf8_lossy(&body).trim().chars().take(300).collect();
        format!("PD answers {status} to {url}: {}", text.replace(char::is_control, " "))
    };
    match status {
        200 => Try::Answered(body),
        300..400 => {
            Try::Refused(format!("{url} redirects to another address, which is not followed"))
        }
        429 | 500.. => Try::Again(said()),
        _ => Try::Refused(said()),
    }
}
