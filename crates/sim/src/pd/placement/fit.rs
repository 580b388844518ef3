//! Assigns a region's members to its placement rules. PD: `pkg/schedule/placement/fit.go`.
//!
//! The result is the region's fit. A member that no rule needs is an orphan.

use std::cmp::Reverse;
use std::sync::Arc;

use super::rules::RuleSet;
use crate::base::ids::StoreId;
use crate::base::limits::MAX_REPLICAS;
use crate::base::region::Peer;
use crate::base::sorted::{SortedMap, StableSort};
use crate::base::store::StoreMeta;
use crate::pd::records::region_tree::RegionInfo;
use crate::pd::records::stores::StoreTable;
use crate::proto::placement::Rule;

/// How the members of a region are divided among its rules.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RegionFit<'a> {
    /// One entry for each rule, in the order in which rules are applied.
    pub rule_fits: Vec<RuleFit<'a>>,
    /// Members no rule has a place for, healthy ones first, then by id.
    pub orphans: Vec<Peer>,
}

/// The members that count for one rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleFit<'a> {
    pub rule: &'a Rule,
    /// The members, at most as many as the rule's count; healthy ones first, then by id.
    pub peers: Vec<Peer>,
    /// Those among them whose role would have to change.
    pub different_role: Vec<Peer>,
    pub(in crate::pd) stores: Vec<&'a StoreMeta>,
}

impl RuleFit<'_> {
    /// Whether the rule has all its members, in the right roles. Their health does not matter.
    pub fn is_satisfied(&self) -> bool {
        self.peers.len() as u64 == self.rule.count && self.different_role.is_empty()
    }
}

impl<'a> RegionFit<'a> {
    /// The rule for which the member on `store` counts.
    pub fn rule_on(&self, store: StoreId) -> Option<&RuleFit<'a>> {
        self.rule_fits.iter().find(|fit| fit.peers.iter().any(|peer| peer.store == store))
    }

    /// Whether every rule has its members, and no member is left over. PD: `RegionFit.IsSatisfied`.
    pub fn is_satisfied(&self) -> bool {
        self.orphans.is_empty() && self.rule_fits.iter().all(RuleFit::is_satisfied)
    }

    /// The number of members beyond what the rules want.
    pub fn extra_count(&self, members: usize) -> u64 {
        let wanted: u64 = self.rule_fits.iter().map(|fit| fit.rule.count).sum();
        (members as u64).saturating_sub(wanted)
    }

    /// Whether the store `new` can replace the member on `old` without breaking its rule or
    /// lowering the members' isolation. PD: `RegionFit.Replace`.
    pub(in crate::pd) fn can_replace(&self, old: StoreId, new: &StoreMeta) -> bool {
        let Some(fit) = self.rule_on(old) else { return false };
        // If `new` already has a member in the same role, as in a leader transfer, the set of
        // locations gains no store, and there is nothing to compare.
        if self.rule_on(new.id).is_some_and(|other| other.rule.role == fit.rule.role) {
            return true;
        }

        if !fit.rule.admits(new) {
            return false;
        }
        let replace = |store: &&'a StoreMeta| if store.id == old { new } else { *store };
        let stores_after: Vec<&StoreMeta> = fit.stores.iter().map(replace).collect();
        let labels = &fit.rule.location_labels;
        isolation_score(&stores_after, labels) >= isolation_score(&fit.stores, labels)
    }
}

/// The sum of the distances, by location labels, between all pairs of stores. PD: `isolationScore`.
fn isolation_score(stores: &[&StoreMeta], location_labels: &[String]) -> u64 {
    if location_labels.is_empty() {
        return 0;
    }
    let mut score = 0;
    for (index, store) in stores.iter().enumerate() {
        for other in &stores[..index] {
            score += store.distance(other, location_labels);
        }
    }
    score
}

/// Ranks a member by its leader's report: down, pending or healthy. PD: `fit.go:stateScore`.
fn state_score(info: &RegionInfo, peer: &Peer) -> u8 {
    if info.is_down(peer.id) {
        0
    } else if info.is_pending(peer.id) {
        1
    } else {
        2
    }
}

