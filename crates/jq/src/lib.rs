//! The `--jq` option: applies a jq filter to a JSON text. The real pd-ctl runs `jq -c`; this crate
//! uses jaq, a Rust implementation of jq.

pub mod limits;

use std::fmt::{self, Write};

use jaq_core::data::JustLut;
use jaq_core::load::{Arena, File, Loader};
use jaq_core::{Compiler, Ctx, Exn, Vars};
use jaq_json::{Val, read};
#[cfg(target_arch = "wasm32")]
use wasm_bindgen::prelude::wasm_bindgen;

use limits::{Limit, MAX_OUTPUT_MIB, refusal};

/// The output of pd-ctl with `--jq`: a line for each value that the filter yields, or jq's error.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen)]
pub fn filter(json: &str, filter: &str) -> String {
    evaluate(json, filter).unwrap_or_else(refusal)
}

/// Like [`filter`], but returns an exceeded limit as an error instead of as a message.
///
/// # Errors
/// [`Limit::Output`]. The caller enforces the other [`limits`].
pub fn evaluate(json: &str, filter: &str) -> Result<String, Limit> {
    let mut output = Output::default();
    // Like jq, print an error after the values that came before it.
    let written = write_values(json, filter, &mut output)
        .or_else(|error| writeln!(output, "jq: error: {error}"));
    written.map_err(|_| Limit::Output)?;
    // Drop the final newline.
    output.text.pop();
    Ok(output.text)
}

/// Text up to the output limit. Once a write has exceeded it, every later one fails.
#[derive(Default)]
struct Output {
    text: String,
    is_full: bool,
}

impl Write for Output {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        let max_bytes = MAX_OUTPUT_MIB << 20;
        self.is_full |= self.text.len() + text.len() > max_bytes;
        if self.is_full { Err(fmt::Error) } else { self.text.write_str(text) }
    }
}

