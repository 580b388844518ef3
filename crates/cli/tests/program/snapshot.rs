//! `regionscope snapshot` asks a server that answers as PD does, and the plan of what it saved is
//! the plan of what PD's own tool had saved.

use std::fs;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, IsCa, KeyPair};
use rustls::crypto::ring;
use rustls::server::WebPkiClientVerifier;
use rustls::{RootCertStore, ServerConfig, ServerConnection, StreamOwned};
use serde_json::{Value, json};

use crate::{PROGRAM, outcome};

const RECORDED: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/recorded/recoveries/14-8.5.2");

/// A certificate without extensions, as `openssl x509 -req` can sign one. Its key was thrown away.
const VERSION_1: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/version-1.crt");

const NOT_BOOTSTRAPPED: &str =
    r#""[PD:cluster:ErrNotBootstrapped]TiKV cluster not bootstrapped, please start TiKV first""#;

/// Makes a CA, and certificates for PD and for a client, whose files it saves.
fn certify(folder: &Folder) -> Arc<ServerConfig> {
    let key = || KeyPair::generate().expect("a key can be made");
    let names = |name: &str| CertificateParams::new([name.to_owned()]).expect("a name");
    let mut authority = names("ca");
    authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    let ca = CertifiedIssuer::self_signed(authority, key()).expect("a CA signs itself");
    let signed = |name: &str| {
        let key = key();
        (names(name).signed_by(&key, &ca).expect("a CA signs others"), key)
    };
    let ((pd, pd_key), (client, client_key)) = (signed("127.0.0.1"), signed("client"));
    fs::create_dir_all(folder.path()).expect("a folder can be made");
    for (name, pem) in [
        ("ca.pem", ca.pem()),
        ("client.pem", client.pem()),
        ("client-key.pem", client_key.serialize_pem()),
    ] {
        fs::write(Path::new(&folder.path()).join(name), pem).expect("a file can be written");
    }
    let mut roots = RootCertStore::empty();
    roots.add(ca.der().clone()).expect("it is a certificate");
    #[expect(deprecated, reason = "as in the program")]
    let provider = Arc::new(ring::default_provider());
    let verifier =
        WebPkiClientVerifier::builder_with_provider(roots.into(), Arc::clone(&provider)).build();
    let config = ServerConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .expect("the provider has them")
        .with_client_cert_verifier(verifier.expect("there is a CA"))
        .with_single_cert(vec![pd.der().clone()], pd_key.into());
    Arc::new(config.expect("the key belongs to the certificate"))
}

/// An address at which nothing listens. Its port is below those that the system hands out, so no
/// other test's server gets it.
fn free_address() -> String {
    let mut addresses = (19_000..20_000).map(|port| format!("127.0.0.1:{port}"));
    addresses.find(|address| TcpStream::connect(address).is_err()).expect("a port is free")
}

fn regionscope(arguments: &[&str]) -> Output {
    Command::new(PROGRAM).args(arguments).output().expect("the program starts")
}

/// The plan of what was recorded before the recovery.
fn plan_of_recorded(more: &[&str]) -> Output {
    let files = ["store.json", "region.json"].map(|file| format!("{RECORDED}/{file}"));
    regionscope(&[&["plan", "--json", &files[0], &files[1]], more].concat())
}

fn recorded(file: &str) -> Value {
    let text = fs::read(Path::new(RECORDED).join(file)).expect("it is part of the project");
    serde_json::from_slice(&text).expect("PD prints JSON")
}

/// What a server was asked for, a request a line.
type Asked = Arc<Mutex<Vec<String>>>;

/// Answers as PD does, until the test ends.
fn serve(stores: Value, regions: Value) -> (String, Asked) {
    serve_with(stores, regions, None)
}

