//! Stories that the page's editor makes of random runs, or of random edits of the library's:
//! `figure` accepts what the editor does, and their form and their text agree.

mod random {
    use std::rc::Rc;

    use anyhow::{Context, Result};
    use course::author::{DraftField, StoryDraft};
    use page_model::Model;
    use page_model::choices::classroom::CoursePage;
    use page_model::choices::classroom::editor::{Acceptance, Edit, EditorMsg, StoryEditor};
    use page_model::choices::share::{Address, AddressMsg};
    use page_model::messages::Msg;
    use page_model::runs::session::{AfterReplay, Session};
    use scenario::{ClusterTarget, Releases, Request, Run, SavedRun, Scenario, Wait, library};
    use sim::prng::Prng;
    use view::guide::{AllowedActions, top_actions};
    use view::{EntityRef, Lang, Projector};

    use crate::site::Folder;

    fn start(id: &str) -> SavedRun {
        SavedRun::at_start(library::load(id).expect("it is in the library"))
    }

    /// A run with a few actions of the context menus, and with pauses of any length between them.
    fn random_run(random: &mut Prng) -> Result<SavedRun> {
        let mut saved = start(random.one_of(&[library::PLAYGROUND, "own-cluster"]));
        saved.record.keep_clusters(1 + random.below(2));
        let mut run = Run::replay(saved.scenario.clone(), &saved.record)?;
        let may_separate = random.once_in(4);
        for number in 0..random.between(2, 5) {
            let view = Projector::default().project(&run.clusters()[0].cluster);
            let store = EntityRef::Store(random.one_of(&view.matrix.stores).id);
            let region = EntityRef::Region(random.one_of(&view.matrix.rows).region);
            let entity = random.one_of(&[Some(store), Some(store), Some(region), None]);
            let actions = top_actions(&view, entity, AllowedActions::ALL, Lang::En);
            let requests = match number {
                // Without a command, there would be no story.
                0 => vec![scenario::parse("load all 1/s").expect("it is a command")],
                _ if actions.is_empty() => Vec::new(),
                _ => random.one_of(&actions).requests,
            };
            let is_separate = may_separate && random.once_in(2);
            let target = if is_separate { ClusterTarget::One(0) } else { ClusterTarget::All };
            for request in requests {
                run.issue(request, target);
                run.advance_script(run.now().after(60_000));
            }
            let longest_pause_ms = random.one_of(&[0, 900, 40_000, 40_000]);
            run.advance(run.now().after(random.between(0, longest_pause_ms)));
        }
        Ok(SavedRun { record: run.record().clone(), ..saved })
    }

    /// The page with the editor of a run, once it has played the story.
    fn open_editor(run: &SavedRun) -> Model {
        let SavedRun { scenario, record, .. } = start("own-cluster");
        let mut model =
            Model::from_session(Session::open(Rc::new(scenario), record, AfterReplay::default()));
        model.choices.classroom.page = Some(CoursePage::Overview);
        let address =
            Address { query: "?page=write".into(), fragment: run.to_link(), ..Address::default() };
        send(&mut model, Msg::Address(AddressMsg::Open(address)));
        model
    }

    /// Handles a message, and plays all that follows from it.
    fn send(model: &mut Model, msg: impl Into<Msg>) {
        model.update(msg.into());
        while model.is_replaying() {
            model.update(Msg::Frame(100.0));
            while model.work_slice() {}
            model.end_frame();
        }
    }

    fn editor(model: &Model) -> &StoryEditor {
        model.choices.classroom.editor().expect("the address opens it")
    }

    /// The fields of the step at `index`, with the values that the parser finds for them.
    fn parsed_fields(scenario: &Scenario, index: usize) -> [(DraftField, String); 4] {
        let step = &scenario.steps[index];
        let mut lines: Vec<String> = Vec::new();
        for line in &step.lines {
            lines.push(line.written.clone());
            lines.extend(line.checks.iter().map(ToString::to_string));
        }
        let mut wait = String::new();
        if let Some(Request::Wait(Wait::For(_))) = step.lines.last().map(|line| &line.request) {
            wait = lines.pop().expect("it is the last line").replace("wait ", "");
        }
        [
            (DraftField::StepTitle(index), step.title.en.clone()),
            (DraftField::Sentence(index), step.scenes[0].sentence.en.clone()),
            (DraftField::Commands(index), lines.join("\n")),
            (DraftField::Wait(index), wait),
        ]
    }

    /// Checks that the text says what the form shows, and that it gives the same form again.
    fn check_agreement(draft: &StoryDraft) -> Result<Scenario> {
        let text = draft.to_text();
        let scenario = Scenario::parse("story.scn", &text)?;
        let reopened = StoryDraft::from_text(&text, Lang::En);
        assert_eq!(reopened.to_text(), text);
        assert_eq!(scenario.steps.len(), draft.steps().len(), "{text}");
        for index in (0..scenario.steps.len()).filter(|index| !draft.is_setup(*index)) {
            for (field, value) in parsed_fields(&scenario, index) {
                assert_eq!(draft.field(field), value, "{field:?} of {text}");
                assert_eq!(reopened.field(field), value, "{field:?} of {text}");
            }
        }
        Ok(scenario)
    }

