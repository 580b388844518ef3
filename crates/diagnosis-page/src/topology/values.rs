//! The values of the form as the user has typed them, and the cluster that they describe.

use commands::words::{self, Words};
use diagnosis::survival::{PlannedTable, ReplicationSettings, TopologyCheck};
use serde::Deserialize;
use sim::limits::MAX_PD_MEMBERS;
use sim::location::{HOST_LABEL, Labels};
use sim::placement::DEFAULT_MAX_REPLICAS;
use sim::store::{Engine, StoreMeta};
use sim::{Release, StoreId};
use text::{Lang, text};
use tiup_topology::{MAX_STORES, Server, Topology};

pub(super) const MAX_TABLES: usize = 10;

/// The most characters in the name of a zone or a table.
pub(super) const MAX_NAME_CHARS: usize = 60;

/// The labels of a described cluster's stores, which PD has as `location-labels` at first.
pub(super) const DESCRIBED_LABELS: [&str; 2] = ["zone", HOST_LABEL];

/// The answer for a topology with the form's values.
pub(crate) struct Answer {
    pub(crate) check: TopologyCheck,
    /// The answer with the topology's own settings of PD, if the user has changed them.
    pub(super) original: Option<TopologyCheck>,
}

/// The fields of the form. For a file, it lacks those that describe the stores.
#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct FormValues {
    pub(super) zones: Vec<ZoneRow>,
    #[serde(rename = "max-replicas")]
    pub(super) replicas: String,
    #[serde(rename = "location-labels")]
    pub(super) labels: String,
    #[serde(rename = "isolation-level")]
    pub(super) isolation: String,
    pub(super) tables: Vec<TableRow>,
    pub(super) release: String,
    /// For a file, one for each member of PD.
    pub(super) members: Vec<MemberRow>,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub(super) struct ZoneRow {
    pub(super) name: String,
    pub(super) tikv: String,
    pub(super) tiflash: String,
    pub(super) pd: String,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub(super) struct TableRow {
    pub(super) name: String,
    pub(super) tiflash: String,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub(super) struct MemberRow {
    /// As [`place_value`] writes it. Empty to leave the member where the file has it.
    pub(super) place: String,
}

impl FormValues {
    /// Three zones with three TiKV stores and a member of PD each, two of them with TiFlash.
    pub(super) fn example() -> FormValues {
        let zone = |(name, tiflash): (&str, &str)| ZoneRow {
            name: name.to_owned(),
            tikv: "3".to_owned(),
            tiflash: tiflash.to_owned(),
            pd: "1".to_owned(),
        };
        let table = |(name, tiflash): (&str, &str)| TableRow {
            name: name.to_owned(),
            tiflash: tiflash.to_owned(),
        };
        FormValues {
            zones: [("a", "1"), ("b", "1"), ("c", "0")].map(zone).into(),
            replicas: DEFAULT_MAX_REPLICAS.to_string(),
            labels: DESCRIBED_LABELS.join(", "),
            isolation: String::new(),
            tables: [("shop.orders", "2"), ("shop.stock", "0")].map(table).into(),
            release: Release::latest().name().to_owned(),
            members: Vec::new(),
        }
    }

    /// The values that change nothing in a topology.
    pub(super) fn from_topology(topology: &Topology) -> FormValues {
        let [replicas, labels, isolation] =
            field_values(&ReplicationSettings::from_topology(topology));
        let table = PlannedTable::example(topology);
        let version = topology.version.as_deref().and_then(Release::later_patch);
        FormValues {
            replicas,
            labels,
            isolation,
            tables: vec![TableRow {
                name: table.name,
                tiflash: table.tiflash_replicas.to_string(),
            }],
            release: TopologyCheck::release_of(topology).name_among(version.as_slice()),
            ..FormValues::default()
        }
    }

    pub(super) fn release(&self) -> Release {
        Release::from_name(&self.release).unwrap_or_else(Release::latest)
    }

    /// The topology in which each node has a machine of its own, such as `kv-a1`.
    pub(super) fn described_topology(&self, lang: Lang) -> Result<Topology, String> {
        let mut topology = Topology {
            max_replicas: DEFAULT_MAX_REPLICAS,
            location_labels: DESCRIBED_LABELS.map(str::to_owned).into(),
            ..Topology::default()
        };

        let mut zone_names: Vec<&str> = Vec::new();
        for zone in &self.zones {
            let name = zone.name.trim();
            if name.is_empty() {
                if [&zone.tikv, &zone.tiflash, &zone.pd].into_iter().all(|typed| is_zero(typed)) {
                    continue;
                }
                return Err(text!(lang, "form-nameless-zone"));
            }
            let is_valid = name.chars().all(|c| c.is_ascii_alphanumeric() || "-_".contains(c));
            if !is_valid || name.len() > MAX_NAME_CHARS {
                return Err(text!(lang, "form-bad-zone", name));
            }
            if zone_names.iter().any(|other| other.eq_ignore_ascii_case(name)) {
                return Err(text!(lang, "form-twice", name));
            }
            zone_names.push(name);
            add_zone(&mut topology, name, zone, lang)?;
        }

        if topology.stores_of(Engine::TiKv).is_empty() || topology.pd_members.is_empty() {
            return Err(text!(lang, "form-no-nodes"));
        }
        topology.check_limits().map_err(|cause| cause.text(lang))?;
        Ok(topology)
    }

    /// Judges a topology with the form's settings, tables, release and places of PD.
    pub(super) fn answer(&self, mut topology: Topology, lang: Lang) -> Result<Answer, String> {
        for (member, row) in topology.pd_members.iter_mut().zip(&self.members) {
            if !row.place.is_empty() {
                member.labels = parse_place(&row.place);
            }
        }
        let tables = self.planned_tables(&topology, lang)?;

        let mut settings = ReplicationSettings::from_topology(&topology);
        let typed = [&self.replicas, &self.labels, &self.isolation];
        for (name, value) in ReplicationSettings::NAMES.into_iter().zip(typed) {
            settings.set(name, value, lang)?;
        }
        let mut changed = topology.clone();
        settings.apply_to(&mut changed, lang)?;

        let judge = |topology| TopologyCheck::new(topology, tables.clone(), self.release());
        let original = (changed != topology).then(|| judge(topology));
        let mut check = judge(changed);
        check.version = Release::later_patch(&self.release);
        Ok(Answer { check, original })
    }

    fn planned_tables(&self, topology: &Topology, lang: Lang) -> Result<Vec<PlannedTable>, String> {
        let tiflash_stores = topology.stores_of(Engine::TiFlash).len();
        let mut tables: Vec<PlannedTable> = Vec::new();
        for row in &self.tables {
            let typed = row.name.trim();
            if typed.is_empty() {
                if is_zero(&row.tiflash) {
                    continue;
                }
                return Err(text!(lang, "form-nameless-table"));
            }
            let name =
                table_name(typed).ok_or_else(|| text!(lang, "form-bad-table", name = typed))?;
            if tables.iter().any(|other| other.name == name) {
                return Err(text!(lang, "form-twice", name));
            }
            // Without TiFlash, the counts do not matter. With too few stores, TiDB would refuse.
            let wanted = count(&row.tiflash, MAX_STORES, lang)?;
            if tiflash_stores > 0 && wanted > tiflash_stores {
                return Err(text!(lang, "form-few-tiflash", name, wanted, count = tiflash_stores));
            }
            tables.push(PlannedTable { name, tiflash_replicas: wanted.min(tiflash_stores) as u64 });
        }
        if !(1..=MAX_TABLES).contains(&tables.len()) {
            return Err(text!(lang, "form-table-count", most = MAX_TABLES));
        }
        Ok(tables)
    }
}

fn add_zone(topology: &mut Topology, name: &str, row: &ZoneRow, lang: Lang) -> Result<(), String> {
    // The first store of the zone `z1` is `kv-z1-1`, and not `kv-z11`.
    let dash = if name.len() == 1 && name.starts_with(char::is_alphabetic) { "" } else { "-" };
    let host = |role: &str, number: usize| format!("{role}-{name}{dash}{number}");
    let zone_label = ("zone".to_owned(), name.to_owned());

    let engines =
        [(Engine::TiKv, &row.tikv, "kv", 20_160), (Engine::TiFlash, &row.tiflash, "flash", 3_930)];
    for (engine, typed, role, port) in engines {
        for number in 1..=count(typed, MAX_STORES, lang)? {
            let host = host(role, number);
            topology.stores.push(StoreMeta {
                id: StoreId(topology.stores.len() as u64 + 1),
                engine,
                address: format!("{host}:{port}"),
                labels: [zone_label.clone(), (HOST_LABEL.to_owned(), host)].into(),
            });
        }
    }
    for number in 1..=count(&row.pd, MAX_PD_MEMBERS as usize, lang)? {
        let address = format!("{}:2379", host("pd", number));
        topology.pd_members.push(Server {
            address,
            name: None,
            labels: [zone_label.clone()].into(),
        });
    }
    Ok(())
}

/// The texts of the three fields for PD's settings.
fn field_values(settings: &ReplicationSettings) -> [String; 3] {
    settings.values().map(|value| value.replace(',', ", "))
}

/// The fields for PD's settings as a JSON object, from which a button fills them.
pub(super) fn settings_json(settings: &ReplicationSettings) -> String {
    let fields = ReplicationSettings::NAMES.into_iter().zip(field_values(settings));
    fields.collect::<serde_json::Value>().to_string()
}

fn is_zero(typed: &str) -> bool {
    matches!(typed.trim(), "" | "0")
}

/// The number in a field. An empty field counts as 0.
fn count(typed: &str, most: usize, lang: Lang) -> Result<usize, String> {
    let typed = typed.trim();
    if typed.is_empty() {
        return Ok(0);
    }
    let count = typed.parse().ok().filter(|count| *count <= most);
    count.ok_or_else(|| text!(lang, "form-bad-number", typed, most))
}

/// The name as scenarios have it, if `typed` is one word of the form `db.name`.
fn table_name(typed: &str) -> Option<String> {
    Words::check_line(1, typed).ok()?;
    let mut words = Words::new(1, typed);
    let name = words::table_name(words.next()?).ok()?;
    (words.is_empty() && name.chars().count() <= MAX_NAME_CHARS).then_some(name)
}

/// A place as the value of an option: `dc=bja,zone=bj`.
pub(super) fn place_value(labels: &Labels) -> String {
    labels.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(",")
}

fn parse_place(value: &str) -> Labels {
    let pairs = value.split(',').filter_map(|pair| pair.split_once('='));
    pairs.map(|(key, value)| (key.to_owned(), value.to_owned())).collect()
}