/// Divides the members of a region among its rules; `None` if no list of rules covers it.
///
/// A member on a Tombstone store still counts, since its record has labels; one on a store without
/// record counts for nothing and is an orphan. PD: `fit.go:{fitRegion, fitRule}`.
pub(in crate::pd) fn fit<'a>(
    rules: &'a RuleSet,
    stores: &'a StoreTable,
    info: &RegionInfo,
) -> Option<RegionFit<'a>> {
    let rules = rules.for_region(&info.region)?;

    // Healthy members come first, so that the rules prefer them and unhealthy ones are left over.
    let mut peers = info.region.peers.clone();
    peers.stable_sort_by_key(|peer| (Reverse(state_score(info, peer)), peer.id));
    let candidates = peers.iter().map(|peer| FitCandidate {
        peer: *peer,
        store: stores.get(&peer.store).map(|record| &record.meta),
        is_leader: info.is_leader(peer.id),
    });
    let members = FitCandidates(candidates.collect());

    // Choose the members for each rule.
    let choices = members.best_choices(rules, members.all(), &mut BestChoices::new());
    let rule_fits = rules.iter().zip(&choices).map(|(rule, choice)| {
        let has_role = |peer: &Peer| rule.role.accepts(peer.role, info.is_leader(peer.id));
        let peers: Vec<Peer> = members.in_set(choice.members).map(|member| member.peer).collect();
        RuleFit {
            rule,
            different_role: peers.iter().filter(|peer| !has_role(peer)).copied().collect(),
            stores: members.in_set(choice.members).filter_map(|member| member.store).collect(),
            peers,
        }
    });
    let rule_fits = rule_fits.collect();

    // The members that no rule has taken are the orphans.
    let taken = choices.iter().fold(0, |taken, choice| taken | choice.members);
    let unfitted = members.0.iter().skip(MAX_FITTED_MEMBERS);
    let orphans = members.in_set(!taken).chain(unfitted).map(|member| member.peer).collect();
    Some(RegionFit { rule_fits, orphans })
}

/// A set of members, as a bit mask of their indexes.
type MemberSet = u128;

/// Members beyond this number are orphans. No rule can need them, but a move adds one for a while.
const MAX_FITTED_MEMBERS: usize = MemberSet::BITS as usize;
const _: () = assert!(MAX_REPLICAS <= MAX_FITTED_MEMBERS as u64);

/// A member of the region that is being fitted.
struct FitCandidate<'a> {
    peer: Peer,
    /// `None` if PD has no record of the store.
    store: Option<&'a StoreMeta>,
    is_leader: bool,
}

/// The members of a region in order of preference.
struct FitCandidates<'a>(Vec<FitCandidate<'a>>);

/// The members that count for a rule, and how good a choice they are.
#[derive(Clone, Copy)]
struct RuleChoice {
    members: MemberSet,
    /// Their number, the number with the right role, and their isolation; compared in this order.
    /// PD: `compareRuleFit`.
    score: (u32, u32, u64),
}

/// Memoized best choices, by the number of rules left and the set of free members. Without it, many
/// rules for the same stores would be tried with every order of the members.
type BestChoices = SortedMap<(usize, MemberSet), Vec<RuleChoice>>;

impl<'a> FitCandidates<'a> {
    /// The set of all members.
    fn all(&self) -> MemberSet {
        self.0.iter().take(MAX_FITTED_MEMBERS).fold(0, |all, _| all << 1 | 1)
    }

