//! The introduction: the order of its terms, the numbers in its sentences, and its limits.

use figure::Story;
use figure::drawing::Drawing;
use figure::story::small_scene;
use figure::story::step_view::SceneFormat;
use scenario::{Request, Run, Scenario, library};
use sim::ids::{MINUTE, SECOND};
use sim::sorted::StableSort;
use view::Lang;

use super::story_play::{lines_until_ready, playing_step};

/// The number of the step that introduces each term, with the term's words in both languages.
const TERMS: [(usize, &str); 9] = [
    (2, "copy copies 拷贝"),
    (3, "leader follower"),
    (4, "majority elect vote 多数派 选出 票"),
    (6, "region table row 表"),
    (7, "pd"),
    (8, "address addresses cache 地址 缓存"),
    (9, "learner tiflash analytics 分析"),
    (10, "recovery 恢复"),
    // No step introduces these. The ending has the first two.
    (
        11,
        "store replica peer member voter candidate pending stranded force snapshot raft log entry \
         entries uncommitted commit pre scheduler tombstone tidb cluster \
         副本 成员 快照 日志 提交 调度 集群 预投票",
    ),
];

fn introduction() -> Scenario {
    library::load(library::INTRODUCTION).expect("it is in the library")
}

/// Whether `text` has `term`: as a word, perhaps with an "s", or in Chinese anywhere.
fn uses(text: &str, term: &str) -> bool {
    if !term.is_ascii() {
        return text.contains(term);
    }
    let text = text.to_lowercase();
    let mut words = text.split(|c: char| !c.is_ascii_alphabetic());
    words.any(|word| word == term || word.strip_suffix('s') == Some(term))
}

/// The labels of a drawing, its tooltips, and what it tells a screen reader.
fn texts_of(drawing: &Drawing) -> Vec<String> {
    let mut texts: Vec<String> = drawing.texts().map(str::to_owned).collect();
    texts.extend(drawing.controls.iter().map(|control| control.label.clone()));
    texts.push(drawing.summary.clone());
    texts
}

/// The button that leads to a step, its title and its sentence.
fn words_of_step(story: &Story, index: usize, lang: Lang) -> Vec<String> {
    let step = &story.steps[index];
    let mut words = vec![step.title.get(lang).to_owned(), step.sentence(lang)];
    words
        .extend(story.scenario.steps[index].instruction.iter().map(|act| act.get(lang).to_owned()));
    words
}

/// All that a step says and draws, while it plays and at its end, in each format and language.
fn texts_of_step(story: &Story, index: usize) -> Vec<String> {
    let mut texts = Vec::new();
    let lines = lines_until_ready(&mut playing_step(story, index));
    for line in &lines {
        texts.push(line.text.clone());
        texts.extend(line.message_labels.iter().cloned());
    }
    for lang in Lang::ALL {
        texts.extend(words_of_step(story, index, lang));
        let sizes = SceneFormat::ALL.map(|format| format.size_in_story(story, lang));
        for size in sizes.into_iter().chain([small_scene::SIZE]) {
            texts.extend(texts_of(&story.steps[index].drawing(size, lang)));
        }
        for picture in lines.iter().flat_map(|line| &line.pictures) {
            texts.extend(texts_of(&Drawing::from_picture(picture, lang)));
        }
    }
    texts.stable_sort();
    texts.dedup();
    texts
}

#[test]
fn the_numbers_in_its_sentences_are_those_of_its_run() {
    let scenario = introduction();
    let story = Story::from_scenario(&scenario);
    let assert_says = |index: usize, en: String, zh: String| {
        for (lang, words) in [(Lang::En, en), (Lang::Zh, zh)] {
            let sentence = story.steps[index].sentence(lang);
            assert!(sentence.contains(&words), "no “{words}” in “{sentence}”");
        }
    };
    // Steps 4 and 7 stop a store, wait for the cluster's answer, and then let it settle.
    let ms_until_answer = |index: usize| {
        let mut run =
            Run::from_releases(scenario.clone(), &scenario.releases, None).expect("it runs");
        for _ in 0..index {
            run.start_next_step();
            run.finish_script();
        }
        let stopped_at = run.now();
        let settling = scenario.steps[index].lines.last().expect("the step has lines");
        assert!(matches!(settling.request, Request::Wait(scenario::Wait::For(_))));
        run.pause_script_before(Some(settling.line_number));
        run.start_step(index);
        run.finish_script();
        run.now().since(stopped_at)
    };
    let lost_writes = |index: usize| {
        let picture = story.steps[index].picture(SceneFormat::Wide.size(), Lang::En);
        picture.panels[0].region_detail.as_ref().expect("it is a close view").table.lost_writes
    };

    let seconds = (ms_until_answer(3) + SECOND / 2) / SECOND;
    assert_says(3, format!("paused for {seconds} seconds"), format!("暂停了 {seconds} 秒"));
    assert_eq!(lost_writes(3), 0);

    let minutes = ms_until_answer(6) / MINUTE;
    assert_says(6, format!("After {minutes} minutes"), format!("等待了 {minutes} 分钟"));

    let lost = lost_writes(9);
    assert_says(9, format!("last {lost} writes"), format!("最后 {lost} 次写入"));
}

