//! What the page takes in a real browser, for `cargo xtask bench`: one line a row, the row's name
//! and what was measured, with a tab between. Arguments choose some of the [`PARTS`] by name.
#![expect(clippy::print_stdout, reason = "a bench prints what it measured")]

use anyhow::{Context, Result, ensure};
use course::Lesson;
use diagnosis::survival::TopologyCheck;
use scenario::Scenario;
use scenario::deal::DrillCluster;
use scenario::library;
use serde_json::{Value, json};
use tests::keys::ESCAPE;
use tests::page::{elapsed, enter, part, pause_if_playing, wait_for_text};
use tests::{browser::Browser, playground};
use tiup_topology::Topology;

/// Defines `painted()`, which resolves after the current frame, and `percentile(times, share)`.
const TIMING: &str = "const painted = () => new Promise(done => {
        const channel = new MessageChannel();
        channel.port1.onmessage = () => done();
        channel.port2.postMessage(0);
    });
    const percentile = (times, share) =>
        times.sort((a, b) => a - b)[Math.floor(times.length * share)];";

/// The layers of the picture. A frame counts if something moves in the one that is watched.
const MESSAGES_FLY: &str = ".p-messages";
const SHAPES_MOVE: &str = ".p-shapes";

/// The button of the distance that is not shown.
const OTHER_DISTANCE: &str = "[data-touch^=distance]:not([data-touch$=ranges])[aria-pressed=false]";

type Measurement = fn(&Browser) -> Result<()>;

/// Each part starts in a new browser, so that its figures do not depend on the parts before it.
const PARTS: [(&str, Measurement); 23] = [
    ("tour-clicks", tour_on_slow_network),
    ("idle", idle),
    ("frame", frames_in_playground),
    ("movement", zooming_in_playground),
    ("click", clicks_in_playground),
    ("wasm", wasm),
    ("frame-lab", frames_in_incident),
    ("movement-lab", zooming_in_incident),
    ("scrub", looking_back_in_incident),
    ("messages", messages_in_tour),
    ("messages-lab", messages_in_incident),
    ("give-up", giving_up),
    ("story-edit", story_edit),
    ("story-file", story_file),
    ("large-page", large),
    ("figures", figures),
    ("release-field", release_field),
    ("topology", topology),
    ("topology-run", run_of_topology),
    ("deal", drills_on_topologies),
    ("map", maps_of_topologies),
    ("repair", repairs_of_lost_zones),
    ("share", sharing_of_topologies),
];

fn main() -> Result<()> {
    // Cargo also passes on its own flags, such as `--quiet`.
    let chosen: Vec<_> = std::env::args().skip(1).filter(|word| !word.starts_with('-')).collect();
    for argument in &chosen {
        ensure!(PARTS.iter().any(|(name, _)| name == argument), "no such part: {argument}");
    }
    for (name, measure_part) in PARTS {
        if chosen.is_empty() || chosen.iter().any(|argument| argument == name) {
            measure_part(&Browser::with_own_process()?).context(name)?;
        }
    }
    Ok(())
}

/// The time from each of the tour's three clicks until its answer is painted, at a first visit with
/// 1.6 Mbit/s and 150 ms of latency. Each click is due two seconds after the picture before it.
fn tour_on_slow_network(browser: &Browser) -> Result<()> {
    let clicks = "const frame = () => new Promise(requestAnimationFrame);
        const text = part => document.querySelector(part)?.textContent;
        window.answered = (async () => {
            const times = [];
            for (const label of labels) {
                do await frame(); while (!text('#suggestion')?.includes(label));
                await painted();
                const due = performance.now() + 2000, before = text('.screen h1');
                await new Promise(done => setTimeout(done, 2000));
                document.querySelector('#suggestion').click();
                do await frame(); while (text('.screen h1') === before);
                await painted();
                times.push(performance.now() - due);
            }
            return times;
        })();";
    let source =
        format!("{{ const labels = {}; {TIMING} {clicks} }}", json!(playground::SUGGESTIONS));
    browser.devtools("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": source }))?;

    let bytes_per_second = 1_600_000 / 8;
    let network = json!({
        "offline": false,
        "latency": 150,
        "downloadThroughput": bytes_per_second,
        "uploadThroughput": bytes_per_second,
    });
    browser.devtools("Network.enable", &json!({}))?;
    browser.devtools("Network.emulateNetworkConditions", &network)?;

    browser.without_waiting(|| browser.visit("../"))?;
    let [first, second, third] = measure(browser, "return window.answered")?;
    let slowest = first.max(second).max(third);
    println!("tour-clicks\t{slowest:.0} ms ({first:.0}, {second:.0}, {third:.0})");
    Ok(())
}

fn frames_in_playground(browser: &Browser) -> Result<()> {
    open_playground_with_both(browser)?;
    let without_panel = frames(browser, MESSAGES_FLY)?;
    println!("frame\t{without_panel}");

    browser.test_id("toggle-lab")?.click()?;
    browser.test_id("inspect-region")?.click()?;
    let with_panel = frames(browser, MESSAGES_FLY)?;
    println!("frame-panel\t{:.1} x: {with_panel}", with_panel.p95_ms / without_panel.p95_ms);
    Ok(())
}