/// Compiles `filter`, runs it on `json`, and writes one line per value. The error is the message
/// for jq to print.
fn write_values(json: &str, filter: &str, output: &mut Output) -> Result<(), String> {
    let arena = Arena::default();
    let definitions = jaq_core::defs().chain(jaq_std::defs()).chain(jaq_json::defs());
    let modules = Loader::new(definitions).load(&arena, File { code: filter, path: () });
    let modules = modules.map_err(|_| format!("syntax error in the filter: {filter}"))?;

    // Omit `now`: the machine's clock is not the simulated one, and wasm has no clock.
    let standard = jaq_std::funs().filter(|(name, ..)| *name != "now");
    // Reading the environment panics in a browser.
    let standard = standard.filter(|(name, ..)| *name != "env" || !cfg!(target_arch = "wasm32"));
    let functions = jaq_core::funs().chain(standard).chain(jaq_json::funs());
    let compiled = Compiler::default().with_funs(functions).compile(modules);
    let compiled = compiled.map_err(|errors| {
        let undefined = errors.iter().flat_map(|(_, errors)| errors);
        let names: Vec<String> = undefined
            .map(|(name, kind)| format!("{} {name} is not defined", kind.as_str()))
            .collect();
        names.join("\n")
    })?;

    let input = read::parse_single(json.as_bytes()).map_err(|error| error.to_string())?;
    let context = Ctx::<JustLut<Val>>::new(&compiled.lut, Vars::new([]));
    for value in compiled.id.run((context, input)) {
        match value.map_err(Exn::get_err) {
            Ok(value) => writeln!(output, "{value}").map_err(|error| error.to_string())?,
            Err(Ok(error)) => return Err(error.to_string()),
            // The filter called `halt`. jaq's own `unwrap_valr` would exit the process here.
            Err(Err(halt)) => match halt.get_halt().unwrap_or_default() {
                0 => break,
                status => return Err(format!("halted with status {status}")),
            },
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::filter;

    const STORES: &str = r#"{"count":3,"stores":[
        {"store":{"id":1,"address":"a:1","state_name":"Up"},"status":{"available":"10GiB"}},
        {"store":{"id":30,"address":"b:1","state_name":"Up",
            "labels":[{"key":"engine","value":"tiflash"}]},"status":{"available":"9GiB"}},
        {"store":{"id":31,"address":"c:1","state_name":"Down"},"status":{"available":"8GiB"}}]}"#;

    const REGIONS: &str = r#"{"count":3,"regions":[
        {"id":2,"peers":[{"store_id":1},{"store_id":30},{"store_id":31}]},
        {"id":4,"peers":[{"store_id":1},{"store_id":4},{"store_id":30}]},
        {"id":6,"peers":[{"store_id":1},{"store_id":4}]}]}"#;

    /// The filters of TiDB's documentation, "PD Control User Guide", and what each is for.
    #[test]
    fn the_filters_of_the_documentation_give_what_jq_gives() {
        let on_stores = [
            (
                ".stores[].store | { id, address, state_name}",
                "{\"id\":1,\"address\":\"a:1\",\"state_name\":\"Up\"}\n\
                 {\"id\":30,\"address\":\"b:1\",\"state_name\":\"Up\"}\n\
                 {\"id\":31,\"address\":\"c:1\",\"state_name\":\"Down\"}",
            ),
            (
                ".stores[] | {id: .store.id, available: .status.available}",
                "{\"id\":1,\"available\":\"10GiB\"}\n{\"id\":30,\"available\":\"9GiB\"}\n\
                 {\"id\":31,\"available\":\"8GiB\"}",
            ),
            (
                ".stores[].store | select(.state_name!=\"Up\") | { id, address, state_name}",
                "{\"id\":31,\"address\":\"c:1\",\"state_name\":\"Down\"}",
            ),
            (
                ".stores[].store | select(.labels | length>0 and \
                 contains([{\"key\":\"engine\",\"value\":\"tiflash\"}])) | { id, address}",
                "{\"id\":30,\"address\":\"b:1\"}",
            ),
        ];
        for (asked, expected) in on_stores {
            assert_eq!(filter(STORES, asked), expected, "{asked}");
        }
        let peers = "{id: .id, peer_stores: [.peers[].store_id]";
        let all = |ids: &[(u64, &str)]| -> String {
            let line =
                |(id, stores): &(u64, &str)| format!("{{\"id\":{id},\"peer_stores\":[{stores}]}}");
            ids.iter().map(line).collect::<Vec<_>>().join("\n")
        };
        let on_regions = [
            (format!("{peers}}}"), all(&[(2, "1,30,31"), (4, "1,4,30"), (6, "1,4")])),
            (format!("{peers} | select(length != 3)}}"), all(&[(6, "1,4")])),
            (format!("{peers} | select(any(.==30))}}"), all(&[(2, "1,30,31"), (4, "1,4,30")])),
            (
                format!(
                    "{peers} | select(length as $total | map(if .==(1,30,31) then . else empty \
                     end) | length>=$total-length) }}"
                ),
                all(&[(2, "1,30,31"), (4, "1,4,30"), (6, "1,4")]),
            ),
            (
                "{id: .id, remove_peer: [.peers[].store_id] | select(length>1) | \
                 map(if .==31 then . else empty end) | select(length==1)}"
                    .to_owned(),
                "{\"id\":2,\"remove_peer\":[31]}".to_owned(),
            ),
        ];
        for (asked, expected) in on_regions {
            assert_eq!(filter(REGIONS, &format!(".regions[] | {asked}")), expected, "{asked}");
        }
    }

    #[test]
    fn regular_expressions_are_known() {
        let asked = ".stores[].store | select(.address | test(\"^[ab]:\")) | .id";
        assert_eq!(filter(STORES, asked), "1\n30");
    }

    #[test]
    fn a_wrong_filter_is_named() {
        assert!(filter("{}", ".[").starts_with("jq: error: syntax error in the filter: .["));
        let unknown = filter("{}", "nonsense");
        assert_eq!(unknown, "jq: error: filter nonsense is not defined");
        assert!(filter("{\"a\":1}", ".a[]").starts_with("jq: error: "));
    }
}
