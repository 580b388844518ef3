//! "What the fix changes": each incident's deciding behaviors, and the run that its link opens.

mod slow {
    use explore::{Fix, Rerun};
    use scenario::{SavedRun, library};
    use site::results::sides;
    use view::Lang;

    #[test]
    fn with_only_its_fix_each_incident_ends_like_its_fixed_release() {
        for id in library::incident_ids() {
            let story = library::load(id).expect("it is in the library");
            let fix = sides::recorded_fix(&story)
                .unwrap_or_else(|| panic!("{id} has no fix, or {}", sides::OUTDATED));
            let linked = SavedRun::from_link(&fix.trial_run(&story).to_link()).expect("it opens");
            let [unchanged, patched] = linked.record.clusters[..] else { panic!("{id}: not two") };
            assert_eq!(unchanged.release, Some(fix.faulty), "{id}");
            assert_eq!(
                Fix::from_mixture(&patched, &story).as_ref(),
                Some(&fix),
                "{id}: name the fix's pull request in BEHAVIOR_TEXTS (view/src/words/behavior.rs)"
            );

            // The harms in which the story's own releases differ.
            let comparison = explore::Comparison::for_incident(id).expect(sides::OUTDATED);
            let [faulty_facts, fixed_facts] = [fix.faulty, fix.fixed].map(|release| {
                comparison.group(release).and_then(|group| group.outcome.facts()).expect("it plays")
            });
            let harms: Vec<_> =
                faulty_facts.difference(fixed_facts).filter(|fact| fact.is_harm()).collect();

            let rerun = Rerun::from_saved(linked);
            let has_harm = |behaviors| {
                let outcome = rerun.outcome_with(behaviors);
                harms.iter().any(|harm| outcome.has(harm))
            };
            assert!(
                has_harm(unchanged.behaviors),
                "{id}: the faulty release has none of {harms:?}"
            );
            let outcome = rerun.outcome_with(patched.behaviors);
            assert!(!harms.iter().any(|harm| outcome.has(harm)), "{id}: {outcome:?}");
            assert_eq!(outcome, rerun.outcome(fix.fixed), "{id}");

            // The page says of two changes that both are needed, and it has no words for three.
            assert!(fix.behaviors.len() <= 2, "{id}: {fix:?}");
            if fix.behaviors.len() == 2 {
                for behavior in &fix.behaviors {
                    let half = Fix { behaviors: vec![*behavior], ..fix.clone() };
                    assert!(has_harm(half.patched_behaviors()), "{id}: {behavior:?} is enough");
                }
            }

            let changes = fix.changes(Lang::En);
            for change in &changes {
                assert_eq!(change.pull_requests.is_empty(), fix.is_proposed(), "{id}: {change:?}");
            }
            // The panels name the program that the pull requests change.
            if !fix.is_proposed() {
                let mut pull_requests = changes.iter().flat_map(|change| &change.pull_requests);
                let is_all_in_pd = pull_requests.all(|name| name.starts_with("pd#"));
                assert_eq!(story.faulty_program() == "PD", is_all_in_pd, "{id}");
            }
        }
    }
}

/// With pd#9919 alone, PD would refuse to delete a TiFlash store of this cluster.
#[test]
fn a_behavior_that_took_two_pull_requests_names_both() {
    let story = scenario::library::load("pd-10350").expect("it is in the library");
    let fix = site::results::sides::recorded_fix(&story).expect("each incident has one");
    assert_eq!(fix.changes(view::Lang::En)[0].pull_requests, ["pd#9919", "pd#10349"]);
    assert_eq!(fix.patched_role(view::Lang::En), "with only pd#9919, pd#10349");
}

#[test]
fn a_changed_copy_of_an_incident_has_no_recorded_fix() {
    let mut story = scenario::library::load("tikv-18197").expect("it is in the library");
    assert!(site::results::sides::recorded_fix(&story).is_some());
    story.steps.pop();
    assert_eq!(site::results::sides::recorded_fix(&story), None);
}