/// The time from a release in the field "Your release" until its answers are painted.
fn release_field(browser: &Browser) -> Result<()> {
    let type_releases = "return (async () => {
        const field = document.getElementById('your-release'), times = [];
        field.scrollIntoView({ behavior: 'instant', block: 'center' });
        for (const release of ['7.5.6', '8.5.7', '5.4.3', '99.0.0', '']) {
            await new Promise(requestAnimationFrame);
            const begun = performance.now();
            field.value = release;
            field.dispatchEvent(new Event('input'));
            await painted();
            times.push(performance.now() - begun);
        }
        return [Math.max(...times)];
    })()";
    for (row, page) in [("release-field", "tikv-18440"), ("release-field-list", "index")] {
        browser.visit(&format!("../incidents/{page}.html"))?;
        wait_for_offline_copy(browser)?;
        let [slowest] = measure(browser, type_releases)?;
        println!("{row}\t{slowest:.0} ms");
    }
    Ok(())
}

/// Pastes a topology into "Check your cluster". Returns the milliseconds until its table is there.
fn paste_topology(browser: &Browser, stores: usize) -> Result<f64> {
    let paste = "const clipboardData = new DataTransfer(), begun = performance.now();
        clipboardData.setData('text', arguments[0]);
        dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
        return new Promise(done => new MutationObserver(() => done(performance.now() - begun))
            .observe(document.querySelector('.result'), { childList: true }));";
    browser.visit("../plan.html")?;
    wait_for_offline_copy(browser)?;
    let file = tests::topologies::three_zones(stores / 3);
    number(&browser.execute(paste, &[json!(file)])?)
}

/// The time from a pasted topology until its table is in the page.
fn topology(browser: &Browser) -> Result<()> {
    let wait_for_advice = "const begun = performance.now();
        const look = done => document.querySelector('[data-searching]')
            ? setTimeout(look, 10, done) : done(performance.now() - begun);
        return new Promise(look);";
    for stores in [300, 30] {
        let ms = paste_topology(browser, stores)?;
        println!("topology-page-{stores}\t{:.2} s", ms / 1_000.0);
        if stores == 300 {
            let ms = number(&browser.execute(wait_for_advice, &[])?)?;
            println!("topology-page-advice\t{:.2} s", ms / 1_000.0);
        }
    }
    Ok(())
}

fn play_topology(browser: &Browser, stores: usize) -> Result<()> {
    paste_topology(browser, stores)?;
    // Without a second tab, the page opens the playground in its own.
    let play = "window.open = () => null; document.querySelector(\"[data-try='']\").click()";
    browser.execute(play, &[])?;
    browser.test_id("elapsed")?;
    wait_for_offline_copy(browser)
}

/// The time from the loss of two of three zones until the filled button has its repair: first for
/// their stores, and then for their members of PD.
fn repairs_of_lost_zones(browser: &Browser) -> Result<()> {
    let until_repair = |line: &str, label: &str| -> Result<f64> {
        browser.type_all("console-input", line)?;
        let script = format!(
            "const label = () => document.querySelector('#suggestion')?.textContent ?? '';
            return (async () => {{
                const start = performance.now();
                document.querySelector('[data-testid=console-run]').click();
                do await new Promise(requestAnimationFrame); while (!label().includes('{label}'));
                await painted();
                return [performance.now() - start];
            }})();"
        );
        let [ms] = measure(browser, &script)?;
        Ok(ms)
    };
    for stores in [6, 30] {
        play_topology(browser, stores)?;
        browser.click_at("[data-testid=toggle-lab]")?;
        let in_two_zones: Vec<String> = (1..=stores / 3 * 2).map(|id| id.to_string()).collect();
        let lose_stores = format!("lose machine of {}", in_two_zones.join(","));
        let recovery = until_repair(&lose_stores, "unsafe recovery")?;
        let rebuild = until_repair("lose pd machine 1,2", "Rebuild PD")?;
        let slowest = recovery.max(rebuild);
        println!("repair-{stores}\t{slowest:.0} ms (recovery {recovery:.0}, PD {rebuild:.0})");
    }
    Ok(())
}

