//! Sorts the nodes of a map into *frames*, the boxes of their location labels.

use sim::sorted::SortedMap;

use crate::state::groups::Group;

/// A label whose groups are single machines gets frames only if there are no more than this.
const MAX_MACHINE_FRAMES: usize = 10;

/// Where a store or a member of PD is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Location {
    /// The groups of its location labels, the widest first.
    groups: Vec<Group>,
    /// Empty for a member of PD, whose box touches no other.
    host: String,
}

impl Location {
    pub(super) fn new(groups: &[Group], host: &str) -> Location {
        let groups = groups.iter().filter(|group| group.label.is_some()).cloned().collect();
        Location { groups, host: host.to_owned() }
    }
}

/// A group with its contents. Stores and members of PD are given by their indexes.
#[derive(Default)]
pub(super) struct Frame<'a> {
    /// `None` for the whole map, and for the frame of the stores without labels.
    pub(super) group: Option<&'a Group>,
    pub(super) members: Vec<usize>,
    pub(super) frames: Vec<Frame<'a>>,
    /// The stores that are in none of `frames`, by host.
    pub(super) machines: Vec<(&'a str, Vec<usize>)>,
}

impl<'a> Frame<'a> {
    /// The whole map, with frames for these `labels`. Each store is in a frame, but a member of PD
    /// without labels is in none.
    pub(super) fn for_map(
        stores: &[&'a Location],
        members: &[&'a Location],
        labels: &[&str],
    ) -> Frame<'a> {
        let is_framed =
            |group: &&Group| group.label.as_deref().is_some_and(|l| labels.contains(&l));
        let mut map = Frame::default();
        for (index, store) in stores.iter().enumerate() {
            let mut groups = store.groups.iter().filter(is_framed);
            let outermost = map.inner_frame(groups.next());
            let frame = groups.fold(outermost, |frame, group| frame.inner_frame(Some(group)));
            match frame.machines.iter_mut().find(|(host, _)| *host == store.host) {
                Some((_, on_machine)) => on_machine.push(index),
                None => frame.machines.push((store.host.as_str(), vec![index])),
            }
        }
        for (index, member) in members.iter().enumerate() {
            let groups = member.groups.iter().filter(is_framed);
            let frame = groups.fold(&mut map, |frame, group| frame.inner_frame(Some(group)));
            frame.members.push(index);
        }
        map
    }

    /// The frame of `group` within this one. It is added if there is none yet.
    fn inner_frame(&mut self, group: Option<&'a Group>) -> &mut Frame<'a> {
        match self.frames.iter().position(|frame| frame.group == group) {
            Some(index) => &mut self.frames[index],
            None => self.frames.push_mut(Frame { group, ..Frame::default() }),
        }
    }

    /// The stores in this frame, and in those within it.
    pub(super) fn stores(&self) -> Vec<usize> {
        let mut stores: Vec<usize> = self.frames.iter().flat_map(Frame::stores).collect();
        stores.extend(self.machines.iter().flat_map(|(_, on_machine)| on_machine));
        stores
    }
}

/// The labels that are worth a frame, the widest first. A label such as `host` or `disk` is not,
/// unless it is the widest: the tiles of one machine touch anyway.
pub(super) fn labels_to_frame<'a>(stores: &[&'a Location]) -> Vec<&'a str> {
    // Some stores may lack a label, so the longest path tells their order.
    let Some(deepest) = stores.iter().max_by_key(|store| store.groups.len()) else {
        return Vec::new();
    };

    let mut labels = Vec::new();
    for (level, label) in deepest.groups.iter().map(|group| &group.label).enumerate() {
        let mut first_hosts: SortedMap<&str, &str> = SortedMap::new();
        let mut spans_machines = false;
        for store in stores {
            if let Some(group) = store.groups.iter().find(|group| group.label == *label) {
                spans_machines |=
                    *first_hosts.entry(&group.name).or_insert(&store.host) != store.host;
            }
        }
        if spans_machines || (level == 0 && first_hosts.len() <= MAX_MACHINE_FRAMES) {
            labels.extend(label.as_deref());
        }
    }
    labels
}
