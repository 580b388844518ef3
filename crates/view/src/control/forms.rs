//! The forms for building a cluster: their fields, their initial values, and the command that each
//! one produces. A form only produces commands that could also be typed in a console.

use commands::words::{Words, table_name};
use commands::{ParseError, Request};
use sim::command::SplitPolicy;
use sim::store::{Engine, StoreMeta};
use sim::{Command, PdCommand, SplitPoints, TableCommand};

use crate::Lang;
use crate::control::actions::cluster_facts;
use crate::state::cluster_view::ClusterView;

#[derive(Debug)]
pub struct Form {
    /// The form's ID in the page.
    pub id: &'static str,
    /// The text key of the form's title.
    title: &'static str,
    pub fields: &'static [FormField],
    /// Builds the command from the entered values, which it reads by their index in `fields`.
    build_command: fn(&FormInput<'_>) -> Result<Command, ParseError>,
}

#[derive(Debug)]
pub struct FormField {
    /// The field's ID in the page.
    pub id: &'static str,
    /// The text key of the field's label.
    label: &'static str,
    pub kind: FormFieldKind,
}

/// The kind of value that a field takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FormFieldKind {
    /// The ID of a store that does not exist yet.
    NewStore,
    OneOf(&'static [&'static str]),
    /// A zone. It may be left empty.
    Zone,
    /// The address of a new store. If it is left empty, a free one is chosen.
    Address,
    Region,
    Table,
    /// The name of a table that does not exist yet.
    NewTable,
    /// A number, with its initial value.
    Number(&'static str),
}

/// The engines that a form offers.
const TIKV: &str = "tikv";
const TIFLASH: &str = "tiflash";

/// All forms, in the order in which they are shown.
pub const FORMS: &[Form] = &[
    Form {
        id: "store",
        title: "build-store",
        fields: &[
            field("id", "field-id", FormFieldKind::NewStore),
            field("engine", "field-engine", FormFieldKind::OneOf(&[TIKV, TIFLASH])),
            field("zone", "field-zone", FormFieldKind::Zone),
            field("address", "field-address", FormFieldKind::Address),
        ],
        build_command: |input| {
            let id = input.parse_field(0, Words::store)?;
            let engine = if input.text(1) == TIFLASH { Engine::TiFlash } else { Engine::TiKv };
            let zone = input.optional_word(2, "expect-zone")?;
            let labels = zone.map(|zone| ("zone".to_owned(), zone)).into_iter().collect();
            let address = input.optional_word(3, "expect-address")?;
            let address =
                address.unwrap_or_else(|| cluster_facts(input.view).unused_address(engine));
            Ok(Command::AddStores(vec![StoreMeta { id, engine, address, labels }]))
        },
    },
    Form {
        id: "table",
        title: "build-table",
        fields: &[field("name", "field-name", FormFieldKind::NewTable)],
        build_command: |input| {
            Ok(TableCommand::Create { table: input.table(0)?, if_not_exists: false }.into())
        },
    },
    Form {
        id: "split",
        title: "build-split",
        fields: &[
            field("region", "field-region", FormFieldKind::Region),
            field("policy", "field-policy", FormFieldKind::OneOf(&["scan", "approximate"])),
        ],
        build_command: |input| {
            let region = input.parse_field(0, Words::region)?;
            let policy = match input.text(1) {
                "approximate" => SplitPolicy::Approximate,
                _ => SplitPolicy::Scan,
            };
            Ok(PdCommand::SplitRegion { region, policy, keys: Vec::new() }.into())
        },
    },
    Form {
        id: "replicas",
        title: "build-replicas",
        fields: &[
            field("table", "field-table", FormFieldKind::Table),
            field("count", "field-replica-count", FormFieldKind::Number("1")),
        ],
        build_command: |input| {
            Ok(Command::SetTiflashReplica { table: input.table(0)?, count: input.number(1)? })
        },
    },
    Form {
        id: "spread",
        title: "build-spread",
        fields: &[
            field("table", "field-table", FormFieldKind::Table),
            field("rows", "field-rows", FormFieldKind::Number("10000")),
            field("regions", "field-region-count", FormFieldKind::Number("4")),
        ],
        build_command: |input| {
            let upper = input.number(1)?.cast_signed();
            let regions = input.number(2)?;
            let at = SplitPoints::Between { lower: 0, upper, regions };
            Ok(TableCommand::Split { table: input.table(0)?, at }.into())
        },
    },
    Form {
        id: "drop",
        title: "build-drop",
        fields: &[field("table", "field-table", FormFieldKind::Table)],
        build_command: |input| {
            Ok(TableCommand::Drop { table: input.table(0)?, if_exists: false }.into())
        },
    },
];

/// The values that the user has entered in a form. Methods take the index of a field.
struct FormInput<'a> {
    values: &'a [String],
    view: &'a ClusterView,
}

