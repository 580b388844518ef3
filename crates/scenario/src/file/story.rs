//! What a scenario's figure says of each step: where to look, and one sentence about it.
//!
//! ```text
//! step
//! title en Zone one fails. Nothing can be written
//! look all on 5,6,8              # tables, and the stores on which their replicas are meant
//! say en Each table has three of its six replicas left. To write, it needs four.
//!
//! step
//! title en Two TiFlash replicas are missing
//! look 8.5.2 tpcc.stock on 503 open 60 with caches by tiflash  # a `look` for each release
//! broken en Two replicas missing
//! say en …
//! look 8.5.8 tpcc.stock on 503
//! whole en All replicas are back
//!
//! cause 5                        # after the steps: why it came to this, and the step to look at
//! text en …
//! ```

use std::fmt;

use sim::{RegionId, Release, StoreId};

use super::reader::append;
use super::{Step, Text};
use commands::ParseError;
pub use commands::look::Subject;
use commands::look::{Layer, Layers, Measure};
use commands::words::{List, Word, Words, table_name};

/// What the figure points at when a step is done, in both releases or in one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Look {
    /// Its line in the file, from 1.
    pub line: usize,
    /// The release that it is about; `None` while both are the same.
    pub release: Option<Release>,
    /// Whether the picture leaves the other release out, so that a later step can reveal it.
    pub is_only: bool,
    pub subject: Subject,
    /// The stores on which that is meant.
    pub stores: Vec<StoreId>,
    /// The Region that is seen from close by.
    pub open: Option<RegionId>,
    /// The layers that are added to those of the distance.
    pub with: Layers,
    /// The layers of the distance that are left out.
    pub without: Layers,
    /// The large value of a contrast, if the picture is not to choose one.
    pub measure: Option<Measure>,
    /// How the release stands, in a few words, and whether that is well.
    pub outcome: Option<(Health, Text)>,
    /// What there is to see, in one sentence.
    pub sentence: Text,
}

/// How a release stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Health {
    Broken,
    Whole,
}

/// One of the reasons why it came to this.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    /// The reason, in one sentence.
    pub text: Text,
    /// The step after which it can be seen, from 0.
    pub step: usize,
}

impl Look {
    /// `look [[only] RELEASE] TABLES on STORES [open REGION] [with LAYERS] [without LAYERS]
    /// [by MEASURE]`, or another [`Subject`] in place of tables.
    pub(super) fn read(mut words: Words<'_>) -> Result<Look, ParseError> {
        let what = "expect-look";
        let is_only = words.skip("only");
        let release = words.peek().and_then(|word| Release::from_name(word.text));
        if release.is_some() {
            words.next();
        } else if is_only {
            return Err(words.expected(what));
        }
        let word = words.word(what)?;
        let subject = match word.text {
            "all" => Subject::Tables(Vec::new()),
            "states" => Subject::States,
            "routes" => Subject::Routes,
            "lookups" => Subject::Lookups,
            names => {
                let names = names.split(',').map(|text| table_name(Word { text, ..word }));
                Subject::Tables(names.collect::<Result<_, _>>()?)
            }
        };
        words.demand("on", what)?;
        let stores = words.stores()?;
        let open = words.skip("open").then(|| words.region()).transpose()?;
        let mut look = Look { release, is_only, subject, stores, open, ..Look::default() };
        if words.skip("with") {
            look.with = read_layers(&mut words)?;
        }
        if words.skip("without") {
            look.without = read_layers(&mut words)?;
        }
        if words.skip("by") {
            let word = words.word("expect-measure")?;
            let measure = Measure::ALL.into_iter().find(|measure| measure.name() == word.text);
            look.measure = Some(measure.ok_or_else(|| word.expected("expect-measure"))?);
        }
        words.finish()?;
        Ok(look)
    }
}

fn read_layers(words: &mut Words<'_>) -> Result<Layers, ParseError> {
    let word = words.word("expect-layers")?;
    word.text.split(',').try_fold(Layers::default(), |layers, name| {
        let layer = Layer::ALL.into_iter().find(|layer| layer.name() == name);
        Ok(layers.with(layer.ok_or_else(|| word.expected("expect-layers"))?, true))
    })
}

/// `say en …`, `broken en …` and `whole en …`, which belong to the `look` before them.
pub(super) fn text_of_look(
    step: &mut Step,
    first: Word<'_>,
    line: &str,
    words: Words<'_>,
) -> Result<(), ParseError> {
    let Some(look) = step.looks.last_mut() else {
        return Err(first.expected("expect-look-first"));
    };
    let outcome = match first.text {
        "broken" => Health::Broken,
        "whole" => Health::Whole,
        _ => return append(&mut look.sentence, line, words),
    };
    let (_, text) = look.outcome.get_or_insert((outcome, Text::default()));
    append(text, line, words)
}

/// The line of the file.
impl fmt::Display for Look {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.is_only { "look only " } else { "look " })?;
        if let Some(release) = self.release {
            write!(f, "{} ", release.name())?;
        }
        match &self.subject {
            Subject::Tables(names) if names.is_empty() => f.write_str("all")?,
            Subject::Tables(names) => write!(f, "{}", List(names))?,
            Subject::States => f.write_str("states")?,
            Subject::Routes => f.write_str("routes")?,
            Subject::Lookups => f.write_str("lookups")?,
        }
        write!(f, " on {}", List(&self.stores))?;
        if let Some(region) = self.open {
            write!(f, " open {region}")?;
        }
        for (word, layers) in [("with", self.with), ("without", self.without)] {
            let names: Vec<&str> = layers.iter().map(Layer::name).collect();
            if !names.is_empty() {
                write!(f, " {word} {}", List(&names))?;
            }
        }
        self.measure.map_or(Ok(()), |measure| write!(f, " by {}", measure.name()))
    }
}
