//! A YAML document in a command, as the same tree that a JSON document gives.

use serde_json::Value;
use tiup_topology::yaml::{self, Node};

use crate::read::error::{ParseError, Problem};
use crate::read::words::Word;

/// Reads an argument as YAML. Every scalar becomes a string.
pub(crate) fn parse(argument: Word<'_>) -> Result<Value, ParseError> {
    let document = yaml::parse(argument.text);
    document.map(to_json).map_err(|error| argument.error(Problem::Yaml(Box::new(error))))
}

fn to_json(node: Node) -> Value {
    match node.value {
        yaml::Value::Empty => Value::Null,
        yaml::Value::Scalar { text, .. } => text.into(),
        yaml::Value::List(items) => items.into_iter().map(to_json).collect(),
        yaml::Value::Map(entries) => {
            entries.into_iter().map(|(key, value)| (key, to_json(value))).collect()
        }
    }
}