impl<'a> FormInput<'a> {
    fn text(&self, field: usize) -> &'a str {
        self.values.get(field).map_or("", |value| value.trim())
    }

    /// Parses a field's whole value with `parse`, as a console parses a part of its line.
    fn parse_field<T>(
        &self,
        field: usize,
        parse: impl FnOnce(&mut Words<'a>) -> Result<T, ParseError>,
    ) -> Result<T, ParseError> {
        // The parser wants a line number for its errors, and a field has only one line.
        const LINE: usize = 1;
        Words::check_line(LINE, self.text(field))?;
        let mut words = Words::new(LINE, self.text(field));
        let value = parse(&mut words)?;
        words.expect_end()?;
        Ok(value)
    }

    fn number(&self, field: usize) -> Result<u64, ParseError> {
        self.parse_field(field, |words| words.quantity("expect-number"))
    }

    fn table(&self, field: usize) -> Result<String, ParseError> {
        self.parse_field(field, |words| table_name(words.next_word("expect-table")?))
    }

    /// The single word in a field, or `None` if the field is empty. `expected_key` is the text key
    /// that an error uses to say what was expected.
    fn optional_word(
        &self,
        field: usize,
        expected_key: &'static str,
    ) -> Result<Option<String>, ParseError> {
        match self.text(field) {
            "" => Ok(None),
            _ => self.parse_field(field, |words| {
                Ok(Some(words.next_word(expected_key)?.text.to_owned()))
            }),
        }
    }
}

const fn field(id: &'static str, label: &'static str, kind: FormFieldKind) -> FormField {
    FormField { id, label, kind }
}

impl Form {
    pub fn title(&self, lang: Lang) -> &'static str {
        lang.text(self.title)
    }

    /// The initial value of each field, chosen to fit the cluster.
    pub fn initial_values(&self, view: &ClusterView) -> Vec<String> {
        self.fields.iter().map(|field| field.initial_value(view)).collect()
    }

    /// The command for the entered `values`, which are in the order of the fields.
    ///
    /// # Errors
    /// If a value cannot be parsed.
    pub fn request(&self, values: &[String], view: &ClusterView) -> Result<Request, ParseError> {
        (self.build_command)(&FormInput { values, view }).map(Request::Command)
    }
}

impl FormField {
    pub fn label(&self, lang: Lang) -> &'static str {
        lang.text(self.label)
    }

    /// The values that the user can choose from, each with a remark to show beside it. Empty if the
    /// field takes free text.
    pub fn choices(&self, view: &ClusterView) -> Vec<(String, String)> {
        match self.kind {
            FormFieldKind::OneOf(words) => {
                words.iter().map(|word| ((*word).to_owned(), String::new())).collect()
            }
            FormFieldKind::Region => {
                let with_table = view.matrix.rows.iter().map(|row| {
                    let table = row.table.as_deref().unwrap_or_default();
                    (row.region.to_string(), table.to_owned())
                });
                with_table.collect()
            }
            FormFieldKind::Table => {
                view.tables.iter().map(|table| (table.name.to_string(), String::new())).collect()
            }
            FormFieldKind::NewStore
            | FormFieldKind::Zone
            | FormFieldKind::Address
            | FormFieldKind::NewTable
            | FormFieldKind::Number(_) => Vec::new(),
        }
    }

    /// The value with which the field starts: an unused ID or name, or the first choice.
    fn initial_value(&self, view: &ClusterView) -> String {
        match self.kind {
            FormFieldKind::NewStore => cluster_facts(view).unused_store_id().to_string(),
            FormFieldKind::Zone => {
                view.matrix.stores.first().map_or(String::new(), |store| store.zone.clone())
            }
            FormFieldKind::Address => String::new(),
            FormFieldKind::NewTable => cluster_facts(view).unused_table_name(),
            FormFieldKind::Number(initial) => initial.to_owned(),
            FormFieldKind::OneOf(_) | FormFieldKind::Region | FormFieldKind::Table => {
                self.choices(view).into_iter().next().map_or(String::new(), |(value, _)| value)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Projector;
    use tool_output::test_clusters;

    #[test]
    fn every_form_makes_a_command_of_what_it_begins_with() {
        let view = Projector::default().project(&test_clusters::healthy());
        let line =
            |form: &Form| form.request(&form.initial_values(&view), &view).map(|r| r.to_string());
        let lines: Result<Vec<String>, ParseError> = FORMS.iter().map(line).collect();
        assert_eq!(
            lines.expect("each form begins with what it needs"),
            [
                "add store 5 tikv zone dc1 address 10.0.9.1:20160",
                "CREATE TABLE test.t1;",
                "pd-ctl operator add split-region 20 --policy=scan",
                "ALTER TABLE test.t SET TIFLASH REPLICA 1;",
                "SPLIT TABLE test.t BETWEEN (0) AND (10000) REGIONS 4;",
                "DROP TABLE test.t;",
            ]
        );
    }

    #[test]
    fn a_tiflash_store_gets_an_address_with_its_port() {
        let view = Projector::default().project(&test_clusters::healthy());
        let values = ["9", "tiflash", "", ""].map(str::to_owned);
        let request = FORMS[0].request(&values, &view).expect("nothing else is needed");
        assert_eq!(request.to_string(), "add store 9 tiflash address 10.0.9.1:3930");
    }

    #[test]
    fn a_value_that_is_wrong_is_refused() {
        let view = Projector::default().project(&test_clusters::healthy());
        for (form, values, message) in [
            (0, ["none", "tikv", "", ""], "expected a store ID, such as `502`"),
            (0, ["9", "tikv", "dc 1", ""], "expected the end of the line"),
            (1, ["t1", "", "", ""], "expected a table name with its database"),
            (3, ["test.t", "", "", ""], "expected a number"),
        ] {
            let error = FORMS[form].request(&values.map(str::to_owned), &view);
            let error = error.expect_err("it is wrong").to_string();
            assert!(error.starts_with(message), "{error}");
        }
    }
}
