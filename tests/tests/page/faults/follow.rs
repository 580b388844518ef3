//! Follows the filled button from a harm to its end, and checks each repair on the way.

use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};

use anyhow::{Context, Result, bail, ensure};
use sim::ids::MINUTE;
use sim::prng::Prng;
use view::judgement::Health;

use super::*;

/// Enough for PD, a recovery, and the stores and members that follow, with a second fault.
const MAX_CLICKS: usize = 12;
const MAX_MINUTES: usize = 90;

/// A click on the filled button.
pub(super) struct Click {
    pub(super) label: String,
    commands: String,
    /// All that was wrong before it.
    state: Vec<Explanation>,
    /// The headline and its sentence, a minute after it.
    pub(super) words: String,
}

pub(super) fn is_harmed(screen: &Screen) -> bool {
    Verdict::from_view(screen.view(0)).health != Health::Healthy
}

/// Rejects a text that was filled with an empty list or with a count of 0.
pub(super) fn check_wording(text: &str) -> Result<()> {
    let has_gap = ["  ", " .", " ,", " :", "{"].iter().any(|gap| text.contains(gap));
    ensure!(!has_gap && text.trim() == text, "something is missing in “{text}”");
    ensure!(!text.contains(" 0 ") || text.starts_with("Set 0 "), "a count of 0 in “{text}”");
    Ok(())
}

/// Checks that "What helps" begins with the repair of the filled button.
fn check_advice(screen: &mut Screen, repair: &str) -> Result<()> {
    let titles = screen.what_helps();
    // A title may begin with a condition, such as "If the data of TiKV 1 is lost: ".
    let begins_with_repair =
        |title: &String| title.starts_with(repair) || title.contains(&format!(" lost: {repair}"));
    let agrees = titles.first().is_some_and(begins_with_repair);
    ensure!(agrees, "the filled button says “{repair}”, and What helps {titles:?}");
    Ok(())
}

/// Follows the filled button until the cluster is healthy, or the screen says that its data is
/// gone. An error lists every click.
pub(super) fn follow_button(screen: &mut Screen) -> Result<Vec<Click>> {
    let mut story = format!("\n    {}", screen.words());
    let mut clicks = Vec::new();
    let ending = click_until_end(screen, &mut clicks);

    for Click { label, commands, words, .. } in &clicks {
        story += &format!("\n  [{label}] {commands}\n    {words}");
    }
    let why = screen.ask_why();
    story += &format!("\n  At last, {}. {} Why? {why}\n", verdict(screen), screen.words());
    ending.context(story)?;
    Ok(clicks)
}

fn click_until_end(screen: &mut Screen, clicks: &mut Vec<Click>) -> Result<()> {
    for _ in 0..MAX_MINUTES {
        if !is_harmed(screen) {
            return Ok(());
        }
        match screen.suggestion() {
            Some(Suggestion::Do(action)) => click(screen, &action, clicks)?,
            Some(Suggestion::Watch) => screen.wait(MINUTE),
            Some(Suggestion::StartOver) if Verdict::from_view(screen.view(0)).is_hopeless() => {
                let words = screen.words();
                ensure!(
                    words.contains("needs at least one surviving"),
                    "nothing helps, without a reason"
                );
                return Ok(());
            }
            other => bail!("the harm stays, and the filled button is {other:?}"),
        }
    }
    bail!("the filled button waits for ever")
}

fn click(screen: &mut Screen, action: &QuickAction, clicks: &mut Vec<Click>) -> Result<()> {
    let label = action.label.clone();
    let state: Vec<_> = Explanation::all(screen.view(0), Subject::Cluster).collect();
    let is_repeated = clicks.iter().any(|earlier| earlier.label == label && earlier.state == state);
    ensure!(!is_repeated, "“{label}” is offered twice for the same state");
    ensure!(clicks.len() < MAX_CLICKS, "the filled button goes round");
    check_wording(&label)?;
    if clicks.is_empty() {
        check_advice(screen, &label)?;
    }

    let refusals = screen.choose(action);
    let has_tiup_failed = screen.cluster(0).tiup().has_failed();
    screen.wait(MINUTE);

    let commands: Vec<_> = action.requests.iter().map(Request::to_string).collect();
    clicks.push(Click { label, commands: commands.join("; "), state, words: screen.words() });
    ensure!(refusals.is_empty(), "the last repair is refused: {refusals:?}");
    ensure!(!has_tiup_failed, "TiUP has failed in the last repair");
    check_wording(&screen.words())
}

/// Runs `check` for every seed, and then fails with all of their errors and panics.
pub(super) fn check_each_seed(seeds: Range<u64>, check: impl Fn(&mut Prng) -> Result<()>) {
    let mut failures = Vec::new();
    for seed in seeds {
        // The message of a panic is printed above the failures.
        match catch_unwind(AssertUnwindSafe(|| check(&mut Prng::new(seed)))) {
            Ok(Ok(())) => {}
            Ok(Err(error)) => failures.push(format!("seed {seed} fails: {error:#}")),
            Err(_) => failures.push(format!("seed {seed} panics")),
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}