/// The time from the link of "Page me on this cluster" until the drill takes commands, and the
/// longest frame meanwhile. Each figure is the worst of five tickets.
fn drills_on_topologies(browser: &Browser) -> Result<()> {
    let wait_for_drill = "const find = id => document.querySelector(`[data-testid=${id}]`);
        window.untilDealt = (async () => {
            const frame = () => new Promise(requestAnimationFrame);
            while (!find('dealing') && !find('finish-drill')) await frame();
            let longest = 0;
            while (!find('finish-drill') || find('replaying')) {
                const start = performance.now();
                await frame();
                longest = Math.max(longest, performance.now() - start);
            }
            await painted();
            return [performance.now(), longest];
        })();";
    let source = format!("{{ {TIMING} {wait_for_drill} }}");
    browser.devtools("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": source }))?;

    for stores in [6, 30] {
        let file = tests::topologies::three_zones_with_tiflash(stores / 3);
        let check = TopologyCheck::from_file(Topology::parse(&file).ok().context("it is valid")?);
        let scenario = Scenario::parse("bench", &real_cluster::topology_scenario(&check, None))?;
        let cluster = DrillCluster::from_scenario(&scenario).context("it has host names")?;
        let link = Lesson::from_drill_cluster(&cluster).to_link().ok().context("it is short")?;

        let (mut slowest_ms, mut longest_frame_ms) = (0.0_f64, 0.0_f64);
        for ticket in 1..=5 {
            browser.visit(&format!("../course/?ticket={ticket}#{link}"))?;
            let [ms, frame_ms] = measure(browser, "return window.untilDealt")?;
            slowest_ms = slowest_ms.max(ms);
            longest_frame_ms = longest_frame_ms.max(frame_ms);
        }
        println!("deal-page-{stores}\t{:.2} s", slowest_ms / 1_000.0);
        println!("deal-frame-{stores}\t{longest_frame_ms:.0} ms");
    }
    Ok(())
}

/// The time from a click on Share until the dialog has its renamed link, and until it has the
/// renamed picture.
fn sharing_of_topologies(browser: &Browser) -> Result<()> {
    let share = "const until = async selector => {
            while (!document.querySelector(selector)) await new Promise(requestAnimationFrame);
            await painted();
            return performance.now() - start;
        };
        const start = performance.now();
        document.querySelector('[data-testid=open-share]').click();
        return (async () =>
            [await until('[data-testid=copy-link]'), await until('.share-preview svg')])();";
    for stores in [30, 300] {
        play_topology(browser, stores)?;
        let [link_ms, picture_ms] = measure(browser, share)?;
        println!("share-link-{stores}\t{link_ms:.0} ms");
        println!("share-picture-{stores}\t{:.2} s", picture_ms / 1_000.0);
    }
    Ok(())
}

fn maps_of_topologies(browser: &Browser) -> Result<()> {
    for stores in [30, 300] {
        play_topology(browser, stores)?;
        println!("map-{stores}\t{}", frames_of_map(browser)?);
    }
    Ok(())
}

/// Selects a Region of the first table, because only a drawn Region's messages fly on a map.
fn frames_of_map(browser: &Browser) -> Result<FrameTimes> {
    browser.without_waiting(|| browser.click_at("[data-target^='cell:2:']"))?;
    frames(browser, MESSAGES_FLY)
}

/// The time from the arrival of the module until a topology of 30 stores is live, and the time to
/// skip the 30 minutes until PD gives up a failed machine.
fn run_of_topology(browser: &Browser) -> Result<()> {
    let wait_until_live = "const find = id => document.querySelector(`[data-testid=${id}]`);
        window.untilLive = (async () => {
            do await new Promise(requestAnimationFrame);
            while (!find('live')?.innerHTML.includes('kv-a1') || find('replaying'));
            await painted();
            const isModule = ({ name }) => /regionscope_bg.*wasm$/.test(name);
            const module = performance.getEntriesByType('resource').find(isModule);
            return [performance.now() - module.responseEnd];
        })();";
    paste_topology(browser, 30)?;
    let source = format!("{{ {TIMING} {wait_until_live} }}");
    browser.devtools("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": source }))?;

    // Without a second tab, the page opens the playground in its own.
    browser.execute("window.open = () => null", &[])?;
    browser.find("[data-try='row:0']")?.click()?;
    browser.test_id("elapsed")?;
    let [ms] = measure(browser, "return window.untilLive")?;
    println!("topology-live\t{:.2} s", ms / 1_000.0);

    // The shorter waits come first: the elections, and the time until the store is Disconnected.
    let skip = "const find = id => document.querySelector(`[data-testid=${id}]`);
        const frame = () => new Promise(requestAnimationFrame);
        const isLongWait = () => /\\d+ min/.test(find('skip')?.textContent ?? '');
        return (async () => {
            document.querySelector('#suggestion').click();
            do {
                find('skip')?.click();
                await new Promise(done => setTimeout(done, 500));
            } while (!isLongWait());
            const start = performance.now(), from = find('elapsed').dataset.ms;
            find('skip').click();
            do await frame(); while (isLongWait());
            await painted();
            return [performance.now() - start, find('elapsed').dataset.ms - from];
        })();";
    wait_for_offline_copy(browser)?;
    let [ms, skipped_ms] = measure(browser, skip)?;
    println!("topology-skip\t{:.2} s for {:.1} min", ms / 1_000.0, skipped_ms / 60_000.0);
    Ok(())
}

