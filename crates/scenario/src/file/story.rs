//! The lines that direct a scenario's figure. A `look` line selects the *scene* that is shown after
//! a step; `say` gives its caption, and `broken` or `whole` the outcome for its release.
//!
//! ```text
//! step
//! title en Zone one fails. Nothing can be written
//! look all on 5,6,8              # the tables, and the stores whose replicas are highlighted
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
//! cause 5                        # after the steps: a cause, and the step that shows it
//! text en …
//! ```
//!
//! Strings such as `"expect-look"` are the text keys of error messages.

use std::fmt;

use sim::{Cluster, RegionId, Release, StoreId};
use text::text;

use super::Step;
use super::reader::append_text;
use crate::bilingual::Text;
use commands::ParseError;
pub use commands::look::SceneSubject;
use commands::look::{ContrastMeasure, Layer, Layers, Omission, Omissions};
use commands::words::{List, Word, Words, id, table_name};

/// The word of a `look` line after which it lists what the picture leaves out.
const HIDE: &str = "hide";

/// The arrangement of a story's pages and slides, which the head's `layout` line chooses.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StoryLayout {
    /// A story with real commands is a runbook, unless it compares two releases.
    #[default]
    Automatic,
    /// A large picture with the step's commands below it, and no waits.
    Talk,
}

impl StoryLayout {
    /// Parses the rest of `layout talk`.
    pub(super) fn parse(words: &mut Words<'_>) -> Result<StoryLayout, ParseError> {
        words.expect_word("talk", "expect-story-layout")?;
        Ok(StoryLayout::Talk)
    }
}

/// A parsed `look` line: the scene that the figure shows after a step, for one release or both.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SceneSpec {
    /// The line number in the file, from 1.
    pub line: usize,
    /// The release that the scene is about; `None` while both releases behave alike.
    pub release: Option<Release>,
    /// Whether the picture leaves the other release out, so that a later step can reveal it.
    pub is_only: bool,
    pub subject: SceneSubject,
    /// The stores on which the subject is highlighted.
    pub stores: Vec<StoreId>,
    /// The Region that is shown enlarged.
    pub open_region: Option<RegionId>,
    /// Whether that Region's messages are shown in place of its replicas.
    pub shows_sequence: bool,
    /// Whether the key ranges of the scene's first table are shown.
    pub opens_ranges: bool,
    /// Layers to show in addition to the zoom level's defaults.
    pub added_layers: Layers,
    /// Default layers of the zoom level to hide.
    pub hidden_layers: Layers,
    /// The stores and parts after `hide`.
    pub omitted: Omissions,
    /// The headline figure that contrasts the releases; `None` lets the picture choose.
    pub measure: Option<ContrastMeasure>,
    /// Whether the cluster is healthy under this release, and a few words on its state.
    pub outcome: Option<(StatedHealth, Text)>,
    /// The caption.
    pub sentence: Text,
}

/// The cluster's health as the author states it, with the keyword `broken` or `whole`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StatedHealth {
    Broken,
    Whole,
}

/// One of the causes of the story's outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IncidentCause {
    /// The reason, in one sentence.
    pub text: Text,
    /// The index of the step after which the cause is visible.
    pub step: usize,
}

impl SceneSpec {
    /// Parses the rest of `look [[only] RELEASE] TABLES on STORES [open REGION [sequence]|ranges]
    /// [with LAYERS] [without LAYERS] [hide PARTS] [by MEASURE]`. Another [`SceneSubject`] may
    /// replace the tables.
    pub(super) fn parse(mut words: Words<'_>) -> Result<SceneSpec, ParseError> {
        let expected = "expect-look";
        // The release is optional, except after `only`.
        let is_only = words.skip("only");
        let release = words.peek().and_then(|word| Release::from_name(word.text));
        if release.is_some() {
            words.next();
        } else if is_only {
            return Err(words.expected(expected));
        }

        let subject = parse_subject(words.next_word(expected)?)?;
        words.expect_word("on", expected)?;
        let stores = words.stores()?;

        // The remaining parts are optional, but their order is fixed.
        let mut scene = SceneSpec { release, is_only, subject, stores, ..SceneSpec::default() };
        if words.skip("open") {
            scene.opens_ranges = words.skip("ranges");
            if !scene.opens_ranges {
                let error = words.expected("expect-opened");
                scene.open_region = Some(words.region().map_err(|_| error)?);
                scene.shows_sequence = words.skip("sequence");
            }
        }
        if words.skip("with") {
            scene.added_layers = parse_layers(&mut words)?;
        }
        if words.skip("without") {
            scene.hidden_layers = parse_layers(&mut words)?;
        }
        if words.skip(HIDE) {
            scene.omitted = parse_omissions(&mut words)?;
        }
        if words.skip("by") {
            let word = words.next_word("expect-measure")?;
            let measure =
                ContrastMeasure::ALL.into_iter().find(|measure| measure.name() == word.text);
            scene.measure = Some(measure.ok_or_else(|| word.expected("expect-measure"))?);
        }
        words.expect_end()?;
        Ok(scene)
    }

