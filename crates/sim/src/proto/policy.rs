//! Placement policies, and the placement rules that TiDB derives from them.
//! TiDB: `pkg/ddl/placement/bundle.go`, `rule.go`, `constraint.go`.
//!
//! A *spec* (`RuleSpec`) is a rule without its table: a role, a count and label constraints. An
//! option that is not given reads as an empty text, or as the count 0.

use std::fmt;

use super::placement::{LabelConstraint, LabelOp, Rule, RuleGroup, RuleRole};
use crate::base::ids::{EventId, TableId};
use crate::base::region::Key;
use crate::base::release::PrimaryRegionRoles;

/// An option of `CREATE PLACEMENT POLICY`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PolicyOption {
    /// The `region` label of the leader's store.
    PrimaryRegion,
    /// The `region` labels of all stores.
    Regions,
    /// `EVEN` or `MAJORITY_IN_PRIMARY`.
    Schedule,
    /// Label constraints for all replicas.
    Constraints,
    /// Label constraints for the leader.
    LeaderConstraints,
    /// Label constraints for the followers.
    FollowerConstraints,
    /// Label constraints for the learners.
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

/// A placement policy: where to put the replicas of the tables that use it.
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
            // Numbers have no quotes. A text with double quotes in it gets single ones.
            let text_quote = if value.contains('"') { "'" } else { "\"" };
            let quote = if option.is_number() { "" } else { text_quote };
            write!(f, "{space}{}={quote}{value}{quote}", option.name())?;
        }
        Ok(())
    }
}

/// TiDB's error text for invalid options, without the details. TiDB: `errors.go`.
pub type PolicyError = &'static str;

const INVALID_FORMAT: PolicyError = "invalid label constraints format";
const INVALID_REPLICAS: PolicyError = "label constraints with invalid REPLICAS";
const INVALID_OPTION: PolicyError = "invalid placement option";
const UNSUPPORTED_CONSTRAINT: PolicyError = "unsupported label constraint";
const WRONG_SEPARATOR: PolicyError =
    "mappings use a colon and space (“: ”) to mark each key/value pair";
/// The most followers that a policy can ask for. TiDB: `newBundleFromOptions`.
const MAX_FOLLOWERS: u64 = 8;
const DEFAULT_FOLLOWERS: u64 = 2;

/// The role, count and constraints of one placement rule that a policy yields.
#[derive(Clone, Debug, PartialEq, Eq)]
struct RuleSpec {
    role: RuleRole,
    count: u64,
    constraints: Vec<LabelConstraint>,
}

impl PlacementPolicy {
    /// The placement rules for a table with this policy. They override PD's default rule for all of
    /// the table's keys; the rule for its TiFlash replicas still applies.
    ///
    /// # Errors
    /// TiDB's error text, if the options are invalid.
    pub fn rules(
        &self,
        table: TableId,
        set_by: Option<EventId>,
        roles: PrimaryRegionRoles,
    ) -> Result<Vec<Rule>, PolicyError> {
        use PolicyOption as O;
        if self.option_count(O::Followers) > MAX_FOLLOWERS {
            return Err("invalid placement option: followers should be less than or equal to 8");
        }

        // A policy is written either with constraints, or with the shorthand of regions.
        let constraint_options = [
            O::Constraints,
            O::LeaderConstraints,
            O::FollowerConstraints,
            O::LearnerConstraints,
            O::Learners,
        ];
        let has_constraints =
            constraint_options.iter().any(|option| !self.option_text(*option).is_empty());
        let specs = if has_constraints {
            self.specs_from_constraints()?
        } else {
            self.specs_from_regions(roles)?
        };
        let labels = match self.option_text(O::SurvivalPreferences) {
            "" => Vec::new(),
            labels => parse_list(labels)
                .map_err(|_| "survival preference format should be in format [xxx=yyy, ...]")?,
        };

        // The names and the index 40 are TiDB's. The group overrides PD's default rule.
        let to_rule = |(index, spec): (usize, RuleSpec)| Rule {
            group: RuleGroup { id: format!("TiDB_DDL_{table}"), index: 40, overrides: true },
            id: format!("table_rule_{table}_{index}"),
            index: 40,
            start: Key::table_prefix(table),
            end: Key::table_prefix(TableId(table.0 + 1)),
            role: spec.role,
            constraints: without_tiflash(spec.constraints),
            location_labels: labels.iter().map(|label| (*label).to_owned()).collect(),
            table: Some(table),
            set_by,
            ..Rule::pd_default(spec.count)
        };
        Ok(tidy_specs(specs).into_iter().enumerate().map(to_rule).collect())
    }

