//! The glossary.

use view::Lang;
use view::words::glossary;
use yew::{Component, Context, Html, Properties, html};

/// The popover's element ID, which buttons name in `popovertarget`.
pub(crate) const POPOVER_ID: &str = "glossary";

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) is_lab: bool,
}

pub(crate) struct Glossary;

impl Component for Glossary {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> Glossary {
        Glossary
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let lang = ctx.props().lang;
        html! {
            <section id={POPOVER_ID} class="sheet glossary" popover="auto" role="dialog"
                aria-label={lang.text("glossary")} data-testid="glossary">
                <div class="sheet-head">
                    <h2>{ lang.text("glossary") }</h2>
                    <button type="button" popovertarget={POPOVER_ID} popovertargetaction="hide">
                        { lang.text("close") }
                    </button>
                </div>
                { glossary_entries(lang, ctx.props().is_lab) }
            </section>
        }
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