fn serve_with(
    stores: Value,
    mut regions: Value,
    tls: Option<Arc<ServerConfig>>,
) -> (String, Asked) {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let address = listener.local_addr().expect("it has an address").to_string();
    let asked = Asked::default();
    let regions = regions["regions"].as_array_mut().map(std::mem::take).unwrap_or_default();
    let seen = Arc::clone(&asked);
    thread::spawn(move || {
        for stream in listener.incoming().map_while(Result::ok) {
            // Who asked may be gone.
            let _ = match &tls {
                Some(config) => {
                    let tls = ServerConnection::new(Arc::clone(config)).expect("it is whole");
                    answer(StreamOwned::new(tls, stream), &stores, &regions, &seen)
                }
                None => answer(stream, &stores, &regions, &seen),
            };
        }
    });
    (address, asked)
}

/// Answers every request on a connection.
fn answer(
    stream: impl Read + Write,
    stores: &Value,
    regions: &[Value],
    asked: &Asked,
) -> io::Result<()> {
    let mut stream = BufReader::new(stream);
    let mut request = String::new();
    while stream.read_line(&mut request)? > 0 {
        // An empty line ends the headers.
        while stream.read_line(&mut String::new())? > 2 {}
        answer_one(stream.get_mut(), std::mem::take(&mut request), stores, regions, asked)?;
    }
    Ok(())
}