    /// The number of replicas that each rule asks for, which no table or release changes in sum.
    ///
    /// # Errors
    /// TiDB's error text, if the options are invalid.
    pub(crate) fn rule_counts(&self) -> Result<Vec<u64>, PolicyError> {
        let rules = self.rules(TableId(0), None, PrimaryRegionRoles::LeaderAndVoters)?;
        Ok(rules.iter().map(|rule| rule.count).collect())
    }

    /// The last value given for the option; empty if it is absent.
    fn option_text(&self, option: PolicyOption) -> &str {
        let mut options = self.options.iter().rev();
        options.find(|(given, _)| *given == option).map_or("", |(_, value)| value.trim())
    }

    /// The value of a numeric option; 0 if it is absent.
    fn option_count(&self, option: PolicyOption) -> u64 {
        self.option_text(option).parse().unwrap_or(0)
    }

    /// The rules for a policy with `PRIMARY_REGION`, `REGIONS` and `SCHEDULE`, where a "region" is
    /// a store label. TiDB: `NewBundleFromSugarOptions`.
    fn specs_from_regions(&self, roles: PrimaryRegionRoles) -> Result<Vec<RuleSpec>, PolicyError> {
        let primary = self.option_text(PolicyOption::PrimaryRegion);
        let regions = self.option_text(PolicyOption::Regions).split(',').map(str::trim);
        let mut regions: Vec<&str> = regions.filter(|region| !region.is_empty()).collect();
        // The leader and its followers.
        let replicas = 1 + match self.option_count(PolicyOption::Followers) {
            0 => DEFAULT_FOLLOWERS,
            followers => followers,
        };
        let spec = |role, count, regions: &[&str]| {
            let values: Vec<String> = regions.iter().map(|region| (*region).to_owned()).collect();
            let constraint = LabelConstraint { key: "region".to_owned(), op: LabelOp::In, values };
            let constraints = if regions.is_empty() { vec![] } else { vec![constraint] };
            RuleSpec { role, count, constraints }
        };

        // Without any region, the voters may be anywhere.
        if primary.is_empty() && regions.is_empty() {
            return Ok(vec![spec(RuleRole::Voter, replicas, &[])]);
        }
        if !regions.contains(&primary) {
            return Err("invalid placement option: primary region must be included in regions");
        }

        // `SCHEDULE` decides how many replicas are in the primary region, the leader among them.
        let schedule = self.option_text(PolicyOption::Schedule).to_ascii_lowercase();
        let in_primary = match schedule.as_str() {
            "" | "even" => replicas.div_ceil(regions.len() as u64),
            "majority_in_primary" => replicas / 2 + 1,
            _ => return Err("invalid placement option: unsupported schedule"),
        };
        regions.retain(|region| *region != primary);
        Ok(match roles {
            PrimaryRegionRoles::VotersAndFollowers => vec![
                spec(RuleRole::Voter, in_primary, &[primary]),
                spec(RuleRole::Follower, replicas - in_primary, &regions),
            ],
            PrimaryRegionRoles::LeaderAndVoters => vec![
                spec(RuleRole::Leader, 1, &[primary]),
                spec(RuleRole::Voter, in_primary - 1, &[primary]),
                spec(RuleRole::Voter, replicas - in_primary, &regions),
            ],
        })
    }

