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
    for (name, id, step) in [
        ("cause", "tour-replica", 1),
        ("contrast", "tour-replica", 3),
        ("cluster", "tikv-18458", 1),
        ("lookups", "tour-lookups", 1),
    ] {
        let story = Story::tell(&library::load(id).expect("it is in the library"));
        let moment = &story.moments[step];
        let (title, sentence) = (moment.title.get(Lang::En), moment.sentence(Lang::En));
        let file = svg_file(title, &sentence, &moment.drawing(SIZE, Lang::En));
        let path = project::root().join(format!("docs/pictures/{name}.svg"));
        expect_test::expect_file![path].assert_eq(&file);
    }
}