    /// The members in a set.
    fn in_set(&self, set: MemberSet) -> impl Iterator<Item = &FitCandidate<'a>> {
        let members = self.0.iter().take(MAX_FITTED_MEMBERS).enumerate();
        members.filter(move |(index, _)| set >> index & 1 == 1).map(|(_, member)| member)
    }

    /// The best choice of members for each rule from the bit mask `free`, by backtracking. An
    /// earlier rule's score outweighs all later ones; of equal choices, the first is taken.
    /// `solved` memoizes the results. PD: `fitRule`, `compareBest`.
    fn best_choices(
        &self,
        rules: &[Arc<Rule>],
        free: MemberSet,
        solved: &mut BestChoices,
    ) -> Vec<RuleChoice> {
        let Some((rule, later_rules)) = rules.split_first() else { return Vec::new() };
        if let Some(best) = solved.get(&(rules.len(), free)) {
            return best.clone();
        }

        // The free members on stores that this rule admits.
        let mut suitable = 0;
        for (index, member) in self.0.iter().take(MAX_FITTED_MEMBERS).enumerate() {
            let is_free = free >> index & 1 == 1;
            if is_free && member.store.is_some_and(|store| rule.admits(store)) {
                suitable |= 1 << index;
            }
        }

        // Try each combination of them for this rule, and leave the rest to the later rules.
        let mut best: Vec<RuleChoice> = Vec::new();
        for members in combinations(suitable, rule.count) {
            let choice = self.score_choice(rule, members);
            // The later rules cannot make up for a worse score on this one.
            if best.first().is_some_and(|best_first| choice.score < best_first.score) {
                continue;
            }
            let mut choices = self.best_choices(later_rules, free & !members, solved);
            choices.insert(0, choice);
            if best.is_empty() || scores(&best).lt(scores(&choices)) {
                best = choices;
            }
        }

        // Memoize only where it pays: the last two rules are cheap enough to solve again.
        if rules.len() > 2 {
            solved.insert((rules.len(), free), best.clone());
        }
        best
    }

    /// Scores the bit mask `members` for a rule: by their number, then by how many have the rule's
    /// role, then by how far apart their location labels put them.
    fn score_choice(&self, rule: &Rule, members: MemberSet) -> RuleChoice {
        let has_role =
            |member: &&FitCandidate| rule.role.accepts(member.peer.role, member.is_leader);
        let with_role = self.in_set(members).filter(has_role).count() as u32;
        let isolation = if rule.location_labels.is_empty() {
            0
        } else {
            let stores: Vec<_> = self.in_set(members).filter_map(|member| member.store).collect();
            isolation_score(&stores, &rule.location_labels)
        };
        RuleChoice { members, score: (members.count_ones(), with_role, isolation) }
    }
}

fn scores(choices: &[RuleChoice]) -> impl Iterator<Item = (u32, u32, u64)> {
    choices.iter().map(|choice| choice.score)
}

/// With more members PD's search would take too long here, so only the first combination is tried.
const MAX_COMBINED_MEMBERS: u32 = 12;