    /// The rules for a policy with `CONSTRAINTS`, or with constraints for leader, followers or
    /// learners. TiDB: `NewBundleFromConstraintsOptions`.
    fn specs_from_constraints(&self) -> Result<Vec<RuleSpec>, PolicyError> {
        use PolicyOption as O;
        // The two ways to write a policy cannot be mixed.
        let region_options = [O::PrimaryRegion, O::Regions, O::Schedule];
        if region_options.iter().any(|option| !self.option_text(*option).is_empty()) {
            return Err(INVALID_OPTION);
        }

        // As a map, `CONSTRAINTS` says by itself how many voters there are, and where. As a list,
        // it applies to every replica.
        let (mut specs, common_constraints) = match self.option_text(O::Constraints) {
            map if map.starts_with('{') => (parse_rule_specs(map, RuleRole::Voter, 0)?, Vec::new()),
            text => (Vec::new(), parse_constraint_list(text)?),
        };
        let has_voter_map = !specs.is_empty();

        // With a voter map, the leader and the followers get rules only if they have constraints
        // of their own.
        let leader_constraints = parse_constraint_list(self.option_text(O::LeaderConstraints))?;
        if !has_voter_map || !leader_constraints.is_empty() {
            specs.push(RuleSpec {
                role: RuleRole::Leader,
                count: 1,
                constraints: leader_constraints,
            });
        }

        specs.extend(self.follower_specs(has_voter_map)?);

        let learners = self.option_count(O::Learners);
        specs.extend(parse_rule_specs(
            self.option_text(O::LearnerConstraints),
            RuleRole::Learner,
            learners,
        )?);

        // The list in `CONSTRAINTS` applies to every rule.
        for spec in &mut specs {
            for constraint in &common_constraints {
                add_constraint(&mut spec.constraints, constraint.clone())?;
            }
        }
        Ok(specs)
    }

    /// The rules for the followers, from `FOLLOWERS` and `FOLLOWER_CONSTRAINTS`. `has_voter_map`
    /// says that `CONSTRAINTS` is a map, which gives the number of voters itself.
    fn follower_specs(&self, has_voter_map: bool) -> Result<Vec<RuleSpec>, PolicyError> {
        let mut count = self.option_count(PolicyOption::Followers);
        let constraints = self.option_text(PolicyOption::FollowerConstraints);
        if has_voter_map && constraints.is_empty() {
            // The map has counted the voters already, and a second count would contradict it.
            return if count > 0 { Err(INVALID_OPTION) } else { Ok(Vec::new()) };
        }

        // A map of follower constraints has its own counts, and needs no default.
        let is_counted_by_map = !has_voter_map && constraints.starts_with('{');
        if count == 0 && !is_counted_by_map {
            count = DEFAULT_FOLLOWERS;
        }
        parse_rule_specs(constraints, RuleRole::Voter, count)
    }
}

/// Parses a list of constraints for `count` replicas, or a map from such lists to counts. With a
/// map, `count` must be 0 or their sum. TiDB: `NewRules`.
fn parse_rule_specs(text: &str, role: RuleRole, count: u64) -> Result<Vec<RuleSpec>, PolicyError> {
    let Some(map) = text.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')) else {
        // A list has no count of its own, so it would constrain no replica.
        if count == 0 && !text.is_empty() {
            return Err(INVALID_REPLICAS);
        }
        return Ok(vec![RuleSpec { role, count, constraints: parse_constraint_list(text)? }]);
    };

    // Each entry is `constraints: count`, as in `{"+zone=z1,+disk=ssd": 2, +zone=z2: 1}`.
    let mut specs = Vec::new();
    let mut rest = map.trim();
    while !rest.is_empty() {
        // A key with a comma in it is in quotation marks.
        let quote = rest.chars().next().filter(|first| ['"', '\''].contains(first));
        let (key, after_key) = match quote {
            Some(quote) => rest[1..].split_once(quote).ok_or(INVALID_FORMAT)?,
            None => rest.split_at(rest.find(':').ok_or(INVALID_FORMAT)?),
        };
        let after_colon = after_key.trim_start().strip_prefix(':').ok_or(INVALID_FORMAT)?;
        // Without the space, YAML takes the count for a part of an unquoted key.
        if quote.is_none() && after_colon.starts_with(|first: char| first.is_ascii_digit()) {
            return Err(WRONG_SEPARATOR);
        }
        let (value, next_entries) = after_colon.split_once(',').unwrap_or((after_colon, ""));
        let entry_count: u32 = value.trim().parse().map_err(|_| INVALID_FORMAT)?;
        if entry_count == 0 {
            return Err(INVALID_FORMAT);
        }
        specs.push(parse_map_key(key, role, entry_count.into())?);
        rest = next_entries.trim_start();
    }

    let sum: u64 = specs.iter().map(|spec| spec.count).sum();
    if count != 0 && count != sum {
        return Err(INVALID_REPLICAS);
    }
    Ok(specs)
}

