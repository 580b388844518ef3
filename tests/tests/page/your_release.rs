//! The answers of the list of incidents and of an incident's page, for every release.

mod slow {
    use explore::{AffectedStatus, Comparison, ReleaseAnswer, ReleaseReport};
    use scenario::{Scenario, library};
    use sim::Release;
    use site::OnDemand;
    use site::results::sides::OUTDATED;
    use view::Lang;

    use crate::page::site::{SITE, bundle};

    /// The content of the template for `name` in each part of a page that follows the field.
    fn answers_on<'a>(page: &'a str, name: &str) -> Vec<&'a str> {
        let templates = page.split("<template data-for=\"").skip(1);
        let content = |template: &'a str| {
            let (names, rest) = template.split_once("\">")?;
            let (content, _) = rest.split_once("</template>")?;
            names.split(' ').any(|listed| listed == name).then_some(content)
        };
        templates.filter_map(content).collect()
    }

    fn recorded_answer(story: &Scenario, release: Release) -> ReleaseAnswer {
        Comparison::for_incident(&story.id).expect(OUTDATED).question(story).answer(release)
    }

    fn first_words(answer: ReleaseAnswer) -> &'static str {
        if answer == ReleaseAnswer::NotPlayable {
            return "Not known";
        }
        if answer.is_affected() { "Affected" } else { "Not affected" }
    }

    #[test]
    fn the_list_agrees_with_the_recorded_comparisons() {
        let stories: Vec<Scenario> = library::incident_ids().filter_map(library::load).collect();
        assert_eq!(stories.len(), library::incident_ids().count());
        let served = OnDemand::new(bundle()).expect("the bundle is complete");
        let list = served.file("incidents/index.html").expect("the site has the list");
        let list = str::from_utf8(&list).expect("it is text");
        // The part of the page from a story's link on. The first answer there is the story's.
        let row = |story: &Scenario| {
            let start = if story.id == "tikv-18440" {
                "class=\"featured\"".to_owned()
            } else {
                format!("/{}.html\"", story.id)
            };
            list.split_once(&start).expect("the story is listed").1
        };

        for release in seeds::sample_of(Release::ALL) {
            let answers: Vec<_> =
                stories.iter().map(|story| recorded_answer(story, release)).collect();
            let affected = answers.iter().filter(|answer| answer.is_affected()).count();
            for name in release.patches() {
                let summary = answers_on(list, &name)[0];
                let headline = format!("%1 is affected by {affected} of these {}", stories.len());
                assert!(summary.contains(&headline), "{name}: {summary}");

                let report = ReleaseReport::new(&name);
                assert_eq!(report.count(AffectedStatus::Affected), affected, "{name}");
                for (story, answer) in stories.iter().zip(&answers) {
                    let words = first_words(*answer);
                    let cells = answers_on(row(story), &name)[0];
                    assert!(cells.contains(&format!(">{words}</b>")), "{} {name}", story.id);
                    let listed = report.incident(&story.id).expect("it has an answer");
                    assert_eq!(listed.status.text(Lang::En), words, "{} {name}", story.id);
                }

                for upgrade in &report.upgrades {
                    let (mut fixes, mut brings) = (Vec::new(), Vec::new());
                    for (story, answer) in stories.iter().zip(&answers) {
                        let later = recorded_answer(story, upgrade.target);
                        if answer.is_affected() && first_words(later) == "Not affected" {
                            fixes.push(story);
                        } else if !answer.is_affected() && later.is_affected() {
                            brings.push(story);
                        }
                    }
                    assert!(upgrade.fixes == fixes && upgrade.brings == brings, "{name}");
                }
            }
        }
    }

    #[test]
    fn an_incidents_page_begins_with_the_answer_for_the_typed_release() {
        let story = library::load("tikv-18440").expect("it is in the library");
        let page = str::from_utf8(&SITE["incidents/tikv-18440.html"]).expect("it is text");
        for release in Release::ALL {
            let words = match first_words(recorded_answer(&story, release)) {
                "Affected" => "%1 is affected",
                words => words,
            };
            for name in release.patches() {
                let [answer] = answers_on(page, &name)[..] else { panic!("{name}: not one") };
                let (_, headline) = answer.split_once("headline\">").expect("it has a headline");
                assert!(headline.starts_with(&format!("{words}: ")), "{name}: {headline}");
                assert!(headline.contains("%1"), "{name}: {headline}");
            }
        }
    }
}