fn answer_one(
    stream: &mut impl Write,
    request: String,
    stores: &Value,
    regions: &[Value],
    all: &Asked,
) -> io::Result<()> {
    let path = request.split(' ').nth(1).unwrap_or_default().to_owned();
    let mut asked = all.lock().expect("no request has failed");
    let is_first = !asked.contains(&request);
    asked.push(request);
    let (status, body) = match path.split_once('?').unwrap_or((&path, "")) {
        // As while PD elects a leader.
        (path, _) if is_first && path.ends_with("/show") => (503, "no leader".into()),
        ("/pd/api/v1/operators", _) if is_first => (429, "too many requests".into()),
        ("/pd/api/v1/stores", "state=0&state=1&state=2") if is_first => {
            write!(stream, "HTTP/1.1 200 X\r\nContent-Length: 900\r\n\r\n{{")?;
            stream.flush()?;
            // The error closes the connection in the middle of the answer.
            return Err(io::ErrorKind::ConnectionAborted.into());
        }
        (path, _) if path.starts_with("/moved") => {
            let moved = "HTTP/1.1 307 X\r\nLocation: /pd/api/v1/stores\r\nContent-Length: 0";
            return write!(stream, "{moved}\r\n\r\n");
        }
        ("/pd/api/v1/stores", "state=0&state=1&state=2") => (200, stores.to_string()),
        // As just after a split.
        ("/split/pd/api/v1/regions/key", query) if is_first && query.ends_with("key=") => {
            let mut page = page(regions, query);
            page["regions"].as_array_mut().expect("it lists them").remove(5);
            page["count"] = json!(19);
            (200, page.to_string())
        }
        // PD waits 3 s for each of two members that hang.
        ("/hangs/pd/api/v1/health", _) => {
            thread::sleep(Duration::from_millis(6_100));
            let member =
                |n| json!({"client_urls": [format!("http://pd-{n}:2379")], "health": n <= 3});
            (200, Value::from_iter((1..=5).map(member)).to_string())
        }
        (path, _) if path.starts_with("/empty/") => (500, NOT_BOOTSTRAPPED.into()),
        ("/fails/pd/api/v1/config/schedule", _) => (500, "etcd timed out".into()),
        // As 7.5 does.
        ("/older/pd/api/v1/scheduler-config/evict-slow-store-scheduler/list", _) => {
            (200, "not implements".into())
        }
        (path, query)
            if ["/split/", "/hangs/", "/older/", "/fails/"]
                .iter()
                .any(|mode| path.starts_with(mode)) =>
        {
            drop(asked);
            let request = format!("GET {}?{query}", &path["/split".len()..]);
            return answer_one(stream, request, stores, regions, all);
        }
        ("/pd/api/v1/regions/key", query) => (200, page(regions, query).to_string()),
        ("/pd/api/v1/config/rules", _) => (412, "\"placement rules feature is disabled\"".into()),
        ("/pd/api/v1/admin/unsafe/remove-failed-stores/show", _) => (200, "[]".into()),
        ("/pd/api/v1/stores", "state=2") => (200, r#"{"count":0,"stores":[]}"#.into()),
        ("/pd/api/v1/config/schedule", _) => (200, r#"{"leader-schedule-limit":0}"#.into()),
        ("/pd/api/v1/config/replicate", _) => (200, r#"{"max-replicas":3}"#.into()),
        ("/pd/api/v1/schedulers", "status=paused") => (200, r#"["evict-leader-scheduler"]"#.into()),
        ("/pd/api/v1/schedulers", _) => {
            (200, r#"["evict-leader-scheduler","evict-slow-store-scheduler"]"#.into())
        }
        ("/pd/api/v1/scheduler-config/evict-slow-store-scheduler/list", _) => {
            (200, r#"{"recovery-duration":1800,"evict-stores":[]}"#.into())
        }
        ("/pd/api/v1/scheduler-config/evict-leader-scheduler/list", _) => {
            (200, r#"{"store-id-ranges":{"2":[{"start-key":"","end-key":""}]}}"#.into())
        }
        ("/pd/api/v1/operators", _) => (200, "[]".into()),
        _ => (404, "404 page not found".into()),
    };
    // Go sends what is larger than its buffer in chunks.
    if body.len() < 2_048 {
        let length = body.len();
        write!(stream, "HTTP/1.1 {status} X\r\nContent-Length: {length}\r\n\r\n{body}")?;
        return stream.flush();
    }
    write!(stream, "HTTP/1.1 {status} X\r\nTransfer-Encoding: chunked\r\n\r\n")?;
    for chunk in body.as_bytes().chunks(2_048) {
        write!(stream, "{:x}\r\n", chunk.len())?;
        stream.write_all(chunk)?;
        stream.write_all(b"\r\n")?;
    }
    stream.write_all(b"0\r\n\r\n")?;
    stream.flush()
}

/// The Regions from a key on: not more than 20, so that there are several pages.
fn page(regions: &[Value], query: &str) -> Value {
    let key = query.split_once("key=").map_or("", |(_, key)| key).replace('%', "");
    let ends_behind = |region: &&Value| {
        let end = region["end_key"].as_str().unwrap_or_default();
        end.is_empty() || key.as_str() < end
    };
    let mut rest: Vec<&Value> = regions.iter().filter(ends_behind).collect();
    rest.sort_by_key(|region| region["start_key"].as_str());
    rest.truncate(20);
    json!({"count": rest.len(), "regions": rest})
}

/// A folder that is gone after the test.
struct Folder(PathBuf);

impl Folder {
    fn new(name: &str) -> Folder {
        let name = format!("regionscope-snapshot-{name}-{}", std::process::id());
        Folder(std::env::temp_dir().join(name))
    }

    fn path(&self) -> String {
        self.0.display().to_string()
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        // It may never have been made.
        let _ = fs::remove_dir_all(&self.0);
    }
}

mod slow {
    use super::*;

    #[test]
    fn a_snapshot_gives_the_plan_that_pd_ctl_gives() {
        let folder = Folder::new("plan");
        let (address, asked) = serve(recorded("store.json"), recorded("region.json"));
        let saved = regionscope(&["snapshot", "--pd", &address, &folder.path()]);
        let text = String::from_utf8_lossy(&saved.stdout).into_owned();
        assert!(saved.status.success(), "{text}{}", String::from_utf8_lossy(&saved.stderr));
        assert!(text.contains("region.json: 70 Regions"), "{text}");
        assert!(text.contains("without placement-rules.json: PD answers 412"), "{text}");
        let asked = asked.lock().expect("no request has failed");
        assert!(asked.iter().all(|request| request.starts_with("GET /pd/api/v1/")), "{asked:?}");

        let of_snapshot = regionscope(&["plan", &folder.path(), "--json"]);
        let of_pd_ctl = plan_of_recorded(&[]);
        assert_eq!(of_snapshot.status.code(), Some(1));
        let plan = |output: Output| -> Value {
            let mut plan: Value = serde_json::from_slice(&output.stdout).expect("it prints JSON");
            // Problems name their files.
            plan["read"]["problems"].take();
            // Only the snapshot has PD's settings.
            let settings =
                ["schedule-limit-zero", "evict-leader", "balancer-missing", "scheduler-paused"];
            let findings = plan["findings"].as_array_mut().expect("it is a list");
            findings.retain(|finding| !settings.iter().any(|code| finding["code"] == *code));
            plan
        };
        assert_eq!(plan(of_snapshot), plan(of_pd_ctl));
    }

    #[test]
    fn a_snapshot_has_the_settings_and_outlasts_a_member_that_is_down() {
        let folder = Folder::new("settings");
        let (address, _) = serve(recorded("store.json"), recorded("region.json"));
        let members = format!("{},tikv://{address}/", free_address());
        let saved = regionscope(&["snapshot", "--pd", &members, &folder.path()]);
        assert!(saved.status.success(), "{}", String::from_utf8_lossy(&saved.stderr));
        let mut reader = cluster_files::Reader::default();
        for file in fs::read_dir(folder.path()).expect("it was made").map_while(Result::ok) {
            let text = fs::read(file.path()).expect("it was saved");
            reader.read(&file.file_name().to_string_lossy(), &text[..]).expect("it is in memory");
        }
        let snapshot = reader.finish();
        assert_eq!(snapshot.problems, []);
        assert!(snapshot.has_tombstones);
        assert_eq!(
            (snapshot.config.leader_schedule_limit, snapshot.config.max_replicas),
            (Some(0), Some(3))
        );
        assert_eq!(snapshot.evicted_stores, Some([sim::StoreId(2)].into()));
        assert_eq!(snapshot.paused_schedulers, Some(["evict-leader-scheduler".to_owned()].into()));
        assert_eq!(snapshot.slow_evicted_stores, Some([].into()));
        assert_eq!(snapshot.operators, Some([].into()));
        assert!(Path::new(&folder.path()).join("recovery.json").exists(), "a 503 is asked again");
    }

    #[test]
    fn a_scheduler_that_cannot_show_its_configuration_leaves_no_file() {
        let folder = Folder::new("older");
        let (address, _) = serve(recorded("store.json"), recorded("region.json"));
        let saved = regionscope(&["snapshot", "--pd", &format!("{address}/older"), &folder.path()]);
        let text = String::from_utf8_lossy(&saved.stdout);
        assert!(saved.status.success() && text.contains("without evict-slow-store.json"), "{text}");
    }

    #[test]
    fn a_redirect_is_not_followed() {
        let folder = Folder::new("moved");
        let (address, asked) = serve(recorded("store.json"), recorded("region.json"));
        let saved = regionscope(&["snapshot", "--pd", &format!("{address}/moved"), &folder.path()]);
        assert_eq!(saved.status.code(), Some(2));
        assert!(String::from_utf8_lossy(&saved.stderr).contains("redirects to another address"));
        let asked = asked.lock().expect("no request has failed");
        assert!(asked.iter().all(|request| request.starts_with("GET /moved/")), "{asked:?}");
    }

    #[test]
    fn a_rate_limit_and_a_cut_answer_are_asked_again_and_plan_takes_pd() {
        let (address, asked) = serve(recorded("store.json"), recorded("region.json"));
        let output = regionscope(&["plan", "--pd", &address, "--json"]);
        let plan: Value = serde_json::from_slice(&output.stdout).expect("it prints JSON");
        let of_files = plan_of_recorded(&[]).stdout;
        let of_files: Value = serde_json::from_slice(&of_files).expect("it prints JSON");
        assert_eq!((output.status.code(), &plan["regions"]), (Some(1), &of_files["regions"]));
        let asked = asked.lock().expect("no request has failed");
        for path in ["/stores?state=0", "/operators"] {
            assert_eq!(asked.iter().filter(|it| it.contains(path)).count(), 2, "{path}: {asked:?}");
        }
    }

    #[test]
    fn a_page_with_the_gap_of_a_split_is_asked_for_again() {
        let (address, _) = serve(recorded("store.json"), recorded("region.json"));
        let output = regionscope(&["diagnose", "--pd", &format!("{address}/split"), "--json"]);
        let report: Value = serde_json::from_slice(&output.stdout).expect("it prints JSON");
        assert_eq!(report["read"]["regions"], 70);
    }

    #[test]
    fn the_stores_are_read_while_members_of_pd_hang() {
        let (address, _) = serve(recorded("store.json"), recorded("region.json"));
        let output = regionscope(&["diagnose", "--pd", &format!("{address}/hangs"), "--json"]);
        let report: Value = serde_json::from_slice(&output.stdout).expect("it prints JSON");
        assert_eq!(report["read"]["regions"], 70);
        assert!(report["findings"].to_string().contains("pd-5:2379 is down"), "{report}");
    }

    #[test]
    fn a_diagnosis_only_reads_from_pd() {
        let (address, asked) = serve(recorded("store.json"), recorded("region.json"));
        let output = regionscope(&["diagnose", "--pd", &address, "--json"]);
        let report: Value = serde_json::from_slice(&output.stdout).expect("it prints JSON");
        assert_eq!((output.status.code(), &report["verdict"]), (Some(1), &json!("unavailable")));
        assert_eq!(report["read"]["regions"], 70);
        let asked = asked.lock().expect("no request has failed");
        assert!(asked.iter().all(|request| request.starts_with("GET /pd/api/v1/")), "{asked:?}");
        let silent =
            regionscope(&["diagnose", "--pd", &free_address(), "--before", "stop store 1"]);
        assert_eq!(silent.status.code(), Some(2));
    }

    #[test]
    fn an_outage_of_pd_gets_the_verdict_that_its_saved_answers_get() {
        let mut stores = recorded("store.json");
        for store in stores["stores"].as_array_mut().expect("PD lists them") {
            store["status"]["region_count"] = json!(0);
        }
        let (address, _) = serve(stores, json!({"regions": []}));
        for (mode, code) in [("", "pd-no-regions"), ("/empty", "pd-not-bootstrapped")] {
            let output = regionscope(&["diagnose", "--json", "--pd", &format!("{address}{mode}")]);
            let report: Value = serde_json::from_slice(&output.stdout).expect("it is JSON");
            let findings = report["findings"].as_array().expect("it lists them");
            assert!(findings.iter().any(|finding| finding["code"] == code), "{report:#}");
            assert_eq!(report["verdict"], "unavailable");
        }
    }

    #[test]
    fn an_optional_answer_that_fails_counts_as_unread() {
        let (address, _) = serve(recorded("store.json"), recorded("region.json"));
        let output = regionscope(&["diagnose", "--json", "--pd", &format!("{address}/fails")]);
        let report: Value = serde_json::from_slice(&output.stdout).expect("it is JSON");
        let problems = report["read"]["problems"].to_string();
        assert!(problems.contains("etcd timed out") && !problems.contains("412"), "{problems}");
    }

    #[test]
    fn a_masked_file_gives_the_same_plan_without_addresses() {
        let folder = Folder::new("masked");
        fs::create_dir_all(folder.path()).expect("a folder can be made");
        let path = format!("{}/ticket.txt", folder.path());
        let of_cluster = plan_of_recorded(&["--save-masked", &path]);
        let masked = fs::read_to_string(&path).expect("it was saved");
        assert!(masked.starts_with("# Addresses, names and keys are masked"), "{masked}");
        assert!(!masked.contains("10.0."), "{masked}");
        let of_masked = regionscope(&["plan", &path, "--json"]);
        let counts = |output: &Output| -> Value {
            let mut plan: Value = serde_json::from_slice(&output.stdout).expect("it prints JSON");
            json!([plan["regions"].take(), plan["majority_lost"].take(), plan["bring_back"].take()])
        };
        assert_eq!(counts(&of_masked), counts(&of_cluster));
    }

    #[test]
    fn an_earlier_snapshot_is_kept() {
        let folder = Folder::new("kept");
        let path = Path::new(&folder.path()).join("store.json");
        fs::create_dir_all(folder.path()).expect("a folder can be made");
        fs::write(&path, "all that is left").expect("a file can be written");
        let (address, _) = serve(json!({"stores": []}), json!({"regions": []}));
        let saved = regionscope(&["snapshot", "--pd", &address, &folder.path()]);
        assert_eq!(saved.status.code(), Some(2));
        assert_eq!(fs::read_to_string(path).expect("it is there"), "all that is left");
    }

    #[test]
    fn a_snapshot_that_fails_halfway_leaves_nothing_and_can_be_repeated() {
        let folder = Folder::new("halfway");
        let mut damaged = recorded("region.json");
        let regions = damaged["regions"].as_array_mut().expect("PD lists them");
        regions.push(json!({"start_key": "FF", "end_key": 7}));
        for (regions, status, files) in
            [(damaged, 2, 0), (json!({"regions": []}), 2, 0), (recorded("region.json"), 0, 11)]
        {
            let (address, _) = serve(recorded("store.json"), regions);
            let saved = regionscope(&["snapshot", "--pd", &address, &folder.path()]);
            assert_eq!(saved.status.code(), Some(status));
            assert_eq!(fs::read_dir(folder.path()).expect("it was made").count(), files);
        }
    }

    #[test]
    fn without_pd_there_is_not_enough_data() {
        let address = free_address();
        let folder = Folder::new("silent");
        let saved = regionscope(&["snapshot", "--pd", &address, &folder.path()]);
        assert_eq!(saved.status.code(), Some(2));
        assert!(String::from_utf8_lossy(&saved.stderr).contains("cannot reach http://127.0.0.1"));
    }

    /// A PD that takes only clients whom the cluster's CA has certified.
    #[test]
    fn pd_is_asked_over_tls_with_the_files_that_pd_ctl_takes() {
        let [keys, folder] = ["keys", "tls"].map(Folder::new);
        let tls = certify(&keys);
        let (address, _) = serve_with(recorded("store.json"), recorded("region.json"), Some(tls));
        let pd = format!("https://{address}");
        let file = |name: &str| format!("{}/{name}", keys.path());
        let [ca, cert, key] = ["ca.pem", "client.pem", "client-key.pem"].map(file);
        let own = ["--cert", &cert, "--key", &key];
        let snapshot = |files: &[&str]| {
            outcome(
                Command::new(PROGRAM).args(["snapshot", "--pd", &pd, &folder.path()]).args(files),
            )
        };
        for (files, expected) in [
            (vec!["--cacert", &ca], "CertificateRequired"),
            ([&["--cacert", &cert], &own[..]].concat(), "invalid peer certificate"),
        ] {
            let (code, text) = snapshot(&files);
            assert!(code == Some(2) && text.contains(expected), "{code:?}: {text}");
        }
        for (files, expected) in [
            (vec![], "add `--cacert FILE`"),
            (vec!["--cacert", &key], "no certificate can be read from"),
            (vec!["--cacert", &ca, "--cert", &cert], "--key <FILE>"),
            (vec!["--cacert", &ca, "--cert", &ca, "--key", &key], "is not the key of"),
            (vec!["--cacert", &ca, "--cert", VERSION_1, "--key", &key], "version 3 is needed"),
        ] {
            let (code, text) = snapshot(&files);
            assert!(code == Some(64) && text.contains(expected), "{code:?}: {text}");
        }
        let (code, text) = snapshot(&[&["--cacert", &ca], &own[..]].concat());
        assert!(code == Some(0) && text.contains("region.json: 70 Regions"), "{code:?}: {text}");
    }
}