/// All subsets of the bit mask `members` that have `count` bits, or just `members` if it has fewer.
/// For example, 0b111 and 2 give 0b011, 0b101, 0b110. The order is ascending, so the subsets with
/// the preferred members (the low bits) come first.
fn combinations(members: MemberSet, count: u64) -> impl Iterator<Item = MemberSet> {
    let count = u32::try_from(count).unwrap_or(u32::MAX).min(members.count_ones());
    // The smallest subset: drop the highest bits.
    let mut first = members;
    while first.count_ones() > count {
        first &= !(1 << first.ilog2());
    }

    // Trying every subset of many members would take too long, so they get only the first.
    let limit = if members.count_ones() <= MAX_COMBINED_MEMBERS { usize::MAX } else { 1 };
    // `(set - members) & members` is the usual trick for the next larger subset of a bit mask. It
    // wraps to 0 after the last.
    let next =
        move |set: &MemberSet| Some(set.wrapping_sub(members) & members).filter(|set| *set != 0);
    let subsets = std::iter::successors(Some(first), next);
    subsets.filter(move |set| set.count_ones() == count).take(limit)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::ids::{PeerId, TableId};
    use crate::base::region::PeerRole;
    use crate::pd::testing::{info, store_table};

    fn ids(peers: &[Peer]) -> Vec<u64> {
        peers.iter().map(|peer| peer.id.0).collect()
    }

    fn rules(voters: u64, learners: u64) -> RuleSet {
        let mut rules = RuleSet::new(vec![Rule::pd_default(voters)]);
        rules.set_tiflash(Rule::tiflash(TableId(45), learners, None));
        rules
    }

    #[test]
    fn voters_come_before_learners_and_healthy_members_before_others() {
        let stores = store_table(&[1, 2, 3, 4], &[]);
        let rules = rules(3, 0);
        let mut info = info(&[(11, 1), (12, 2), (13, 3), (14, 4)]);
        info.down_peers.push((info.region.peers[0], 700));
        let fit_of = fit(&rules, &stores, &info).expect("covered");
        assert_eq!(ids(&fit_of.rule_fits[0].peers), [12, 13, 14]);
        assert_eq!(ids(&fit_of.orphans), [11]);

        Arc::make_mut(&mut info.region).peers[1].role = PeerRole::Learner;
        let fit_of = fit(&rules, &stores, &info).expect("covered");
        assert_eq!(ids(&fit_of.rule_fits[0].peers), [13, 14, 11]);
        assert!(fit_of.rule_fits[0].is_satisfied());
    }

    #[test]
    fn a_member_on_a_tombstone_counts_and_one_on_an_erased_store_does_not() {
        let mut stores = store_table(&[1, 2, 3], &[502, 503]);
        let rules = rules(3, 2);
        let info = info(&[(11, 1), (12, 2), (13, 3), (14, 502), (15, 503)]);
        stores.get_mut(&StoreId(502)).expect("known").state =
            crate::base::store::StoreState::Tombstone;
        let fit_of = fit(&rules, &stores, &info).expect("covered");
        assert_eq!(ids(&fit_of.rule_fits[1].peers), [14, 15]);
        assert_eq!(fit_of.rule_on(StoreId(502)).map(|fit| fit.rule.count), Some(2));
        assert_eq!(fit_of.orphans, []);

        stores.remove(&StoreId(502));
        let fit_of = fit(&rules, &stores, &info).expect("covered");
        assert_eq!(ids(&fit_of.rule_fits[1].peers), [15]);
        assert_eq!(fit_of.orphans[0].id, PeerId(14));
        assert_eq!(fit_of.extra_count(5), 0);
    }

    #[test]
    fn a_store_with_an_exclusive_label_takes_no_ordinary_peer() {
        let mut stores = store_table(&[1, 2], &[]);
        let labels = &mut stores.get_mut(&StoreId(2)).expect("known").meta.labels;
        labels.insert("$mode".to_owned(), "test".to_owned());
        let info = info(&[(11, 1), (12, 2)]);
        let rules = rules(2, 0);
        assert_eq!(ids(&fit(&rules, &stores, &info).expect("covered").orphans), [12]);
    }

    #[test]
    fn a_rule_for_the_most_replicas_is_met_and_one_more_member_is_an_orphan() {
        let store_ids: Vec<u64> = (1..=MAX_REPLICAS + 1).collect();
        let members: Vec<_> = store_ids.iter().map(|store| (1_000 + store, *store)).collect();
        let stores = store_table(&store_ids, &[]);
        let rules = rules(MAX_REPLICAS, 0);
        let fit_of = fit(&rules, &stores, &info(&members)).expect("covered");
        assert!(fit_of.rule_fits[0].is_satisfied());
        assert_eq!(ids(&fit_of.orphans), [1_129]);
    }

    #[test]
    fn every_combination_is_tried_and_the_preferred_ones_first() {
        let all = |members, count| combinations(members, count).collect::<Vec<MemberSet>>();
        assert_eq!(all(0b1011, 2), [0b0011, 0b1001, 0b1010]);
        assert_eq!(all(0b1011, 9), [0b1011]);
        assert_eq!(all(0, 3), [0]);
        assert_eq!(all((1 << 20) - 1, 2), [0b11]);
    }
}