fn zooming_in_playground(browser: &Browser) -> Result<()> {
    open_playground_with_both(browser)?;
    println!("movement\t{}", movements(browser)?);
    Ok(())
}

fn clicks_in_playground(browser: &Browser) -> Result<()> {
    open_playground_with_both(browser)?;
    browser.without_waiting(|| clicks(browser))
}

fn frames_in_incident(browser: &Browser) -> Result<()> {
    play_incident(browser)?;
    println!("frame-lab\t{}", frames(browser, MESSAGES_FLY)?);
    Ok(())
}

fn zooming_in_incident(browser: &Browser) -> Result<()> {
    play_incident(browser)?;
    println!("movement-lab\t{}", movements(browser)?);
    Ok(())
}

fn looking_back_in_incident(browser: &Browser) -> Result<()> {
    play_incident(browser)?;
    scrubbing(browser)?;
    branching(browser)?;
    memory(browser)
}

fn messages_in_tour(browser: &Browser) -> Result<()> {
    playground::open(browser)?;
    playground::skip_to_contrast(browser)?;
    wait_for_offline_copy(browser)?;
    println!("messages\t{:.0} ms", opening_of_messages(browser)?);
    Ok(())
}

fn messages_in_incident(browser: &Browser) -> Result<()> {
    tests::page::open_story_end(browser)?;
    wait_for_offline_copy(browser)?;
    println!("messages-lab\t{:.0} ms", opening_of_messages(browser)?);
    Ok(())
}

/// The time from a click on Messages until the first arrow is painted.
fn opening_of_messages(browser: &Browser) -> Result<f64> {
    let click = "return (async () => {
        const start = performance.now();
        document.querySelector('[data-testid=live] [data-touch$=messages]').click();
        do await new Promise(requestAnimationFrame);
        while (!document.querySelector('[data-target^=\"message:\"]'));
        await painted();
        return [performance.now() - start];
    })();";
    let [ms] = measure(browser, click)?;
    Ok(ms)
}

/// Edits a story of ten steps and five simulated minutes on the playground's cluster, in both
/// releases, and then the longest story that the form shows, on a larger cluster.
fn story_edit(browser: &Browser) -> Result<()> {
    println!("story-edit\t{:.0} ms", slowest_edit(browser, &small_story_head()?, 10)?);
    println!("story-edit-large\t{:.0} ms", slowest_edit(browser, LARGE_STORY_HEAD, 50)?);

    // No spare run waits before a step that lies further back, so the story plays from its start.
    let select = "document.querySelector('[data-testid=draft-step-45]').click()";
    println!("story-select-large\t{:.0} ms", slowest_picture(browser, &[select])?);
    Ok(())
}

const LARGE_STORY_HEAD: &str = "scenario bench-large\nreleases 8.5.2 8.5.8\n\
    store 1,2,3,4,5,6,7,8,9,10,11,12 tikv\ntable 100 shop.orders regions 100\n";

fn small_story_head() -> Result<String> {
    let playground = library::source_text(library::PLAYGROUND).context("no playground")?;
    let (head, _) = playground.split_once("\nstep\n").context("no warm-up")?;
    Ok(head.replace("scenario playground", "scenario bench"))
}

/// The time from a click on "Save as one HTML file" until its download begins, for both stories.
fn story_file(browser: &Browser) -> Result<()> {
    let save = "HTMLAnchorElement.prototype.click = () => {};
        return new Promise(done => {
            const start = performance.now();
            URL.createObjectURL = file => {
                done([performance.now() - start, file.size]);
                return '';
            };
            document.querySelector('[data-testid=save-story-html]').click();
        });";
    let small_head = small_story_head()?;
    let stories = [("story-file", &*small_head, 10), ("story-file-large", LARGE_STORY_HEAD, 50)];
    for (row, head, step_count) in stories {
        open_story_in_editor(browser, head, step_count)?;
        wait_for_offline_copy(browser)?;
        browser.test_id("share-story")?.click()?;
        browser.test_id("save-story-html")?;
        let [ms, bytes] = measure(browser, save)?;
        println!("{row}\t{:.2} s for {:.1} MB", ms / 1_000.0, bytes / 1e6);
    }
    Ok(())
}

/// Opens a story at its last step. Each step stops or starts a store of the cluster in `head`, and
/// takes 30 seconds.
fn open_story_in_editor(browser: &Browser, head: &str, step_count: usize) -> Result<()> {
    let mut story = head.to_owned();
    for index in 0..step_count {
        let store = [1, 2, 5][index / 2 % 3];
        let verb = ["stop", "start"][index % 2];
        story += &format!("\nstep\ntitle en Step {}\nlook all on {store}\n", index + 1);
        story += &format!("    load all 1/s\n    {verb} store {store}\n    wait 30s\n");
    }
    let link = scenario::file_to_link(&story).map_err(|error| anyhow::anyhow!(error.text().en))?;
    browser.visit(&format!("../course/?page=write#{link}"))?;
    select_step(browser, step_count)
}

