//! Draws clusters and lines from the rules of `sessions.txt`, which also describes their notation.

use std::collections::BTreeMap;

use commands::Syntax;
use sim::pd::membership::identity::CLUSTER_ID;
use sim::prng::Prng;
use sim::region::Region;
use sim::{Cluster, Release};
use tests::project;

/// The alternatives of each rule.
pub(super) struct Rules(BTreeMap<String, Vec<String>>);

impl Rules {
    /// Reads the file when the test runs, so that a search can be steered without a build.
    pub(super) fn read() -> Rules {
        let path = project::root().join("tests/tests/sim/no_panic/sessions.txt");
        let text = std::fs::read_to_string(path).expect("it is part of the project");
        let mut rules: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for line in text.replace("\n    ", " ").lines() {
            if !line.is_empty() && !line.starts_with('#') {
                let (name, body) = line.split_once(": ").expect("a rule has a name");
                rules.entry(name.to_owned()).or_default().push(body.to_owned());
            }
        }
        for row in commands::all_syntaxes() {
            assert!(rules.contains_key(row.help), "sessions.txt needs a rule `{}`", row.help);
        }
        Rules(rules)
    }
}

pub(super) struct Generator<'a> {
    rules: &'a Rules,
    prng: Prng,
    /// The steps that are left, last first.
    steps: Vec<String>,
    /// The Region that the current episode is about, with its peers shuffled.
    focus: Option<Region>,
}

impl<'a> Generator<'a> {
    pub(super) fn new(rules: &'a Rules, seed: u64) -> Generator<'a> {
        let is_dense = seed >= super::SEEDS && seed % 2 == 1;
        let session = if is_dense { "@dense-session" } else { "@session" };
        Generator { rules, prng: Prng::new(seed), steps: vec![session.to_owned()], focus: None }
    }

    /// The lines of a scenario file that describe a cluster.
    pub(super) fn cluster(&mut self) -> String {
        self.expand("«cluster»", None).replace(" & ", "\n")
    }

    /// The next line, and the row of the grammar that it was drawn for.
    pub(super) fn next_line(
        &mut self,
        cluster: &Cluster,
    ) -> Option<(Option<&'static Syntax>, String)> {
        let rows: Vec<&Syntax> = commands::all_syntaxes().collect();
        loop {
            let step = self.steps.pop()?;
            let step = self.expand(&step, Some(cluster));
            match step.strip_prefix('@') {
                None if step.is_empty() => {}
                None => return Some((None, step)),
                Some("focus") => self.choose_focus(cluster),
                Some("row") => self.steps.push(format!("@{}", self.prng.one_of(&rows).help)),
                Some(name) => {
                    let body = self.alternative(name).unwrap_or_else(|| panic!("no rule {name}"));
                    if let Some(row) = rows.iter().find(|row| row.help == name) {
                        let line = self.expand(&body, Some(cluster));
                        assert!(line.starts_with(row.words), "`{line}` is not of the row {name}");
                        return Some((Some(*row), line));
                    }
                    self.steps.extend(body.rsplit(" & ").map(str::to_owned));
                }
            }
        }
    }

    fn choose_focus(&mut self, cluster: &Cluster) {
        let regions: Vec<_> = cluster.pd().regions().map(|info| &*info.region).collect();
        if !regions.is_empty() {
            let region = self.prng.one_of(&regions);
            let mut peers = region.peers.clone();
            peers.sort_by_cached_key(|_| self.prng.below(1_000));
            self.focus = Some(Region { peers, ..region.clone() });
        }
    }

    fn alternative(&mut self, name: &str) -> Option<String> {
        Some(self.prng.one_of(self.rules.0.get(name)?))
    }

    /// Replaces each `«…»`, the innermost first.
    fn expand(&mut self, text: &str, cluster: Option<&Cluster>) -> String {
        let mut text = text.to_owned();
        while let Some((head, after)) = text.split_once('»') {
            let (before, name) = head.rsplit_once('«').expect("the marks come in pairs");
            let choices = match self.rules.0.get(name) {
                Some(alternatives) => alternatives.clone(),
                None if name.contains('|') => name.split('|').map(str::to_owned).collect(),
                None => self.values(name, cluster.expect("only lines name parts of the cluster")),
            };
            let chosen =
                if choices.is_empty() { "1".to_owned() } else { self.prng.one_of(&choices) };
            text = format!("{before}{chosen}{after}");
        }
        text.trim().to_owned()
    }

    /// The things of one kind that the cluster has now.
    fn values(&self, kind: &str, cluster: &Cluster) -> Vec<String> {
        let (pd, focus) = (cluster.pd(), self.focus.iter());
        let stores = || cluster.stores().map(|store| store.id());
        let with_process = |runs: bool| {
            let stores = cluster.stores().filter(|store| store.replaced_by().is_none());
            texts(stores.filter(|store| store.is_running() == runs).map(|store| store.id()))
        };
        let mut members = focus.clone().flat_map(|region| &region.peers);
        match kind {
            "store" => texts(stores()),
            "running" => with_process(true),
            "stopped" => with_process(false),
            "all-stopped" => vec![with_process(false).join(",")],
            "new-store" => texts(stores().max().map(|id| id.0 + 1)),
            "address" => texts(cluster.stores().map(|store| &store.meta().address)),
            "region" => texts(cluster.region_ids()),
            "operated" => texts(pd.operators().map(|operator| operator.region)),
            "key" => texts(pd.regions().skip(1).map(|info| &info.region.start)),
            "table" => texts(cluster.tidb().tables().map(|table| &table.name)),
            "release" => texts(Release::ALL.map(Release::name)),
            "cluster-id" => texts([CLUSTER_ID]),
            "r" => texts(focus.map(|region| region.id)),
            "a" => texts(members.next().map(|peer| peer.store)),
            "b" => texts(members.nth(1).map(|peer| peer.store)),
            "c" => texts(members.nth(2).map(|peer| peer.store)),
            "all-but-a" => vec![texts(members.skip(1).map(|peer| peer.store)).join(",")],
            "peer" => texts(members.map(|peer| format!("{}@{}", peer.id, peer.store))),
            "outsider" => {
                texts(stores().filter(|id| members.clone().all(|peer| peer.store != *id)))
            }
            "neighbor" => {
                let all = pd.regions().map(|info| &info.region);
                let next =
                    all.filter(|other| focus.clone().any(|region| region.is_adjacent_to(other)));
                texts(next.map(|region| region.id))
            }
            _ => panic!("no rule {kind}"),
        }
    }
}

fn texts(items: impl IntoIterator<Item = impl ToString>) -> Vec<String> {
    items.into_iter().map(|item| item.to_string()).collect()
}
