//! The pictures of the manual are scenes of the library, so they cannot go out of date unnoticed.

use figure::Story;
use figure::drawing::svg_file;
use scenario::library;
use tests::project;
use view::Lang;
use view::picture::Size;

/// The width of a column of documentation.
const SIZE: Size = Size { width: 840, height: 400, font: 14 };

#[test]
fn the_manual_shows_the_scenes_as_they_are_drawn() {
    for (name, id, index) in site::pages::manual::SCENES {
        let story = Story::from_scenario(&library::load(id).expect("it is in the library"));
        let step = &story.steps[index];
        for (lang, folder) in [(Lang::En, "docs"), (Lang::Zh, "docs/zh")] {
            let (title, sentence) = (step.title.get(lang), step.sentence(lang));
            let file = svg_file(title, &sentence, &step.drawing(SIZE, lang));
            let path = project::root().join(format!("{folder}/pictures/{name}"));
            expect_test::expect_file![path].assert_eq(&file);
        }
    }
}
