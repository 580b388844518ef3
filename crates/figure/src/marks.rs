//! The marks of a page, and what they mean.

use text::Lang;
use view::glyphs::{self, Glyph};
use view::replicas::Mark;
use yew::{Html, html};

/// All shapes, once a page; each mark refers to its own.
pub fn shapes() -> Html {
    html! {
        <svg width="0" height="0" aria-hidden="true"><defs>
            { for glyphs::MARKS.iter().map(|Glyph { name, path }| html! {
                <path id={format!("mark-{name}")} d={format!("M12 12{path}")} fill-rule="evenodd" />
            }) }
        </defs></svg>
    }
}

/// A mark with its meaning, for a legend.
pub fn explained(mark: Mark, lang: Lang) -> Html {
    let Some(glyph) = mark.glyph() else { return html! {} };
    html! {
        <span>
            <svg class="mark" viewBox="0 0 24 24" aria-hidden="true">
                <use href={format!("#mark-{}", glyph.name)} />
            </svg>
            { name(mark, lang) }
        </span>
    }
}

/// What a mark means, in words.
pub fn name(mark: Mark, lang: Lang) -> &'static str {
    match mark {
        Mark::Nothing => "",
        Mark::Replica => lang.text("mark-replica"),
        Mark::Behind => lang.text("mark-behind"),
        Mark::Leaderless => lang.text("mark-leaderless"),
        Mark::TiFlash(4..) => lang.text("mark-tiflash"),
        Mark::TiFlash(_) => lang.text("mark-tiflash-partly"),
        Mark::Awaited => lang.text("mark-awaited"),
        Mark::Dead => lang.text("mark-dead"),
    }
}
