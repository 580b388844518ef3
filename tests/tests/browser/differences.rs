//! The style sheet makes the equal parts of a comparison recede, and keeps their texts readable.

use anyhow::{Result, ensure};
use serde_json::json;
use tests::browser::Browser;

/// The texts of the shown picture whose contrast is below 4.5 to 1, by the formula of WCAG. axe
/// does not measure texts in SVG.
const FAINT_TEXTS: &str = "
    const parse = color => color.match(/[0-9.]+/g).slice(0, 3).map(Number);
    const luminance = rgb => rgb
        .map(value => value / 255)
        .map(value => value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4)
        .reduce((sum, value, index) => sum + value * [0.2126, 0.7152, 0.0722][index], 0);
    const picture = document.querySelector('.now .for-wide .picture');
    const isDrawn = element => getComputedStyle(element).display !== 'none';
    const faults = [];
    for (const text of [...picture.querySelectorAll('text, tspan')].filter(isDrawn)) {
        // Paints all shapes that lie behind the middle of the text, in their order.
        const box = text.getBBox();
        const middle = new DOMPoint(box.x + box.width / 2, box.y + box.height / 2);
        let ground = parse(getComputedStyle(document.body).backgroundColor);
        for (const path of [...picture.querySelectorAll('.p-shapes path')].filter(isDrawn)) {
            const style = getComputedStyle(path);
            if (style.fill === 'none' || !path.isPointInFill(middle)) continue;
            const alpha = style.fillOpacity * style.opacity;
            ground = parse(style.fill)
                .map((value, index) => alpha * value + (1 - alpha) * ground[index]);
        }
        const pair = [parse(getComputedStyle(text).fill), ground].map(rgb => luminance(rgb) + 0.05);
        const ratio = Math.max(...pair) / Math.min(...pair);
        if (ratio < 4.5) faults.push(`${text.textContent}: ${ratio.toFixed(2)}`);
    }
    return faults;";

/// Whether the first label that a comparison omits is drawn, and the opacity of a pale replica.
const RECEDING: &str = "
    const style = part => getComputedStyle(document.querySelector(`.now .for-wide ${part}`));
    return [style('.p-omitted').display !== 'none', style('.p-pale.f-kv').fillOpacity];";

#[test]
fn texts_that_recede_keep_their_contrast_in_both_themes() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(1440, 900)?;
    // The three distances, in panels of all four colors.
    for (id, step) in [("tikv-18197", 4), ("tikv-18440", 9), ("pd-5044", 4)] {
        browser.visit(&format!("../incidents/{id}.html?step={step}"))?;
        browser.find(".now .for-wide .p-quiet")?;
        for theme in ["light", "dark"] {
            browser.emulate_media("prefers-color-scheme", theme)?;
            let faint = browser.execute(FAINT_TEXTS, &[])?;
            ensure!(faint == json!([]), "{id}, {theme}: {faint}");
        }
    }
    Ok(())
}

#[test]
fn nothing_recedes_with_more_contrast() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(1440, 900)?;
    browser.visit("../incidents/tikv-18458.html?step=4")?;
    let usual = browser.execute(RECEDING, &[])?;
    ensure!(usual == json!([false, "0.3"]), "{usual}");

    browser.emulate_media("prefers-contrast", "more")?;

    let with_more = browser.execute(RECEDING, &[])?;
    ensure!(with_more == json!([true, "1"]), "{with_more}");
    Ok(())
}
