//! The picture keeps its place, however long the headline and the sentence above it are.

use anyhow::{Result, ensure};
use serde_json::json;
use tests::browser::Browser;

/// Among the narrator's longest words: those after TiKV 1 has stopped at the end of tikv#18872.
const SENTENCE: &str = "8.5.2: The problem is smaller, because writes paused for a while, so \
                        nothing canceled the snapshot for TiKV 3. One replica on TiKV 3 is still \
                        behind. 8.5.8: The problem does not occur. In each release, writes to \
                        other Regions fail.";
const HEADLINE: &str =
    "TiKV 3 stopped. As before, only the proposed fix can write to every Region.";

/// Writes a headline and a sentence. Returns the top of the picture, the bottom of the sentence,
/// and its font size.
const WRITE_AND_MEASURE: &str = "const [headline, sentence] =
        document.querySelectorAll('.screen-headline > h1, .screen-sentence > p');
    [headline.textContent, sentence.textContent] = arguments;
    return new Promise(requestAnimationFrame).then(() => [
        document.querySelector('.picture-box').getBoundingClientRect().top,
        sentence.getBoundingClientRect().bottom,
        parseFloat(getComputedStyle(sentence).fontSize),
    ]);";

#[test]
fn long_words_get_smaller_and_leave_the_picture_in_its_place() -> Result<()> {
    let browser = Browser::blank()?;
    for (width, height) in [(1440, 900), (1280, 720), (1200, 700), (1024, 768), (390, 844)] {
        browser.resize(width, height)?;
        // The clock is paused here, so the app does not write words of its own.
        browser.visit("?incident=tikv-18872")?;
        browser.find("[data-testid=live] svg.picture")?;
        let measure = |headline: &str, sentence: &str| -> Result<[f64; 3]> {
            let sizes = browser.execute(WRITE_AND_MEASURE, &[json!(headline), json!(sentence)])?;
            Ok(serde_json::from_value(sizes)?)
        };

        let short @ [top, ..] = measure("Short.", "Short.")?;
        let [new_top, bottom, font] = measure(HEADLINE, SENTENCE)?;

        ensure!(new_top == top, "at {width} px, the picture moved from {top} to {new_top}");
        ensure!(bottom <= top && font >= 13.0, "at {width} px: {bottom} > {top}, or {font} px");
        ensure!(measure("Short.", "Short.")? == short, "at {width} px, the type stays small");
    }
    Ok(())
}

/// A picture that is pushed down also shrinks, and laying out its labels again is slow.
#[test]
fn the_picture_stays_in_its_place_while_font_sizes_are_tried() -> Result<()> {
    // Notes the top of the picture whenever the page measures the sentence.
    let watch = "const sentence = document.querySelector('.screen-sentence > p');
        const picture = document.querySelector('.picture-box');
        window.topsWhileFitting = [];
        sentence.getBoundingClientRect = () => {
            topsWhileFitting.push(picture.getBoundingClientRect().top);
            return Element.prototype.getBoundingClientRect.call(sentence);
        };
        return picture.getBoundingClientRect().top;";
    let browser = Browser::blank()?;
    browser.visit("?incident=tikv-18872")?;
    browser.find("[data-testid=live] svg.picture")?;
    let top_before: f64 = serde_json::from_value(browser.execute(watch, &[])?)?;

    let too_long = [json!(HEADLINE), json!(SENTENCE.repeat(3))];
    let [top_after, bottom, _]: [f64; 3] =
        serde_json::from_value(browser.execute(WRITE_AND_MEASURE, &too_long)?)?;

    // The last entry is dropped, because `WRITE_AND_MEASURE` caused it, and not the page.
    let tops = browser.execute("return topsWhileFitting.slice(0, -1)", &[])?;
    let tops: Vec<f64> = serde_json::from_value(tops)?;
    ensure!(tops.len() > 1, "the page tried no smaller font size");
    ensure!(tops.iter().all(|top| *top == top_before), "it moved from {top_before} to {tops:?}");
    ensure!(top_before < bottom && bottom <= top_after, "the sentence did not push it down");
    Ok(())
}

/// A sentence that does not fit gets smaller type, so ordinary sentences must fit.
#[test]
fn beside_the_panel_the_views_leave_the_sentence_most_of_its_row() -> Result<()> {
    let browser = Browser::open()?;
    let share = "const width = part => document.querySelector(part).offsetWidth;
        return width('.screen-sentence') / width('.screen-stage');";
    for (width, height) in [(1280, 720), (1440, 900), (1920, 1080)] {
        browser.resize(width, height)?;
        let share: f64 = serde_json::from_value(browser.execute(share, &[])?)?;
        ensure!(share >= 0.56, "at {width} px, the sentence has {share:.2} of its row");
    }
    Ok(())
}
