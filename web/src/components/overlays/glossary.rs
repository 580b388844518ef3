//! The glossary.

use view::Lang;
use view::words::glossary;
use yew::{Html, Properties, component, html, use_state_eq};

/// The popover's element ID, which buttons name in `popovertarget`.
pub(crate) const POPOVER_ID: &str = "glossary";

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) is_lab: bool,
}

/// The glossary's popover. Its many entries enter the document when it is first opened.
#[component]
pub(crate) fn Glossary(props: &Props) -> Html {
    let Props { lang, is_lab } = *props;
    let was_opened = use_state_eq(|| false);
    let setter = was_opened.setter();
    html! {
        <section id={POPOVER_ID} class="sheet glossary" popover="auto" role="dialog"
            aria-label={lang.text("glossary")} data-testid="glossary"
            ontoggle={move |_| setter.set(true)}>
            <div class="sheet-head">
                <h2>{ lang.text("glossary") }</h2>
                <button type="button" popovertarget={POPOVER_ID} popovertargetaction="hide">
                    { lang.text("close") }
                </button>
            </div>
            if *was_opened { { glossary_entries(lang, is_lab) } }
        </section>
    }
}

/// The glossary's terms with their meanings, in alphabetical order.
pub(crate) fn glossary_entries(lang: Lang, is_lab: bool) -> Html {
    html! {
        <dl tabindex="0">
            { for glossary::alphabetical(is_lab).into_iter().map(|entry| html! {
                <div key={entry.id}>
                    <dt>{ entry.term }</dt>
                    <dd>{ entry.meaning(lang) }</dd>
                </div>
            }) }
        </dl>
    }
}
