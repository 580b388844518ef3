//! Time and memory of the report on a million Regions, and the time for a topology, for
//! `cargo xtask bench`: one line a row, the row's name and what was measured, with a tab between.

#![expect(clippy::print_stdout, reason = "a bench prints what it measured")]
#![expect(clippy::disallowed_types, reason = "a bench measures time")]

use std::fs::{self, File};
use std::io::{self, BufReader, BufWriter, Write};
use std::time::Instant;

use cluster_files::Reader;
use diagnosis::survival::TopologyCheck;
use diagnosis::{Report, ReportOptions};
use serde_json::{Value, json};
use sim::TableId;
use sim::region::Key;

const STORES: u64 = 30;
/// These stores are Down. Some Regions have all their voters there.
const FAILED: [u64; 3] = [1, 8, 15];

fn main() -> io::Result<()> {
    let (tenth, _) = diagnose(100_000)?;
    let (time, lost) = diagnose(1_000_000)?;
    println!("plan\t{time:.1} s, {lost} Regions without a majority");
    println!("plan-memory\t{} MB", peak_kib() / 1024);
    println!("plan-growth\t{:.1} x", time / tenth);
    for stores in [30, 300] {
        let (table, with_advice) = check_topology(stores)?;
        println!("topology-{stores}\t{table:.2} s");
        println!("topology-advice-{stores}\t{with_advice:.2} s");
    }
    Ok(())
}

/// The seconds from a topology's file to its table, and to the advice. Each machine has two of
/// the stores, and `isolation-level` makes single changes useless, so that pairs are tried too.
fn check_topology(stores: usize) -> io::Result<(f64, f64)> {
    let mut file = "server_configs:
  pd: { replication: { location-labels: [zone, rack, host], isolation-level: zone } }
pd_servers: [{ host: n0 }, { host: n1 }, { host: n2 }]
tikv_servers:\n"
        .to_owned();
    for store in 0..stores {
        let (machine, port) = (store / 2, 20_160 + store % 2);
        let labels = format!("zone: z{}, rack: r{}, host: n{machine}", machine % 3, machine % 5);
        file += &format!("  - host: n{machine}\n    port: {port}\n");
        file += &format!("    config: {{ server.labels: {{ {labels} }} }}\n");
    }

    let begin = Instant::now();
    let mut reader = Reader::default();
    reader.read("topology.yaml", file.as_bytes())?;
    let topology = reader.finish().topology_files.topology().cloned();
    let check = TopologyCheck::from_file(topology.ok_or(io::ErrorKind::InvalidData)?);
    std::hint::black_box(check.survival.headline(text::Lang::En));
    let table = begin.elapsed().as_secs_f64();
    std::hint::black_box(check.advice());
    Ok((table, begin.elapsed().as_secs_f64()))
}

/// The seconds from the files to the JSON, and the number of Regions without a majority.
fn diagnose(regions: u64) -> io::Result<(f64, usize)> {
    let path = std::env::temp_dir().join(format!("regionscope-bench-{}.json", std::process::id()));
    write_regions(&mut BufWriter::new(File::create(&path)?), regions)?;
    let begin = Instant::now();
    let mut reader = Reader::default();
    reader.read("store.json", stores().to_string().as_bytes())?;
    let read = File::open(&path).and_then(|file| reader.read("region.json", BufReader::new(file)));
    let snapshot = reader.finish();
    let report = Report::new(&snapshot, &ReportOptions::default());
    serde_json::to_writer(io::sink(), &diagnosis::report::json::diagnosis(&report))?;
    let time = begin.elapsed().as_secs_f64();
    fs::remove_file(path)?;
    read?;
    Ok((time, report.plan.regions.lost()))
}

fn stores() -> Value {
    let store = |id: u64| {
        let state = if FAILED.contains(&id) { "Down" } else { "Up" };
        let address = format!("10.0.1.{id}:20160");
        json!({
            "store": {"id": id, "address": address, "version": "8.5.2", "state_name": state},
            "status": {"capacity": "16TiB", "available": "8TiB"},
        })
    };
    json!({"count": STORES, "stores": Value::from_iter((1..=STORES).map(store))})
}

/// As `pd-ctl region` prints them, on one line and in no order: 700 MB for a million.
fn write_regions(out: &mut impl Write, regions: u64) -> io::Result<()> {
    let key = |at: u64| match at % regions {
        0 => Key::default(),
        at => Key::record(TableId(100 + at / 1_000), at % 1_000 * 100_000),
    };
    let peer = |id: u64, store: u64| {
        format!("{{\"role_name\":\"Voter\",\"id\":{id},\"store_id\":{}}}", 1 + store % STORES)
    };
    write!(out, "{{\"count\":{regions},\"regions\":[")?;
    for nth in 0..regions {
        // A prime that does not divide their number: each comes once.
        let at = nth * 7_919 % regions;
        let (id, comma) = (at * 5 + 10, if nth == 0 { "" } else { "," });
        let peers = [0, 1, 2].map(|nth| peer(id + 1 + nth, at + nth * 7));
        write!(out, "{comma}{{\"id\":{id},\"start_key\":\"{}\",", key(at))?;
        write!(out, "\"end_key\":\"{}\",\"epoch\":{{\"conf_ver\":5,", key(at + 1))?;
        write!(out, "\"version\":{}}},\"peers\":[{}],", 40 + at % 100, peers.join(","))?;
        write!(out, "\"leader\":{},\"down_peers\":[{{\"peer\":{},", peers[1], peers[0])?;
        write!(out, "\"down_seconds\":600}}],\"cpu_usage\":0,\"written_bytes\":0,")?;
        write!(out, "\"read_bytes\":0,\"written_keys\":0,\"read_keys\":0,")?;
        write!(out, "\"approximate_size\":96,\"approximate_keys\":100000}}")?;
    }
    writeln!(out, "]}}")?;
    out.flush()
}

/// The most memory that this process had at any time.
fn peak_kib() -> u64 {
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    line.and_then(|line| line.trim().trim_end_matches(" kB").parse().ok()).unwrap_or(0)
}
