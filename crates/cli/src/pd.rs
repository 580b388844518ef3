//! The HTTP client for a real PD. It sends only GET, follows no redirect and uses no proxy. If a
//! member of PD cannot be reached, it tries the next address.

use std::cell::Cell;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use clap::Args;
use cluster_files::is_unprintable;
use rustls::crypto::{CryptoProvider, ring};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::CertifiedKey;
use ureq::Agent;
use ureq::tls::{Certificate, ClientCert, PrivateKey, RootCerts, TlsConfig};

use crate::terminal;

/// The maximum size of a response, in bytes. A page of Regions has about a megabyte.
const MAX_RESPONSE_BYTES: u64 = 1 << 30;

/// The timeout for connecting. It is short, so that a member whose machine is gone is skipped soon.
const CONNECT_SECONDS: u64 = 5;

/// The number of characters of an error response that are quoted in the error message.
const MAX_QUOTED_CHARS: usize = 300;

/// The timeout of a request, and how often it is retried.
#[derive(Clone, Copy)]
pub(crate) struct RetryPolicy {
    /// The timeout of one attempt.
    timeout_seconds: u64,
    /// The pause before each retry, in milliseconds.
    pauses_ms: &'static [u64],
}

impl RetryPolicy {
    /// For a response that is required. It outlasts a failover of PD, which takes about 12 s.
    pub(crate) const LONG: RetryPolicy =
        RetryPolicy { timeout_seconds: 30, pauses_ms: &[200, 1_000, 2_000, 4_000, 4_000, 4_000] };
    /// For a response that the report can do without.
    pub(crate) const SHORT: RetryPolicy =
        RetryPolicy { timeout_seconds: 30, pauses_ms: &[200, 1_000] };
    /// For the health of the members. PD asks them in turn, and waits 3 s for each that hangs.
    /// The timeout allows for four of those. PD: `cluster.go:CheckHealth`.
    pub(crate) const HEALTH: RetryPolicy = RetryPolicy { timeout_seconds: 15, pauses_ms: &[] };
}

/// How to reach PD.
#[derive(Args)]
pub(crate) struct PdConnection {
    /// The address of PD, such as http://10.0.1.10:2379, or https://10.0.1.10:2379 with TLS.
    /// Separate several addresses with commas: the first that answers is used. Proxy environment
    /// variables are ignored
    #[arg(long, value_name = "URL")]
    pub(crate) pd: Option<String>,
    /// With https: the cluster's CA certificate, as for pd-ctl
    #[arg(long, value_name = "FILE", requires = "pd")]
    cacert: Option<PathBuf>,
    /// With https: the client certificate, as for pd-ctl
    #[arg(long, value_name = "FILE", requires = "key", requires = "cacert")]
    cert: Option<PathBuf>,
    /// With https: the private key of the client certificate, as for pd-ctl
    #[arg(long, value_name = "FILE", requires = "cert")]
    key: Option<PathBuf>,
}

impl PdConnection {
    /// Validates the addresses, reads the certificates, and builds the client. Nothing is sent yet,
    /// so every error is one of usage.
    pub(crate) fn open(&self) -> Result<PdHttpClient> {
        let mut addresses = Vec::new();
        for address in self.pd.as_deref().unwrap_or_default().split(',').map(str::trim) {
            if !address.is_empty() {
                addresses.push(self.to_url(address)?);
            }
        }
        ensure!(!addresses.is_empty(), "`--pd` needs an address, such as http://10.0.1.10:2379");

        // Without proxies and redirects, only the given addresses are contacted. An HTTP error
        // status is not turned into an error here, because `read_response` classifies it.
        let config =
            Agent::config_builder().http_status_as_error(false).proxy(None).max_redirects(0);
        let config = config.timeout_connect(Some(Duration::from_secs(CONNECT_SECONDS)));
        let config = match &self.cacert {
            Some(cacert) => config.tls_config(self.tls_config(cacert)?),
            None => config,
        };
        Ok(PdHttpClient {
            addresses,
            current_member: Cell::new(0),
            agent: config.build().new_agent(),
        })
    }

