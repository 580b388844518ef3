//! A story in which each text of the author is far longer than its place was made for.

use anyhow::Result;
use scenario::Scenario;
use view::Lang;

const TEMPLATE: &str = "scenario wordy
title TITLE
opening OPENING
releases 8.5.2 8.5.8
store 1,2,3 tikv
table pay.ledger

step
title HEADLINE
text NOTE
look all on 3
say CAPTION
    wait 20s
    stop store 3
    wait 5s

step
title en The second store fails
look 8.5.2 all on 2
broken VERDICT
look 8.5.8 all on 2
broken en Neither reads nor writes are possible now
broken zh 现在既不能读取也不能写入任何一行数据
say ESSAY
    stop store 2
    wait 30s

cause 1
text CAUSE
";

/// The placeholders of the template, each with the number of sentences in its text.
const FIELDS: [(&str, usize); 8] = [
    ("TITLE", 3),
    ("OPENING", 6),
    ("HEADLINE", 3),
    ("NOTE", 6),
    ("CAPTION", 6),
    ("VERDICT", 3),
    ("ESSAY", 60),
    ("CAUSE", 6),
];

/// The text that stands for a placeholder, such as `CAPTION`. No two sentences are alike, and the
/// last word is wider than any line.
pub fn words(field: &str, lang: Lang) -> String {
    let (_, count) = FIELDS.iter().find(|(name, _)| *name == field).expect("it is a placeholder");
    let name = field.to_lowercase();
    let sentence = |number: usize| match lang {
        Lang::En => format!("Sentence {number} of this {name} warns that writes can be lost. "),
        Lang::Zh => format!("这是{name}的第{number}句话，它提醒读者已写入的数据可能丢失。"),
    };
    let sentences: String = (1..=*count).map(sentence).collect();
    sentences + &"0123456789".repeat(16) + &name
}

pub fn scenario() -> Result<Scenario> {
    let mut file = String::new();
    for line in TEMPLATE.lines() {
        match line.split_once(' ') {
            Some((keyword, field)) if FIELDS.iter().any(|(name, _)| *name == field) => {
                file += &format!("{keyword} en {}\n", words(field, Lang::En));
                file += &format!("{keyword} zh {}\n", words(field, Lang::Zh));
            }
            Some(_) | None => file += &format!("{line}\n"),
        }
    }
    Ok(Scenario::parse("wordy.scn", &file)?)
}
