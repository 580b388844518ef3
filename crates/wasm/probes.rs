//! Entry points for tests and benchmarks of the simulation in wasm. They form a separate module,
//! compiled from the same crates with the same profile as the page's, and loaded next to it.
//! A fingerprint is a hash of a run, by which tests check that wasm and native code agree.

use wasm_bindgen::prelude::wasm_bindgen;

/// Provides the library's scenarios, which the page's own module would fetch.
#[wasm_bindgen(start)]
pub fn start() {
    scenario::library::provide(scenario::library::FILES.to_vec());
}

/// The fingerprint after the benchmarks' standard ten minutes, in hexadecimal.
#[wasm_bindgen]
pub fn bench_workload_fingerprint() -> String {
    format!("{:016x}", sim_checks::bench_workload::ten_minutes().fingerprint())
}

/// The final fingerprints of an incident in the releases that it compares, in hexadecimal and
/// separated by spaces. Empty for an ID that is not in the library.
#[wasm_bindgen]
pub fn incident_fingerprints(id: &str) -> String {
    let Some(scenario) = scenario::library::load(id) else { return String::new() };
    let releases = scenario.releases;
    let mut run = scenario::Run::from_releases(scenario, &releases, None)
        .expect("the incidents are built by the tests of their crate");
    run.run_to_end();
    let fingerprints = run.clusters().iter().map(|simulated| simulated.cluster.fingerprint());
    fingerprints.map(|fingerprint| format!("{fingerprint:016x}")).collect::<Vec<_>>().join(" ")
}

/// The final fingerprint of the random run with this seed, in hexadecimal.
#[wasm_bindgen]
pub fn sweep_fingerprint(seed: u32) -> String {
    format!("{:016x}", sim_checks::sweep::random_run(seed.into()).fingerprint)
}