/// Parses a key of a map, such as `+zone=z3,#evict-leader`. That attribute keeps voters from
/// leading. TiDB: `preCheckDictConstraintStr`.
fn parse_map_key(key: &str, role: RuleRole, count: u64) -> Result<RuleSpec, PolicyError> {
    let (attributes, constraints): (Vec<&str>, Vec<&str>) =
        key.split(',').partition(|part| part.starts_with('#'));
    if attributes.iter().any(|attribute| *attribute != "#evict-leader") {
        return Err(UNSUPPORTED_CONSTRAINT);
    }
    let is_evicted = role == RuleRole::Voter && !attributes.is_empty();
    let role = if is_evicted { RuleRole::Follower } else { role };
    Ok(RuleSpec { role, count, constraints: parse_constraints(constraints.into_iter())? })
}

/// Parses `[+zone=z1, -disk=hdd]`. An empty text has no constraints.
fn parse_constraint_list(text: &str) -> Result<Vec<LabelConstraint>, PolicyError> {
    match text {
        "" => Ok(Vec::new()),
        text => parse_constraints(parse_list(text)?.into_iter()),
    }
}

/// Parses the constraints of one rule, and fails if two of them contradict each other.
fn parse_constraints<'a>(
    texts: impl Iterator<Item = &'a str>,
) -> Result<Vec<LabelConstraint>, PolicyError> {
    let mut all = Vec::new();
    for text in texts {
        add_constraint(&mut all, parse_constraint(text)?)?;
    }
    Ok(all)
}

/// Adds a constraint, unless no store could then meet all of them. TiDB: `Constraints.Add`.
fn add_constraint(all: &mut Vec<LabelConstraint>, new: LabelConstraint) -> Result<(), PolicyError> {
    let conflicts = |existing: &LabelConstraint| {
        if existing.op == new.op {
            // A label cannot have two values.
            new.op == LabelOp::In && existing.values != new.values
        } else {
            // A value cannot be both required and forbidden.
            existing.values == new.values
        }
    };
    if all.iter().any(|existing| existing.key == new.key && conflicts(existing)) {
        return Err("conflicting label constraints");
    }
    if !all.contains(&new) {
        all.push(new);
    }
    Ok(())
}

/// Splits `[a, "b"]` into its entries, without quotation marks.
fn parse_list(text: &str) -> Result<Vec<&str>, PolicyError> {
    let inside =
        text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')).ok_or(INVALID_FORMAT)?;
    let entries = inside.split(',').map(|entry| entry.trim().trim_matches(['"', '\'']));
    Ok(entries.filter(|entry| !entry.is_empty()).collect())
}

/// Parses `+zone=z1` or `-disk=hdd`. A constraint that requires TiFlash stores is not supported.
fn parse_constraint(text: &str) -> Result<LabelConstraint, PolicyError> {
    let text = text.trim();
    let ops = [('+', LabelOp::In), ('-', LabelOp::NotIn)];
    let parsed = ops.into_iter().find_map(|(sign, op)| {
        let (key, value) = text.strip_prefix(sign)?.split_once('=')?;
        let key = key.trim().to_owned();
        let value = value.trim().to_owned();
        let is_complete = !key.is_empty() && !value.is_empty();
        is_complete.then(|| LabelConstraint { key, op, values: vec![value] })
    });
    let constraint = parsed.ok_or("label constraint should be in format '{+|-}key=value'")?;
    if constraint == LabelConstraint::tiflash() {
        return Err(UNSUPPORTED_CONSTRAINT);
    }
    Ok(constraint)
}

