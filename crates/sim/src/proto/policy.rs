//! Placement policies, and the placement rules that TiDB makes of them.
//! TiDB: `pkg/ddl/placement/bundle.go`, `rule.go`, `constraint.go`.

use std::fmt;

use super::placement::{LabelConstraint, LabelOp, Rule, RuleGroup, RuleRole};
use crate::base::ids::{EventId, TableId};
use crate::base::region::Key;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PolicyOption {
    /// The `region` label of the leader's store.
    PrimaryRegion,
    /// The `region` labels of all stores.
    Regions,
    /// `EVEN` or `MAJORITY_IN_PRIMARY`.
    Schedule,
    /// What every store has to be.
    Constraints,
    /// What the leader's store has to be.
    LeaderConstraints,
    /// What the followers' stores have to be.
    FollowerConstraints,
    /// What the learners' stores have to be.
    LearnerConstraints,
    /// How many followers; the default is 2.
    Followers,
    /// How many learners.
    Learners,
    /// Location labels, the most important first.
    SurvivalPreferences,
}

impl PolicyOption {
    pub const ALL: [PolicyOption; 10] = [
        PolicyOption::PrimaryRegion,
        PolicyOption::Regions,
        PolicyOption::Schedule,
        PolicyOption::Constraints,
        PolicyOption::LeaderConstraints,
        PolicyOption::FollowerConstraints,
        PolicyOption::LearnerConstraints,
        PolicyOption::Followers,
        PolicyOption::Learners,
        PolicyOption::SurvivalPreferences,
    ];

    /// Its keyword.
    pub fn name(self) -> &'static str {
        match self {
            PolicyOption::PrimaryRegion => "PRIMARY_REGION",
            PolicyOption::Regions => "REGIONS",
            PolicyOption::Schedule => "SCHEDULE",
            PolicyOption::Constraints => "CONSTRAINTS",
            PolicyOption::LeaderConstraints => "LEADER_CONSTRAINTS",
            PolicyOption::FollowerConstraints => "FOLLOWER_CONSTRAINTS",
            PolicyOption::LearnerConstraints => "LEARNER_CONSTRAINTS",
            PolicyOption::Followers => "FOLLOWERS",
            PolicyOption::Learners => "LEARNERS",
            PolicyOption::SurvivalPreferences => "SURVIVAL_PREFERENCES",
        }
    }

    /// Whether its value is a number, not a text.
    pub fn is_number(self) -> bool {
        matches!(self, PolicyOption::Followers | PolicyOption::Learners)
    }
}

/// A placement policy: where the replicas of the tables are that have it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlacementPolicy {
    /// Its name, in lower case.
    pub name: String,
    /// Its options as they were written.
    pub options: Vec<(PolicyOption, String)>,
}

/// The options as in SQL: `FOLLOWERS=4 CONSTRAINTS="[+zone=z1]"`.
impl fmt::Display for PlacementPolicy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, (option, value)) in self.options.iter().enumerate() {
            let space = if index == 0 { "" } else { " " };
            let quote = match (option.is_number(), value.contains('"')) {
                (true, _) => "",
                (false, true) => "'",
                (false, false) => "\"",
            };
            write!(f, "{space}{}={quote}{value}{quote}", option.name())?;
        }
        Ok(())
    }
}

/// TiDB's words for what is wrong with the options, without the details. TiDB: `errors.go`.
pub type PolicyError = &'static str;

const FORMAT: PolicyError = "invalid label constraints format";
const REPLICAS: PolicyError = "label constraints with invalid REPLICAS";
const MIXED: PolicyError = "invalid placement option";
/// The most followers that a policy can ask for. TiDB: `newBundleFromOptions`.
const FOLLOWERS_MAX: u64 = 8;

/// What becomes one rule.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Part {
    role: RuleRole,
    count: u64,
    constraints: Vec<LabelConstraint>,
}