fn select_step(browser: &Browser, number: usize) -> Result<()> {
    browser.test_id(&format!("draft-step-{number}"))?.click()?;
    wait_for_text(browser, "[data-testid=headline]", &format!("Step {number}"))
}

/// The longest time from an edit until its picture is painted. The first, the middle and the last
/// step are each edited twice in a row, once the page has come to rest after selecting them.
fn slowest_edit(browser: &Browser, head: &str, step_count: usize) -> Result<f64> {
    open_story_in_editor(browser, head, step_count)?;
    let mut slowest_ms: f64 = 0.0;
    for number in [1, step_count / 2, step_count] {
        select_step(browser, number)?;
        let edits = ["typeWait('31s')", "typeWait('32s')"];
        slowest_ms = slowest_ms.max(slowest_picture(browser, &edits)?);
    }
    Ok(slowest_ms)
}

/// Runs each of the scripts in `actions` as soon as the editor has painted the picture of the one
/// before. Returns the longest time that a picture took.
fn slowest_picture(browser: &Browser, actions: &[&str]) -> Result<f64> {
    let actions: Vec<String> = actions.iter().map(|action| format!("() => {action}")).collect();
    let script = "const typeWait = wait => {
            const field = document.querySelector('[data-testid=editor-wait]');
            field.value = wait;
            field.dispatchEvent(new Event('input', { bubbles: true }));
        };
        const shown = () => document.querySelector('[data-testid=fingerprint-0]').textContent;
        return (async () => {
            let slowest = 0;
            for (const act of actions) {
                const before = shown(), start = performance.now();
                act();
                do await new Promise(requestAnimationFrame); while (shown() === before);
                await painted();
                slowest = Math.max(slowest, performance.now() - start);
            }
            return [slowest];
        })();";
    let [slowest_ms] =
        measure(browser, &format!("const actions = [{}]; {script}", actions.join(", ")))?;
    Ok(slowest_ms)
}

/// Gives up after one command, which gets time to take effect before the verdict.
fn giving_up(browser: &Browser) -> Result<()> {
    browser.visit("../course/?ticket=7")?;
    enter(browser, "tiup cluster start regionscope")?;
    println!("give-up\t{:.0} ms", opening_of_debrief(browser, "finish-drill")?);

    browser.visit("../course/?lesson=game-day")?;
    browser.test_id("to-task")?.click()?;
    enter(browser, "ssh tikv-5 sudo mount -a")?;
    println!("give-up-large\t{:.0} ms", opening_of_debrief(browser, "open-debrief")?);
    Ok(())
}

/// The time from a click on the button with this test ID until the verdict is painted.
fn opening_of_debrief(browser: &Browser, button: &str) -> Result<f64> {
    browser.test_id(button)?;
    wait_for_offline_copy(browser)?;
    let click = format!(
        "return (async () => {{
            const start = performance.now();
            document.querySelector('[data-testid={button}]').click();
            do await new Promise(requestAnimationFrame);
            while (!document.querySelector('[data-testid=debrief]'));
            await painted();
            return [performance.now() - start];
        }})();"
    );
    let [ms] = measure(browser, &click)?;
    Ok(ms)
}

/// Opens the front page with both releases side by side.
fn open_playground_with_both(browser: &Browser) -> Result<()> {
    playground::open(browser)?;
    tests::page::show_both_releases(browser)?;
    wait_for_offline_copy(browser)
}

/// Starts to play all steps of tikv-18440 in the lab, in both releases and at a constant speed.
fn play_incident(browser: &Browser) -> Result<()> {
    tests::page::open_lab(browser)?;
    tests::page::show_both_releases(browser)?;
    wait_for_offline_copy(browser)?;
    browser.test_id("skip-quiet")?.click()?;
    browser.test_id("play-all")?.click()?;
    browser.test_id("inspect-story")?.click()
}

/// Two seconds after its start, a page stores itself for offline use, which keeps a core busy.
fn wait_for_offline_copy(browser: &Browser) -> Result<()> {
    wait_ms(browser, 4_000)
}

fn wait_ms(browser: &Browser, ms: u32) -> Result<()> {
    let script = "return new Promise(done => setTimeout(done, arguments[0]))";
    browser.execute(script, &[json!(ms)]).map(drop)
}

/// The share of ten seconds in which the main thread is busy, once the page has settled.
fn idle(browser: &Browser) -> Result<()> {
    playground::open(browser)?;
    let seconds = || -> Result<[f64; 2]> {
        let ask = json!({ "cmd": "Performance.getMetrics", "params": {} });
        let answer = browser.session().post("goog/cdp/execute", &ask)?;
        let metrics = answer["metrics"].as_array().context("there are no metrics")?;
        let named = |name| metrics.iter().find(|it| it["name"] == name).context("one is missing");
        Ok([number(&named("TaskDuration")?["value"])?, number(&named("Timestamp")?["value"])?])
    };
    browser.devtools("Performance.enable", &json!({}))?;
    wait_for_offline_copy(browser)?;
    let [busy_before, begin] = seconds()?;
    wait_ms(browser, 10_000)?;
    let [busy, end] = seconds()?;
    println!("idle\t{:.1}%", 100.0 * (busy - busy_before) / (end - begin));
    Ok(())
}