    /// A message for each store, table or Region that the line names, but that `cluster` does not
    /// have. A table or Region of the initial setup is accepted, even if it is gone by now.
    pub fn missing_subjects(&self, cluster: &Cluster) -> Vec<Text> {
        let mut missing = Vec::new();
        let named_stores = self.stores.iter().chain(&self.omitted.stores);
        for store in named_stores.filter(|store| cluster.store(**store).is_none()) {
            let ids: Vec<_> = cluster.stores().map(|store| store.id().to_string()).collect();
            let known = ids.join(", ");
            missing.push(Text::from_fn(|lang| text!(lang, "look-no-store", store, known)));
        }

        if let SceneSubject::Tables(names) = &self.subject {
            for name in names {
                let is_in_setup = cluster.setup().tables.iter().any(|table| table.name == *name);
                if !is_in_setup && cluster.tidb().table(name).is_none() {
                    missing.push(Text::from_fn(|lang| text!(lang, "look-no-table", name)));
                }
            }
        }

        if let Some(region) = self.open_region {
            let is_in_setup = cluster.setup().regions.iter().any(|setup| setup.region.id == region);
            let exists_now =
                cluster.newest_region(region).is_some() || cluster.pd().region(region).is_some();
            if !is_in_setup && !exists_now {
                missing.push(Text::from_fn(|lang| text!(lang, "look-no-region", region)));
            }
        }
        missing
    }
}

/// Parses what a scene is about: a keyword, or a comma-separated list of tables.
fn parse_subject(word: Word<'_>) -> Result<SceneSubject, ParseError> {
    Ok(match word.text {
        // An empty list stands for all tables.
        "all" => SceneSubject::Tables(Vec::new()),
        "states" => SceneSubject::States,
        "routes" => SceneSubject::Routes,
        "lookups" => SceneSubject::Lookups,
        names => {
            let names = names.split(',').map(|text| table_name(Word { text, ..word }));
            SceneSubject::Tables(names.collect::<Result<_, _>>()?)
        }
    })
}

/// Parses a comma-separated list of layer names.
fn parse_layers(words: &mut Words<'_>) -> Result<Layers, ParseError> {
    let word = words.next_word("expect-layers")?;
    let mut layers = Layers::default();
    for name in word.text.split(',') {
        let layer = Layer::ALL.into_iter().find(|layer| layer.name() == name);
        let layer = layer.ok_or_else(|| word.expected("expect-layers"))?;
        let is_included = true;
        layers = layers.with(layer, is_included);
    }
    Ok(layers)
}

/// Parses a comma-separated list of store IDs and names of parts.
fn parse_omissions(words: &mut Words<'_>) -> Result<Omissions, ParseError> {
    let expected = "expect-omissions";
    let word = words.next_word(expected)?;
    let mut omitted = Omissions::default();
    for name in word.text.split(',') {
        match Omission::ALL.into_iter().find(|part| part.name() == name) {
            Some(part) => omitted.parts.push(part),
            None => omitted.stores.push(StoreId(id(word, name, expected)?)),
        }
    }
    Ok(omitted)
}

/// Whether the text of a file has a `look` line that leaves something out.
pub(crate) fn has_omissions(text: &str) -> bool {
    text.lines().any(|line| {
        let mut words = line.split_whitespace();
        words.next() == Some("look") && words.any(|word| word == HIDE)
    })
}

/// Parses a `say`, `broken` or `whole` line into the scene of the preceding `look` line.
pub(super) fn parse_scene_text(
    step: &mut Step,
    keyword: Word<'_>,
    line: &str,
    words: Words<'_>,
) -> Result<(), ParseError> {
    let Some(scene) = step.scenes.last_mut() else {
        return Err(keyword.expected("expect-look-first"));
    };
    let health = match keyword.text {
        "broken" => StatedHealth::Broken,
        "whole" => StatedHealth::Whole,
        // `say` gives the caption.
        _ => return append_text(&mut scene.sentence, line, words),
    };
    let (_, text) = scene.outcome.get_or_insert((health, Text::default()));
    append_text(text, line, words)
}

/// Prints the `look` line.
impl fmt::Display for SceneSpec {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.is_only { "look only " } else { "look " })?;
        if let Some(release) = self.release {
            write!(f, "{} ", release.name())?;
        }
        match &self.subject {
            SceneSubject::Tables(names) if names.is_empty() => f.write_str("all")?,
            SceneSubject::Tables(names) => write!(f, "{}", List(names))?,
            SceneSubject::States => f.write_str("states")?,
            SceneSubject::Routes => f.write_str("routes")?,
            SceneSubject::Lookups => f.write_str("lookups")?,
        }
        write!(f, " on {}", List(&self.stores))?;

        if let Some(region) = self.open_region {
            write!(f, " open {region}")?;
            if self.shows_sequence {
                f.write_str(" sequence")?;
            }
        } else if self.opens_ranges {
            f.write_str(" open ranges")?;
        }
        for (word, layers) in [("with", self.added_layers), ("without", self.hidden_layers)] {
            let names: Vec<&str> = layers.iter().map(Layer::name).collect();
            if !names.is_empty() {
                write!(f, " {word} {}", List(&names))?;
            }
        }
        if !self.omitted.is_empty() {
            let stores = self.omitted.stores.iter().map(StoreId::to_string);
            let parts = self.omitted.parts.iter().map(|part| part.name().to_owned());
            write!(f, " {HIDE} {}", List(&stores.chain(parts).collect::<Vec<_>>()))?;
        }
        if let Some(measure) = self.measure {
            write!(f, " by {}", measure.name())?;
        }
        Ok(())
    }
}