/// Adds the constraint by which TiDB keeps a policy's replicas off TiFlash. TiDB: `Bundle.Tidy`.
fn without_tiflash(mut constraints: Vec<LabelConstraint>) -> Vec<LabelConstraint> {
    let not_tiflash = LabelConstraint { op: LabelOp::NotIn, ..LabelConstraint::tiflash() };
    if !constraints.contains(&not_tiflash) {
        constraints.push(not_tiflash);
    }
    constraints
}

/// Simplifies a policy's specs as TiDB does: equal ones are merged, and so are the leader's and the
/// voters' if they all have the same constraints. TiDB: `Bundle.Tidy`.
fn tidy_specs(specs: Vec<RuleSpec>) -> Vec<RuleSpec> {
    let mut specs = merge_equal_specs(specs);
    let Some(leader) = specs.iter().find(|spec| spec.role == RuleRole::Leader).cloned() else {
        return specs;
    };

    // If a voter with other constraints could lead, the leader needs its own rule to prevent that.
    let is_with_leader = |spec: &RuleSpec| spec.constraints == leader.constraints;
    if specs.iter().any(|spec| spec.role.allows_leader() && !is_with_leader(spec)) {
        return specs;
    }

    // Otherwise any of the voters may lead, so the leader counts as one more voter.
    for spec in &mut specs {
        if spec.role != RuleRole::Learner && is_with_leader(spec) {
            spec.role = RuleRole::Voter;
        }
    }
    merge_equal_specs(specs)
}

/// Merges the specs with the same role and constraints, and drops those without replicas.
fn merge_equal_specs(specs: Vec<RuleSpec>) -> Vec<RuleSpec> {
    let mut merged: Vec<RuleSpec> = Vec::new();
    for spec in specs.into_iter().filter(|spec| spec.count > 0) {
        let is_equal = |other: &&mut RuleSpec| {
            other.role == spec.role && other.constraints == spec.constraints
        };
        match merged.iter_mut().find(is_equal) {
            Some(other) => other.count += spec.count,
            None => merged.push(spec),
        }
    }
    merged
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `ROLE COUNT CONSTRAINTS` of each rule, without the constraint on the engine that ends each.
    fn rules(options: &[(PolicyOption, &str)]) -> Result<Vec<String>, PolicyError> {
        let options = options.iter().map(|(option, value)| (*option, (*value).to_owned()));
        let policy = PlacementPolicy { name: "p".to_owned(), options: options.collect() };
        let in_words = |rule: &Rule| {
            let asked = rule.constraints.iter();
            let asked = asked.map(|c| format!(" {} {} {}", c.key, c.op.name(), c.values.join(",")));
            let asked: String = asked.collect();
            let asked = asked.strip_suffix(" engine notIn tiflash").expect("TiDB adds it");
            format!("{} {}{asked}", rule.role.name(), rule.count)
        };
        let rules = policy.rules(TableId(104), None, PrimaryRegionRoles::LeaderAndVoters)?;
        Ok(rules.iter().map(in_words).collect())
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

    #[test]
    fn only_a_quoted_key_needs_no_space_after_its_colon() {
        let of_map = |map| rules(&[(PolicyOption::Constraints, map)]);
        assert_eq!(of_map("{+zone=z1: 2, +zone=z2:1}"), Err(WRONG_SEPARATOR));
        assert_eq!(of_map("{'+zone=z1':3}"), Ok(vec!["voter 3 zone in z1".to_owned()]));
    }

    #[test]
    fn the_attribute_evict_leader_makes_voters_followers() {
        let of_map = |map| rules(&[(PolicyOption::Constraints, map)]);
        assert_eq!(
            of_map("{+zone=z1: 2, '+zone=z2,#evict-leader': 1}"),
            Ok(vec!["voter 2 zone in z1".to_owned(), "follower 1 zone in z2".to_owned()])
        );
        assert_eq!(of_map("{'+zone=z1,#witness': 3}"), Err(UNSUPPORTED_CONSTRAINT));
    }
}