/// Zooms in and out for as long as [`frames`] watches. That is the largest movement: every shape
/// takes part.
fn movements(browser: &Browser) -> Result<FrameTimes> {
    let zoom = "const [button] = arguments;
        window.zooming = setInterval(() => document.querySelector(button).click(), 700);";
    browser.execute(zoom, &[json!(OTHER_DISTANCE)])?;
    let measured = frames(browser, SHAPES_MOVE);
    browser.execute("clearInterval(window.zooming)", &[])?;
    measured
}

/// Runs a script that uses [`TIMING`] and returns `N` numbers.
fn measure<const N: usize>(browser: &Browser, script: &str) -> Result<[f64; N]> {
    let answer = browser.execute(&format!("{TIMING} {script}"), &[])?;
    let numbers = serde_json::from_value::<Vec<f64>>(answer.clone()).ok();
    numbers.and_then(|all| all.try_into().ok()).with_context(|| format!("measured {answer}"))
}

/// The bench_workload in wasm, in milliseconds; the fingerprint is the native one.
fn wasm(browser: &Browser) -> Result<()> {
    tests::page::open_lab(browser)?;
    let script = "return import('./probes/probes.js').then(page => page.default().then(() => {
        const times = [];
        let fingerprint = '';
        for (let run = 0; run < 7; run++) {
            const start = performance.now();
            fingerprint = page.bench_workload_fingerprint();
            times.push(performance.now() - start);
        }
        return [fingerprint, times.sort((a, b) => a - b)[3]];
    }));";
    let answer = browser.execute(script, &[])?;
    let native = sim_checks::bench_workload::ten_minutes().fingerprint();
    ensure!(answer[0] == format!("{native:016x}"), "wasm went another way: {answer}");
    println!("wasm-ms\t{:.0}", number(&answer[1])?);
    Ok(())
}

/// Watches ten seconds of a running page. The work of a frame lasts from its first callback until
/// it is painted, and counts if this layer of the picture moves in it, by the page or the browser.
fn frames(browser: &Browser, layer: &str) -> Result<FrameTimes> {
    let script = "const work = [], begun = performance.now();
        const clock = () => document.querySelector('[data-testid=elapsed]').dataset.ms;
        const ask = window.requestAnimationFrame.bind(window), before = clock();
        let frames = 0, last, hasChanged, isOver;
        const changes = new MutationObserver(() => { hasChanged = true; });
        changes.observe(layer, { subtree: true, childList: true, attributes: true });
        const isAnimated = () => layer.getAnimations({ subtree: true }).some(it =>
            it.playState === 'running' && it.effect.getComputedTiming().progress !== null);
        window.requestAnimationFrame = callback => ask(now => {
            const start = performance.now();
            callback(now);
            if (now === last) return;
            [frames, last] = [frames + 1, now];
            painted().then(() => {
                const ms = performance.now() - start;
                if (hasChanged || isAnimated()) work.push(ms);
                hasChanged = false;
            });
        });
        // A frame that only the browser plays has no callback of the page, so this asks for all.
        const watch = () => { if (!isOver) requestAnimationFrame(watch); };
        watch();
        // A page that dozes works in timers. Each gets a frame, so that its paint is counted.
        // The page may clear a timer that waits for its frame, and then frees the callback.
        const later = window.setTimeout.bind(window), clear = window.clearTimeout.bind(window);
        const cleared = new Set();
        window.clearTimeout = id => { cleared.add(id); clear(id); };
        window.setTimeout = (callback, ms) => {
            const work = () => { if (!cleared.has(id)) callback(); };
            const id = later(ms > 0 ? () => requestAnimationFrame(work) : callback, ms);
            return id;
        };
        return new Promise(done => later(() => {
            [window.requestAnimationFrame, window.setTimeout, isOver] = [ask, later, true];
            changes.disconnect();
            const ms = performance.now() - begun;
            const [rate, speed] = [frames * 1000 / ms, (clock() - before) / ms];
            done([percentile(work, 0.95), Math.max(...work), rate, speed]);
        }, 10000));";
    let script = format!("const layer = document.querySelector('.screen {layer}'); {script}");
    let [p95_ms, slowest_ms, rate, speed] = measure(browser, &script).context("nothing moves")?;
    Ok(FrameTimes { p95_ms, slowest_ms, rate, speed })
}

struct FrameTimes {
    p95_ms: f64,
    slowest_ms: f64,
    /// Frames a second.
    rate: f64,
    /// Simulated time for each unit of real time.
    speed: f64,
}

impl std::fmt::Display for FrameTimes {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let FrameTimes { p95_ms, slowest_ms, rate, speed } = self;
        write!(f, "{p95_ms:.1} ms (slowest {slowest_ms:.0}), ")?;
        write!(f, "{rate:.0} fps, at {speed:.1} x real time")
    }
}