    /// Converts an address in any form that pd-ctl accepts into a URL. The scheme has to be `https`
    /// with `--cacert`, and `http` without. pd-ctl: `global.go:checkURL`.
    fn to_url(&self, address: &str) -> Result<String> {
        let expected_scheme = if self.cacert.is_some() { "https" } else { "http" };
        let (scheme, host) = match address.split_once("://") {
            // pd-ctl treats `tikv://` like an address without a scheme.
            Some(("tikv", host)) => (expected_scheme, host),
            Some(parts) => parts,
            None => (expected_scheme, address),
        };
        match scheme {
            _ if scheme == expected_scheme => {
                Ok(format!("{scheme}://{}", host.trim_end_matches('/')))
            }
            "https" => bail!("https needs the cluster's CA certificate: add `--cacert FILE`"),
            "http" => bail!("`--cacert` is for TLS, but {address} does not begin with https"),
            _ => bail!("the address of PD begins with http:// or https://, but {address} does not"),
        }
    }

    /// The TLS settings: trust only the CA in `cacert`, and use the client certificate if given.
    fn tls_config(&self, cacert: &Path) -> Result<TlsConfig> {
        #[expect(deprecated, reason = "the other provider takes a minute more to build")]
        let provider = Arc::new(ring::default_provider());
        let trusted = to_ureq_certificates(&read_certificates(cacert)?);
        let client_cert = match (&self.cert, &self.key) {
            (Some(cert), Some(key)) => Some(read_client_cert(cert, key, &provider)?),
            (None, _) | (_, None) => None,
        };
        Ok(TlsConfig::builder()
            .root_certs(RootCerts::new_with_certs(&trusted))
            .client_cert(client_cert)
            .unversioned_rustls_crypto_provider(provider)
            .build())
    }
}

/// Reads the client's certificate chain and its private key, and checks that they belong together.
fn read_client_cert(cert: &Path, key: &Path, provider: &CryptoProvider) -> Result<ClientCert> {
    let chain = read_certificates(cert)?;
    let ureq_chain = to_ureq_certificates(&chain);
    let no_key = || format!("no private key can be read from {}", key.display());
    let key_pem = fs::File::open(key).and_then(crate::limited::read).with_context(no_key)?;
    let key_der = PrivateKeyDer::from_pem_slice(&key_pem).with_context(no_key)?;

    // Check the pair here, because ureq would panic on one that rustls rejects.
    if let Err(error) = CertifiedKey::from_der(chain, key_der, provider) {
        let (cert, key) = (cert.display(), key.display());
        // rustls passes this error of webpki on without a type that can be matched.
        ensure!(
            !format!("{error:?}").contains("UnsupportedCertVersion"),
            "{cert} is an X.509 certificate of version 1, but version 3 is needed: sign it \
             with an extension, for example with `openssl x509 -req -extfile`"
        );
        return Err(error).context(format!("{key} is not the key of {cert}"));
    }
    Ok(ClientCert::new_with_certs(&ureq_chain, PrivateKey::from_pem(&key_pem)?))
}

/// Reads the certificates in a PEM file, which has to contain at least one.
fn read_certificates(path: &Path) -> Result<Vec<CertificateDer<'static>>> {
    let message = || format!("no certificate can be read from {}", path.display());
    let pem = fs::File::open(path).and_then(crate::limited::read).with_context(message)?;
    let certificates = CertificateDer::pem_slice_iter(&pem);
    let certificates = certificates.collect::<Result<Vec<_>, _>>().with_context(message)?;
    ensure!(!certificates.is_empty(), message());
    Ok(certificates)
}