impl PlacementPolicy {
    /// The rules for a table with this policy. They replace PD's own for all its keys; those for
    /// its TiFlash replicas stay.
    ///
    /// # Errors
    /// What TiDB would answer.
    pub fn rules(&self, table: TableId, set_by: Option<EventId>) -> Result<Vec<Rule>, PolicyError> {
        use PolicyOption as O;
        if FOLLOWERS_MAX < self.count(O::Followers) {
            return Err("invalid placement option: followers should be less than or equal to 8");
        }
        let constrained = [O::Constraints, O::LeaderConstraints, O::FollowerConstraints];
        let constrained = constrained.into_iter().chain([O::LearnerConstraints, O::Learners]);
        let parts = match constrained.map(|option| self.get(option)).all(str::is_empty) {
            true => self.by_region()?,
            false => self.by_constraints()?,
        };
        let labels = self.get(O::SurvivalPreferences);
        let labels = match labels {
            "" => Vec::new(),
            labels => list(labels)
                .map_err(|_| "survival preference format should be in format [xxx=yyy, ...]")?,
        };
        let rule = |(index, part): (usize, Part)| Rule {
            group: RuleGroup { id: format!("TiDB_DDL_{table}"), index: 40, overrides: true },
            id: format!("table_rule_{table}_{index}"),
            index: 40,
            start: Key::table_prefix(table),
            end: Key::table_prefix(TableId(table.0 + 1)),
            role: part.role,
            constraints: part.constraints,
            location_labels: labels.iter().map(|label| (*label).to_owned()).collect(),
            table: Some(table),
            set_by,
            ..Rule::default_of(part.count)
        };
        Ok(tidy(parts).into_iter().enumerate().map(rule).collect())
    }

    fn get(&self, option: PolicyOption) -> &str {
        let mut options = self.options.iter().rev();
        options.find(|(known, _)| *known == option).map_or("", |(_, value)| value.trim())
    }

    fn count(&self, option: PolicyOption) -> u64 {
        self.get(option).parse().unwrap_or(0)
    }

    /// The rules for a policy with `PRIMARY_REGION`, `REGIONS` and `SCHEDULE`, where a "region" is
    /// a store label. TiDB: `NewBundleFromSugarOptions`.
    fn by_region(&self) -> Result<Vec<Part>, PolicyError> {
        let primary = self.get(PolicyOption::PrimaryRegion);
        let regions = self.get(PolicyOption::Regions).split(',').map(str::trim);
        let mut regions: Vec<&str> = regions.filter(|region| !region.is_empty()).collect();
        let replicas = 1 + match self.count(PolicyOption::Followers) {
            0 => 2,
            followers => followers,
        };
        let part = |role, count, regions: &[&str]| {
            let values: Vec<String> = regions.iter().map(|region| (*region).to_owned()).collect();
            let constraint = LabelConstraint { key: "region".to_owned(), op: LabelOp::In, values };
            let constraints = if regions.is_empty() { vec![] } else { vec![constraint] };
            Part { role, count, constraints }
        };
        if primary.is_empty() && regions.is_empty() {
            return Ok(vec![part(RuleRole::Voter, replicas, &[])]);
        }
        if !regions.contains(&primary) {
            return Err("invalid placement option: primary region must be included in regions");
        }
        let schedule = self.get(PolicyOption::Schedule).to_ascii_lowercase();
        let in_primary = match schedule.as_str() {
            "" | "even" => replicas.div_ceil(regions.len() as u64),
            "majority_in_primary" => replicas / 2 + 1,
            _ => return Err("invalid placement option: unsupported schedule"),
        };
        regions.retain(|region| *region != primary);
        Ok(vec![
            part(RuleRole::Leader, 1, &[primary]),
            part(RuleRole::Voter, in_primary - 1, &[primary]),
            part(RuleRole::Voter, replicas - in_primary, &regions),
        ])
    }

    /// The rules for a policy with `CONSTRAINTS`, or with constraints for leader, followers or
    /// learners. TiDB: `NewBundleFromConstraintsOptions`.
    fn by_constraints(&self) -> Result<Vec<Part>, PolicyError> {
        use PolicyOption as O;
        let by_region = [O::PrimaryRegion, O::Regions, O::Schedule];
        if by_region.iter().any(|option| !self.get(*option).is_empty()) {
            return Err(MIXED);
        }
        // As a map, `CONSTRAINTS` says by itself how many voters there are, and where.
        let (mut parts, common) = match self.get(O::Constraints) {
            map if map.starts_with('{') => (with_role(map, RuleRole::Voter, 0)?, Vec::new()),
            text => (Vec::new(), constraints(text)?),
        };
        let is_map = !parts.is_empty();
        let leader = constraints(self.get(O::LeaderConstraints))?;
        if !is_map || !leader.is_empty() {
            parts.push(Part { role: RuleRole::Leader, count: 1, constraints: leader });
        }
        let (followers, learners) = (self.count(O::Followers), self.count(O::Learners));
        let follower_constraints = self.get(O::FollowerConstraints);
        if !is_map || !follower_constraints.is_empty() {
            let is_counted = !is_map && follower_constraints.starts_with('{');
            let followers = if followers == 0 && !is_counted { 2 } else { followers };
            parts.extend(with_role(follower_constraints, RuleRole::Voter, followers)?);
        } else if 0 < followers {
            return Err(MIXED);
        }
        parts.extend(with_role(self.get(O::LearnerConstraints), RuleRole::Learner, learners)?);
        for part in &mut parts {
            common.iter().try_for_each(|common| add(&mut part.constraints, common.clone()))?;
        }
        Ok(parts)
    }
}