/// The time from the release of the mouse button until its effect is painted, in two running
/// clusters: for the distance, a menu and a switch, four times each.
fn clicks(browser: &Browser) -> Result<()> {
    let watch = "const [effect] = arguments, isShown = () => !!document.querySelector(effect);
        const before = isShown();
        window.clicked = new Promise(done => addEventListener('click', async ({ timeStamp }) => {
            do await new Promise(requestAnimationFrame); while (isShown() === before);
            await painted();
            done([performance.now() - timeStamp]);
        }, { capture: true, once: true }));";
    let effects = [
        (OTHER_DISTANCE.to_owned(), "[data-touch='distance:cluster'][aria-pressed=true]"),
        (part(0, "store:5"), "[role=menu]"),
        (part(0, "switch:1"), "[role=switch][aria-checked=false]"),
    ];
    let mut times = Vec::new();
    for (target, effect) in effects.iter().cycle().take(12) {
        browser.execute(&format!("{TIMING} {watch}"), &[json!(effect)])?;
        browser.click_at(target)?;
        times.extend(measure::<1>(browser, "return window.clicked")?);
        browser.press(ESCAPE)?;
        browser.wait_for_rest()?;
    }
    times.sort_by(f64::total_cmp);
    println!("click\t{:.0} ms (median {:.0})", times[times.len() - 1], times[times.len() / 2]);
    Ok(())
}

/// Moves the handle of the time line as the browser would: at the beginning of a frame, which then
/// shows it. What that frame takes until it is painted, over ten recorded minutes.
fn scrubbing(browser: &Browser) -> Result<()> {
    browser.type_all("speed", "32")?;
    browser
        .wait_until("ten recorded minutes", || Ok(elapsed(browser)?.parse::<u64>()? >= 600_000))?;
    pause_if_playing(browser)?;
    let script = "const slider = document.querySelector('[data-testid=scrubber]');
        const shown = () => document.querySelector('[data-testid=elapsed]').dataset.ms;
        const times = [], MOVES = 120;
        const one = move => new Promise(done => requestAnimationFrame(() => {
            // The handle jumps back and forth, to the same shares of the line in each run.
            const place = Math.round((move * 47 % MOVES) / MOVES * slider.max);
            const before = shown(), start = performance.now();
            slider.value = place;
            slider.dispatchEvent(new Event('input', { bubbles: true }));
            const channel = new MessageChannel();
            // Yew draws what is much in several goes. Two places may be of one moment.
            let goes = 0;
            channel.port1.onmessage = () => {
                if (shown() === before && goes++ < 20) return channel.port2.postMessage(0);
                if (shown() !== before) times.push(performance.now() - start);
                done();
            };
            channel.port2.postMessage(0);
        }));
        return (async () => {
            for (let move = 0; move < MOVES; move++) await one(move);
            return [percentile(times, 0.95), percentile(times, 0.5)];
        })();";
    let [p95, median] = measure(browser, script)?;
    println!("scrub\t{p95:.1} ms to the frame painted (median {median:.1})");
    Ok(())
}

/// From a command, given at the beginning of a frame while looking back over most of
/// the ten minutes, until that frame is painted, and until the branch is on the screen.
fn branching(browser: &Browser) -> Result<()> {
    let script = "const slider = document.querySelector('[data-testid=scrubber]');
        const frame = act => new Promise(done =>
            requestAnimationFrame(() => { act(); painted().then(done); }));
        return (async () => {
            slider.value = Math.round(+slider.max * 0.9);
            slider.dispatchEvent(new Event('input', { bubbles: true }));
            await frame(() => {});
            await frame(() => {});
            let start;
            await frame(() => {
                start = performance.now();
                document.querySelector('[data-testid=console-run]').click();
            });
            const begun = () => document.querySelector('[data-testid=replaying]') !== null;
            for (let goes = 0; !begun() && goes < 20; goes++) await painted();
            const seen = performance.now() - start;
            while (document.querySelector('[data-testid=replaying]')) await frame(() => {});
            return [seen, performance.now() - start];
        })();";
    browser.type_all("console-input", "stop store 5")?;
    let [seen, replayed] = measure(browser, script)?;
    println!("branch-seen\t{seen:.1} ms to the frame painted");
    println!("branch-replayed\t{replayed:.0} ms");
    // The command has started the clock. An earlier pause would count towards the measured time.
    pause_if_playing(browser)
}

/// The module's memory after ten recorded minutes of both clusters.
fn memory(browser: &Browser) -> Result<()> {
    let script = "return import(document.querySelector('[rel=modulepreload]').href)
        .then(page => page.default())
        .then(wasm => Object.values(wasm).find(part => part instanceof WebAssembly.Memory))
        .then(memory => memory.buffer.byteLength / 1048576);";
    println!("page-memory\t{:.0} MB", number(&browser.execute(script, &[json!(null)])?)?);
    Ok(())
}