fn to_ureq_certificates(certificates: &[CertificateDer<'_>]) -> Vec<Certificate<'static>> {
    certificates.iter().map(|der| Certificate::from_der(der).to_owned()).collect()
}

/// A client for the members of one PD cluster.
pub(crate) struct PdHttpClient {
    /// The URLs of the members, without a trailing `/`.
    addresses: Vec<String>,
    /// The index of the member to ask first, modulo their number. It advances after a failure.
    current_member: Cell<usize>,
    agent: Agent,
}

/// The outcome of one request to a PD member that could be reached.
enum AttemptOutcome {
    Answered(Vec<u8>),
    /// A retry may work: PD is electing a leader or limiting the rate, or the response was cut off.
    Retryable(String),
    Refused(String),
}

/// Why a member that could be reached has not given the requested answer.
pub(crate) struct RefusedRequest {
    /// The error message, which quotes PD's answer.
    pub(crate) message: String,
    /// Whether PD has failed to answer, and does not just lack the feature or the path.
    pub(crate) is_failure: bool,
}

impl PdHttpClient {
    /// Requests `path`, and returns the response's body or the reason why PD refused. A temporary
    /// failure is retried at the next member.
    ///
    /// # Errors
    /// If no member can be reached.
    pub(crate) fn get(
        &self,
        path: &str,
        policy: RetryPolicy,
    ) -> Result<Result<Vec<u8>, RefusedRequest>> {
        // There is one retry for each pause of the policy.
        let mut pauses = policy.pauses_ms.iter();
        loop {
            match (self.try_members(path, policy.timeout_seconds)?, pauses.next()) {
                (AttemptOutcome::Answered(body), _) => return Ok(Ok(body)),
                (AttemptOutcome::Retryable(_), Some(pause_ms)) => {
                    self.switch_to_next_member();
                    thread::sleep(Duration::from_millis(*pause_ms));
                }
                (AttemptOutcome::Retryable(message), None) => {
                    return Ok(Err(RefusedRequest { message, is_failure: true }));
                }
                (AttemptOutcome::Refused(message), _) => {
                    return Ok(Err(RefusedRequest { message, is_failure: false }));
                }
            }
        }
    }

    /// A hint about a likely mistake in the addresses, for the error message after a failure.
    pub(crate) fn address_hint(&self) -> Option<&'static str> {
        self.addresses.iter().find_map(|address| {
            if address.contains("/dashboard") {
                Some("That is the address of TiDB Dashboard. Leave out everything after the port")
            } else if address.ends_with("/pd") || address.contains("/pd/") {
                Some("Leave out `/pd` and what follows: the address ends with the port")
            } else if address.ends_with(":2380") {
                Some("Port 2380 is for traffic between the members of PD. Clients use 2379")
            } else {
                None
            }
        })
    }

    /// Requests `path` once from the first member that can be reached, starting at the current one.
    /// Fails if none can.
    fn try_members(&self, path: &str, timeout_seconds: u64) -> Result<AttemptOutcome> {
        let timeout = Some(Duration::from_secs(timeout_seconds));
        let mut errors = Vec::new();
        for remaining_members in (0..self.addresses.len()).rev() {
            let address = &self.addresses[self.current_member.get() % self.addresses.len()];
            let url = format!("{address}{path}");
            match self.agent.get(&url).config().timeout_global(timeout).build().call() {
                Ok(response) => return Ok(read_response(&url, response)),
                Err(ureq::Error::Timeout(phase)) => {
                    let was_connecting = matches!(phase, ureq::Timeout::Connect);
                    let seconds = if was_connecting { CONNECT_SECONDS } else { timeout_seconds };
                    errors.push(format!("cannot reach {url}: no answer within {seconds} s"));
                    // Unlike other errors, a timeout keeps the user waiting, so say what goes on.
                    if remaining_members > 0 {
                        terminal::print_note(&format!(
                            "{address} does not answer; trying the next"
                        ));
                    }
                }
                Err(error) => errors.push(format!("cannot reach {url}: {error}")),
            }
            self.switch_to_next_member();
        }
        bail!(errors.join("\n"))
    }

    fn switch_to_next_member(&self) {
        self.current_member.set(self.current_member.get() + 1);
    }
}

/// Reads the body of a response, and decides by its HTTP status whether a retry may help.
fn read_response(url: &str, mut response: ureq::http::Response<ureq::Body>) -> AttemptOutcome {
    let status = response.status().as_u16();
    let body = match response.body_mut().with_config().limit(MAX_RESPONSE_BYTES).read_to_vec() {
        Ok(body) => body,
        Err(error) => {
            return AttemptOutcome::Retryable(format!("the answer to {url} was cut off: {error}"));
        }
    };

    let error_message = || {
        let text: String =
            String::from_utf8_lossy(&body).trim().chars().take(MAX_QUOTED_CHARS).collect();
        format!("PD answers {status} to {url}: {}", text.replace(is_unprintable, " "))
    };
    match status {
        200 => AttemptOutcome::Answered(body),
        300..400 => AttemptOutcome::Refused(format!(
            "{url} redirects to another address, which is not followed"
        )),
        // Waiting does not help a PD that no store has ever joined.
        500 if error_message().contains("ErrNotBootstrapped") => {
            AttemptOutcome::Refused(error_message())
        }
        // Too Many Requests and server errors can be temporary.
        429 | 500.. => AttemptOutcome::Retryable(error_message()),
        _ => AttemptOutcome::Refused(error_message()),
    }
}