/// Parses a list of constraints for `count` replicas, or a map from such lists to counts. With a
/// map, `count` must be 0 or their sum. TiDB: `NewRules`.
fn with_role(text: &str, role: RuleRole, count: u64) -> Result<Vec<Part>, PolicyError> {
    let Some(map) = text.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')) else {
        return match count == 0 && !text.is_empty() {
            true => Err(REPLICAS),
            false => Ok(vec![Part { role, count, constraints: constraints(text)? }]),
        };
    };
    let mut parts = Vec::new();
    let mut rest = map.trim();
    while !rest.is_empty() {
        // A key with a comma in it is in quotation marks.
        let quote = rest.chars().next().filter(|first| ['"', '\''].contains(first));
        let (key, after) = match quote {
            Some(quote) => rest[1..].split_once(quote).ok_or(FORMAT)?,
            None => rest.split_at(rest.find(':').ok_or(FORMAT)?),
        };
        let after = after.trim_start().strip_prefix(':').ok_or(FORMAT)?;
        let (number, next) = after.split_once(',').unwrap_or((after, ""));
        let count: Option<u32> = number.trim().parse().ok().filter(|count| 0 < *count);
        let count = count.ok_or(FORMAT)?.into();
        let constraints = all_of(key.split(','))?;
        parts.push(Part { role, count, constraints });
        rest = next.trim_start();
    }
    let sum: u64 = parts.iter().map(|part| part.count).sum();
    match count == 0 || count == sum {
        true => Ok(parts),
        false => Err(REPLICAS),
    }
}

/// `[+zone=z1, -disk=hdd]`, or nothing.
fn constraints(text: &str) -> Result<Vec<LabelConstraint>, PolicyError> {
    match text {
        "" => Ok(Vec::new()),
        text => all_of(list(text)?.into_iter()),
    }
}

fn all_of<'a>(texts: impl Iterator<Item = &'a str>) -> Result<Vec<LabelConstraint>, PolicyError> {
    let mut all = Vec::new();
    for text in texts {
        add(&mut all, constraint(text)?)?;
    }
    Ok(all)
}

/// Adds a constraint, unless no store could then meet all of them. TiDB: `Constraints.Add`.
fn add(all: &mut Vec<LabelConstraint>, new: LabelConstraint) -> Result<(), PolicyError> {
    let conflicts = |known: &LabelConstraint| match known.op == new.op {
        true => new.op == LabelOp::In && known.values != new.values,
        false => known.values == new.values,
    };
    if all.iter().any(|known| known.key == new.key && conflicts(known)) {
        return Err("conflicting label constraints");
    }
    if !all.contains(&new) {
        all.push(new);
    }
    Ok(())
}

/// The entries of `[a, "b"]`.
fn list(text: &str) -> Result<Vec<&str>, PolicyError> {
    let inside = text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')).ok_or(FORMAT)?;
    let bare = inside.split(',').map(|entry| entry.trim().trim_matches(['"', '\'']));
    Ok(bare.filter(|entry| !entry.is_empty()).collect())
}

/// `+zone=z1` or `-disk=hdd`.
fn constraint(text: &str) -> Result<LabelConstraint, PolicyError> {
    let text = text.trim();
    let ops = [('+', LabelOp::In), ('-', LabelOp::NotIn)];
    let read = ops.into_iter().find_map(|(sign, op)| {
        let (key, value) = text.strip_prefix(sign)?.split_once('=')?;
        let (key, value) = (key.trim().to_owned(), value.trim().to_owned());
        let is_whole = !key.is_empty() && !value.is_empty();
        is_whole.then(|| LabelConstraint { key, op, values: vec![value] })
    });
    let constraint = read.ok_or("label constraint should be in format '{+|-}key=value'")?;
    match constraint == LabelConstraint::tiflash() {
        true => Err("unsupported label constraint"),
        false => Ok(constraint),
    }
}