/// One live cluster of 100 stores and 10,000 Regions, of which 100 are written each second.
fn large(browser: &Browser) -> Result<()> {
    tests::page::open_lab(browser)?;
    // Quiet stretches would otherwise run faster than real time.
    browser.test_id("skip-quiet")?.click()?;
    browser.test_id("open-share")?.click()?;
    browser.type_all("paste", &large_scenario())?;
    browser.test_id("open-pasted")?.click()?;
    tests::page::wait_for_text(browser, "[data-testid=headline]", "A large cluster")?;
    browser.type_all("speed", "1")?;
    enter(browser, "load bench.hot 1/s")?;
    browser.run("document.querySelector('[data-testid=play][aria-label=Play]')?.click()", &[])?;
    let times = frames_of_map(browser)?;
    println!("large-page\t{:.0} fps", times.rate);
    println!("map-regions\t{times}");

    // Store 8 leads a hundred Regions, and clients write to one of them.
    enter(browser, "stop store 8")?;
    browser.test_id("outage")?;
    println!("large-outage\t{}", frames(browser, MESSAGES_FLY)?);
    Ok(())
}

/// A page of documentation with twenty figures, which load as it is scrolled through: how many
/// frames a second it has meanwhile, and what a step of one of them takes until it is painted.
fn figures(browser: &Browser) -> Result<()> {
    browser.visit("../404.html")?;
    let ids: Vec<&str> = library::incident_ids().chain(library::incident_ids()).take(20).collect();
    let script = "const [ids] = arguments;
        const figure = id => `<p>Text.</p><p><a href='incidents/${id}.html'>
            <img src='pictures/${id}-1.svg' width='700' height='420' alt='${id}'></a></p>`;
        document.documentElement.style.scrollBehavior = 'auto';
        document.body.innerHTML = ids.map(figure).join('');
        document.head.append(Object.assign(document.createElement('script'), { src: 'embed.js' }));
        const painted = view => new Promise(done => view.requestAnimationFrame(() => {
            const channel = new MessageChannel();
            channel.port1.onmessage = () => done();
            channel.port2.postMessage(0);
        }));
        return (async () => {
            await new Promise(done => setTimeout(done, 1000));
            const start = performance.now();
            let frames = 0;
            while (frames * 40 < document.body.scrollHeight) {
                scrollTo(0, frames++ * 40);
                await painted(window);
            }
            const rate = frames * 1000 / (performance.now() - start);
            await new Promise(done => setTimeout(done, 1000));
            const steps = [];
            for (const { contentWindow: view } of document.querySelectorAll('iframe')) {
                view.frameElement.scrollIntoView();
                await painted(view);
                const start = performance.now();
                view.document.querySelector('.go').click();
                await painted(view);
                steps.push(performance.now() - start);
            }
            return [steps.length, rate, steps.sort((a, b) => a - b)[steps.length >> 1]];
        })();";
    let answer = browser.execute(script, &[json!(ids)])?;
    ensure!(answer[0] == 20, "{} pictures became figures", answer[0]);
    let (rate, step) = (number(&answer[1])?, number(&answer[2])?);
    println!("figures\t{rate:.0} fps, a step {step:.0} ms");
    Ok(())
}

/// A hundred stores in three zones and ten thousand regions of five, a hundred of them in a table
/// that is written to.
fn large_scenario() -> String {
    let mut text = String::from(
        "scenario bench-large\ntitle en A large cluster\ntitle zh 大集群\n\
        opening en Ten thousand regions.\nopening zh 一万个 region。\nseed 1\nend 1h\n\
        releases 8.5.8\nmax-replicas 5\n",
    );
    for id in 1..=100 {
        text += &format!("store {id} tikv zone dc{} address 10.0.0.{id}:20160\n", id % 3);
    }
    text += "table 1 bench.hot\ntable 2 bench.cold\n";
    for n in 0..10_000_u64 {
        let range = match n {
            0 => "before bench.hot".to_owned(),
            1 => "table bench.hot index".to_owned(),
            2 => "table bench.hot rows ..1".to_owned(),
            3..100 => format!("table bench.hot rows {}..{}", n - 2, n - 1),
            100 => "table bench.hot rows 98..".to_owned(),
            101 => "table bench.cold index".to_owned(),
            102 => "table bench.cold rows ..1".to_owned(),
            103..9_998 => format!("table bench.cold rows {}..{}", n - 102, n - 101),
            9_998 => "table bench.cold rows 9896..".to_owned(),
            _ => "after bench.cold".to_owned(),
        };
        let store = |k: u64| (n * 7 + k * 13) % 100 + 1;
        let voters = (0..5).map(|k| store(k).to_string()).collect::<Vec<_>>().join(" ");
        text += &format!("region {} {range} leader {} voters {voters}\n", 1_000 + 10 * n, store(0));
    }
    text
}

fn number(value: &Value) -> Result<f64> {
    value.as_f64().context("the page answers with a number")
}
