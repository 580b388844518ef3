//! How many of PD's members are a majority.

use sim::health::has_pd_majority;

#[test]
fn pd_needs_more_than_half_of_its_members() {
    let needed = [0, 1, 2, 3, 4, 5].map(|all| (0..=all).find(|up| has_pd_majority(*up, all)));
    assert_eq!(needed, [None, Some(1), Some(2), Some(2), Some(3), Some(3)]);
}