/// Joins the parts for the same stores and role. Where only the leader's stores can lead, it does
/// not matter which of them does: leader and voters are one rule, then. TiDB: `Bundle.Tidy`.
fn tidy(parts: Vec<Part>) -> Vec<Part> {
    let mut parts = joined(parts);
    let leader = parts.iter().find(|part| part.role == RuleRole::Leader).cloned();
    if let Some(Part { constraints, .. }) = leader {
        let is_there = |part: &Part| part.constraints == constraints;
        if parts.iter().all(|part| is_there(part) || !part.role.allows_leader()) {
            let voting = parts.iter_mut().filter(|part| part.role != RuleRole::Learner);
            voting.filter(|part| is_there(part)).for_each(|part| part.role = RuleRole::Voter);
            parts = joined(parts);
        }
    }
    parts
}

/// Merges the specs with the same role and constraints, and drops those without replicas.
fn joined(parts: Vec<Part>) -> Vec<Part> {
    let mut joined: Vec<Part> = Vec::new();
    for part in parts.into_iter().filter(|part| 0 < part.count) {
        let is_alike =
            |known: &&mut Part| known.role == part.role && known.constraints == part.constraints;
        match joined.iter_mut().find(is_alike) {
            Some(known) => known.count += part.count,
            None => joined.push(part),
        }
    }
    joined
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `ROLE COUNT CONSTRAINTS` of each rule.
    fn rules(options: &[(PolicyOption, &str)]) -> Result<Vec<String>, PolicyError> {
        let options = options.iter().map(|(option, value)| (*option, (*value).to_owned()));
        let policy = PlacementPolicy { name: "p".to_owned(), options: options.collect() };
        let in_words = |rule: &Rule| {
            let asked = rule.constraints.iter();
            let asked = asked.map(|c| format!(" {} {} {}", c.key, c.op.name(), c.values.join(",")));
            format!("{} {}{}", rule.role.name(), rule.count, asked.collect::<String>())
        };
        Ok(policy.rules(TableId(104), None)?.iter().map(in_words).collect())
    }

    #[test]
    fn regions_share_the_replicas_and_the_leader_is_in_the_primary_one() {
        use PolicyOption::{Followers, PrimaryRegion, Regions, Schedule};
        let two = [(PrimaryRegion, "east"), (Regions, "east, west"), (Followers, "4")];
        assert_eq!(
            rules(&two),
            Ok(vec![
                "leader 1 region in east".to_owned(),
                "voter 2 region in east".to_owned(),
                "voter 2 region in west".to_owned()
            ])
        );
        let [primary, _, followers] = two;
        let one = [primary, (Regions, "east"), followers, (Schedule, "EVEN")];
        assert_eq!(rules(&one), Ok(vec!["voter 5 region in east".to_owned()]));
        assert_eq!(rules(&[followers]), Ok(vec!["voter 5".to_owned()]));
        assert!(rules(&[primary, (Regions, "west")]).is_err());
    }

    #[test]
    fn constraints_say_where_each_role_goes() {
        use PolicyOption::{
            Constraints, FollowerConstraints, LeaderConstraints, LearnerConstraints, Learners,
        };
        assert_eq!(
            rules(&[(Constraints, "[+zone=z1]")]),
            Ok(vec!["voter 3 zone in z1".to_owned()])
        );
        let map = "{\"+zone=z1,-disk=hdd\": 2, +zone=z2: 1}";
        assert_eq!(
            rules(&[(Constraints, map)]),
            Ok(vec![
                "voter 2 zone in z1 disk notIn hdd".to_owned(),
                "voter 1 zone in z2".to_owned()
            ])
        );
        let leader = (LeaderConstraints, "[+zone=z1]");
        let followers = (FollowerConstraints, "{+zone=z2: 1, +zone=z3: 1}");
        let learner = [(LearnerConstraints, "[+zone=z4]"), (Learners, "1")];
        assert_eq!(
            rules(&[leader, followers, learner[0], learner[1]]),
            Ok(vec![
                "leader 1 zone in z1".to_owned(),
                "voter 1 zone in z2".to_owned(),
                "voter 1 zone in z3".to_owned(),
                "learner 1 zone in z4".to_owned()
            ])
        );
        assert_eq!(
            rules(&[(Constraints, "[+zone=z1]"), (LeaderConstraints, "[+zone=z1]")]),
            Ok(vec!["voter 3 zone in z1".to_owned()])
        );
        let alike = ["[+zone=z1, +zone=z2]", "[+zone=z1, -zone=z1]", "[+engine=tiflash]"];
        let wrong = ["zone=z1", "[zone=z1]", "{+zone=z1}", "{+zone=z1: 0}"];
        for wrong in wrong.into_iter().chain(alike) {
            assert!(rules(&[(Constraints, wrong)]).is_err(), "{wrong}");
        }
    }
}
