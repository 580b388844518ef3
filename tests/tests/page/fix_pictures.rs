//! The picture of the decision that each incident's fix changes.

mod slow {
    use figure::FixPicture;
    use figure::drawing::Color;
    use scenario::library;
    use sim::Release;
    use sim::release::ReleaseBehavior;
    use view::Lang;
    use view::sequence::RowItem;

    use super::super::play_story;
    use super::super::sequence::faults_of_layout;

    /// The widths and fonts of an incident's page.
    const SIZES: [(u32, u32); 2] = [(1180, 15), (340, 13)];

    fn picture_of(id: &str) -> FixPicture {
        let story = play_story(id);
        let [faulty, fixed] =
            story.releases.pair().expect("it compares two").map(Release::behaviors);
        let mut behaviors = ReleaseBehavior::ALL.to_vec();
        behaviors.retain(|behavior| behavior.get(&faulty) != behavior.get(&fixed));
        story.fix_picture(&behaviors).unwrap_or_else(|| panic!("{id} has no picture"))
    }

    /// The ways in which one side of a picture breaks the rules for its rows and colors.
    fn faults_of_side(picture: &FixPicture, side: usize) -> Vec<&'static str> {
        let items: Vec<&RowItem> =
            picture.excerpt.rows.iter().filter_map(|row| row[side].as_ref()).collect();
        let is_box =
            |item: &RowItem| matches!(item, RowItem::Decision { .. } | RowItem::Undecided(_));
        let Some(first_box) = items.iter().position(|item| is_box(item)) else {
            return vec!["no decision"];
        };
        let consequences = items[first_box..].iter().filter(|item| !is_box(item)).count();

        let drawing = picture.drawing(1180, 15, Lang::En);
        let panel =
            drawing.items.iter().find(|item| item.part() == "panel" && item.panel_index() == side);
        let tint = panel.and_then(|panel| panel.colors().next());

        let rules = [
            (items.len() == picture.excerpt.rows.len(), "an empty place"),
            (first_box <= 2, "more than two causes"),
            ((1..=3).contains(&consequences), "not one to three consequences"),
            (items.iter().filter_map(|item| item.at()).is_sorted(), "not in the order of time"),
            (tint == Some([Color::BrokenTint, Color::WholeTint][side]), "the wrong color"),
        ];
        rules.into_iter().filter(|(holds, _)| !holds).map(|(_, fault)| fault).collect()
    }

    #[test]
    fn each_incident_shows_its_decision_as_recorded() {
        let mut text =
            "# Recorded by `UPDATE_EXPECT=1 cargo xtask quick -- fix_pictures::`.\n".to_owned();
        let mut faults = Vec::new();
        for id in library::incident_ids() {
            let picture = picture_of(id);
            let summary = picture.drawing(1180, 15, Lang::En).summary;
            text += &format!("\n# {id}\n{}\n", summary.replace(". ", "\n"));

            for side in [0, 1] {
                let of_side = faults_of_side(&picture, side).into_iter();
                faults.extend(of_side.map(|fault| format!("{id}, side {side}: {fault}")));
            }
            for (width, font) in SIZES {
                for lang in Lang::ALL {
                    let texts = faults_of_layout(&picture.drawing(width, font, lang)).into_iter();
                    faults.extend(texts.map(|text| format!("{id}, {width} px: {text}")));
                }
            }
        }
        tests::golden::compare("fix-pictures.txt", &text);
        assert!(faults.is_empty(), "{faults:#?}");
    }
}