#[test]
fn each_step_ends_with_the_copies_that_its_words_tell_of() {
    let story = Story::from_scenario(&introduction());

    let summary =
        |index: usize| story.steps[index].drawing(SceneFormat::Wide.size(), Lang::En).summary;
    let close_views = [2, 3, 4, 6, 8, 9].map(summary).join("\n");

    let expected = expect_test::expect![[r#"
        Leader on TiKV 1, Follower on TiKV 2, Follower on TiKV 3.
        stopped on TiKV 1, Leader on TiKV 2, Follower on TiKV 3.
        stopped on TiKV 1, stopped on TiKV 2, Follower on TiKV 3.
        Region 30: Leader on TiKV 1, Follower on TiKV 2, Follower on TiKV 4.
        Region 30: Leader on TiKV 1, Follower on TiKV 2, Follower on TiKV 4, Learner on TiFlash 5.
        Region 30: Copy on TiKV 1, Copy on TiKV 2, Leader on TiKV 4, Learner on TiFlash 5."#]];
    expected.assert_eq(&close_views);

    let ranges = story.steps[5].picture(SceneFormat::Wide.size(), Lang::En);
    let leaders = ranges.panels[0]
        .rows()
        .filter_map(|row| row.members.iter().find(|member| member.state.leads()));
    assert_eq!(leaders.map(|leader| leader.store.0).collect::<Vec<_>>(), [3, 2, 1]);
}

#[test]
fn it_has_at_most_300_english_words_before_its_ending() {
    let story = Story::from_scenario(&introduction());

    let mut texts = vec![story.title.en.clone(), story.opening.en.clone()];
    texts.extend((0..story.steps.len()).flat_map(|index| words_of_step(&story, index, Lang::En)));

    let count = texts.join(" ").split_whitespace().count();
    assert!(count <= 300, "{count}");
}

#[test]
fn an_authors_story_with_its_id_is_an_ordinary_story() {
    let file =
        "scenario basics\nstore 1,2,3 tikv\nstep\ntitle en Mine\nlook all on 1\npd-ctl store\n";
    let own = Scenario::parse("basics.scn", file).expect("it is sound");

    assert!(introduction().is_introduction() && !own.is_introduction());
    assert!(Story::from_scenario(&own).is_runbook());
}

mod slow {
    use super::*;

    #[test]
    fn no_step_shows_or_uses_a_term_before_the_step_that_introduces_it() {
        let story = Story::from_scenario(&introduction());
        assert_eq!(story.steps.len(), 10);

        let mut faults = Vec::new();
        for number in 1..=story.steps.len() {
            let texts = texts_of_step(&story, number - 1);
            let later = TERMS.iter().filter(|(first_step, _)| *first_step > number);
            for term in later.flat_map(|(_, words)| words.split(' ')) {
                let early = texts.iter().filter(|text| uses(text, term));
                faults.extend(early.map(|text| format!("step {number}: “{term}” in “{text}”")));
            }
        }
        assert!(faults.is_empty(), "{}", faults.join("\n"));

        for (number, words) in TERMS.iter().filter(|(number, _)| *number <= story.steps.len()) {
            let said =
                Lang::ALL.map(|lang| words_of_step(&story, number - 1, lang).join(" ")).join(" ");
            assert!(words.split(' ').any(|word| uses(&said, word)), "step {number} lacks {words}");
        }
    }

    #[test]
    fn no_step_plays_for_more_than_eight_seconds() {
        let story = Story::from_scenario(&introduction());

        let durations: Vec<f64> = (0..story.steps.len())
            .map(|index| lines_until_ready(&mut playing_step(&story, index)))
            .map(|lines| lines.iter().map(|line| line.duration_ms).sum())
            .collect();

        assert!(durations.iter().all(|ms| (500.0..=8_000.0).contains(ms)), "{durations:?}");
    }
}