    #[test]
    fn the_story_of_a_run_is_accepted_and_its_form_and_text_agree() -> Result<()> {
        let folder = Folder::new()?;
        for seed in seeds::sample(5, 100) {
            let random = &mut Prng::new(seed);
            let run = random_run(random)?;
            let mut draft = editor(&open_editor(&run)).draft.clone();
            let story = check_agreement(&draft)?;

            let text = draft.to_text();
            folder.put("story.scn", &text)?;
            let (status, output) =
                crate::outcome(&mut folder.command("figure story.scn --single-file"));
            assert_eq!(status, Some(0), "seed {seed}: {output}\n{text}");

            let mut played = Run::from_releases(story.clone(), &story.releases, None)?;
            played.start_all_steps();
            played.finish_script();
            // RoundingDirection adds less than a second to a wait.
            let line_count: usize = story.steps.iter().map(|step| step.lines.len()).sum();
            let latest_end = run.record.until.after(line_count as u64 * 1_000);
            assert!(played.now() <= latest_end, "seed {seed}: a wait is longer: {text}");

            let last = story.steps.len() - 1;
            let edits = [
                (DraftField::StepTitle(last), "step {1} # <b>"),
                (DraftField::Sentence(last), "stop store 1"),
                (DraftField::Commands(last), "stop store 2\nwait 5s\nheal"),
                (DraftField::Wait(last), "12m"),
            ];
            for (field, value) in random.some_of(&edits, 3) {
                draft.set_field(field, value);
                assert_eq!(draft.field(field), value);
            }
            draft.move_step_up(if last > 1 { last } else { 0 });
            check_agreement(&draft)?;
        }
        Ok(())
    }

    /// An edit of the selected step or of the story's head, as the form offers it.
    fn random_edit(editor: &StoryEditor, random: &mut Prng) -> Msg {
        let index = editor.selected;
        let set_field = |field, value: &str| Msg::from(EditorMsg::SetField(field, value.into()));
        let commands = editor.field(DraftField::Commands(index));
        let mut lines: Vec<&str> = commands.lines().collect();
        lines.truncate(random.below(lines.len() + 1));

        let first_release = editor.draft.releases().expect("the library names them")[0];
        match random.below(9) {
            0 | 1 => set_field(DraftField::Commands(index), &lines.join("\n")),
            2 => set_field(DraftField::Wait(index), random.one_of(&["1s", "30s", "2m"])),
            3 => set_field(DraftField::StepTitle(index), "My own words"),
            4 => {
                let command = random.one_of(&["stop store 1", "start store 1", "stop pd", "heal"]);
                Edit::InsertStep(vec![command.to_owned()]).into()
            }
            5 => Edit::MoveUp.into(),
            6 => Edit::JoinWithPrevious.into(),
            7 if editor.draft.steps().len() > 1 => Edit::Delete.into(),
            _ => Edit::SetReleases(Releases::one(first_release)).into(),
        }
    }

    #[test]
    fn figure_accepts_an_edited_library_story_exactly_if_the_editor_does() -> Result<()> {
        let folder = Folder::new()?;
        for seed in seeds::sample(2, 64) {
            let random = &mut Prng::new(seed);
            // The first incident is by far the slowest, so only the whole sweep reaches it.
            let incident = seeds::choose(seed + 1, library::incident_ids());
            let mut model = open_editor(&start(incident));
            for _ in 0..2 {
                let index = random.below(editor(&model).draft.steps().len());
                model.update(EditorMsg::Select(index).into());
                let edit = random_edit(editor(&model), random);
                model.update(edit);
            }
            send(&mut model, EditorMsg::EndTyping);

            let run_figure = |model: &Model| -> Result<(bool, String)> {
                let text = &editor(model).text;
                folder.put("story.scn", text)?;
                let (status, output) =
                    crate::outcome(&mut folder.command("figure story.scn --single-file"));
                let is_whole = status == Some(0) && !output.contains("The dial is left out");
                Ok((is_whole, format!("seed {seed}: {output}\n{text}")))
            };
            if editor(&model).acceptance() == Acceptance::Rejected {
                let (is_whole, context) = run_figure(&model)?;
                assert!(!is_whole, "{context}");
            }

            // The notes' buttons alone lead to a story that is accepted. Other notes may stay.
            while editor(&model).acceptance() != Acceptance::Accepted {
                let before = editor(&model).draft.clone();
                let notes = editor(&model).notes(Lang::En);
                let fix = notes.iter().find_map(|note| note.fixes.first());
                let (_, edit) = fix.with_context(|| format!("seed {seed}: {notes:?}"))?;
                send(&mut model, edit.clone());
                let has_changed = editor(&model).draft != before;
                assert!(has_changed, "seed {seed}: {notes:?}");
            }
            let (is_whole, context) = run_figure(&model)?;
            assert!(is_whole, "{context}");

            let notes = editor(&model).notes(Lang::En);
            let mut fixes = notes.iter().flat_map(|note| &note.fixes);
            let doubts_verdict = fixes.any(|(label_key, _)| *label_key == "editor-drop-verdict");
            assert_eq!(context.contains("contradicts the verdict"), doubts_verdict, "{context}");
        }
        Ok(())
    }
}
