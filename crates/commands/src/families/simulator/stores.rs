//! Stores as machines: they join, stop, start, stall, and lose their disks or machines.

use sim::command::MachineCommand;
use sim::sorted::SortedMap;
use sim::store::{Engine, StoreMeta};
use sim::{Command, StoreId};

use crate::grammar::menu_context::MenuContext;
use crate::grammar::menu_item::{MenuGroup::Process, MenuItemSpec, MenuKind, offer, run};
use crate::grammar::pattern::Slot;
use crate::grammar::syntax::{Syntax, other};
use crate::grammar::when;
use crate::read::error::ParseError;
use crate::read::words::{List, Words, number_up_to};
use crate::request::{Request, ok_command};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    other("stop store", "STORE,…", "command-stop-store",
        |words| ok_command(Command::StopStores(parse_stores(words)?))),
    other("start store", "STORE,…", "command-start-store",
        |words| ok_command(Command::StartStores(parse_stores(words)?))),
    other("restart store", "STORE,…", "command-restart-store",
        |words| ok_machine(MachineCommand::Restart(parse_stores(words)?))),
    other("add store", "STORE,… tikv|tiflash [zone ZONE] [address HOST:PORT]", "command-add-store",
        |words| ok_command(Command::AddStores(parse_add_stores(words)?))),
    other("lose disk of", "STORE", "command-lose-disk",
        |words| ok_command(Command::LoseDisk(parse_store(words)?))),
    other("lose machine of", "STORE,…", "command-lose-machine",
        |words| ok_machine(MachineCommand::Lose(parse_stores(words)?))),
    other("unmount disk of", "STORE", "command-unmount-disk",
        |words| ok_machine(MachineCommand::UnmountDisk(parse_store(words)?))),
    other("mount disk of", "STORE,…", "command-mount-disk",
        |words| ok_machine(MachineCommand::MountDisks(parse_stores(words)?))),
    other("fill disk of", "STORE [to RATE%]", "command-fill-disk", |words| {
        let store = words.store()?;
        let percent = if words.skip("to") { parse_percent(words)? } else { 100 };
        words.expect_end()?;
        ok_machine(MachineCommand::FillDisk { store, percent })
    }),
    other("resize disk of", "STORE to SIZE", "command-resize-disk", |words| {
        let store = words.store()?;
        words.expect_keywords("to", "resize disk of 502 to 500GiB")?;
        let mib = words.size()?;
        words.expect_end()?;
        ok_machine(MachineCommand::ResizeDisk { store, mib })
    }),
    other("pause store", "STORE,…", "command-pause-store",
        |words| ok_machine(MachineCommand::Pause(parse_stores(words)?))),
    other("resume store", "STORE,…", "command-resume-store",
        |words| ok_machine(MachineCommand::Resume(parse_stores(words)?))),
    other("pause apply of", "STORE", "command-pause-apply",
        |words| ok_machine(MachineCommand::PauseApply(parse_store(words)?))),
    other("resume apply of", "STORE", "command-resume-apply",
        |words| ok_machine(MachineCommand::ResumeApply(parse_store(words)?))),
    other("slow disk of", "STORE by SPAN", "command-slow-disk", |words| {
        let store = words.store()?;
        words.expect_keywords("by", "slow disk of 502 by 200ms")?;
        let by_ms = words.span()?;
        words.expect_end()?;
        ok_machine(MachineCommand::SlowDisk { store, by_ms })
    }),
    other("skew clock of", "STORE by [-]SPAN", "command-skew-clock", |words| {
        let store = words.store()?;
        words.expect_keywords("by", "skew clock of 502 by -30s")?;
        let by_ms = words.signed_span()?;
        words.expect_end()?;
        ok_machine(MachineCommand::SkewClock { store, by_ms })
    }),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Store], Process, "command-stop-store", when::running,
        |ctx| run(Command::StopStores(vec![ctx.store()?]))),
    offer(&[MenuKind::Store], Process, "command-start-store", when::startable,
        |ctx| run(Command::StartStores(vec![ctx.store()?]))),
    offer(&[MenuKind::Store], Process, "command-restart-store", when::running,
        |ctx| run(Command::Machine(MachineCommand::Restart(vec![ctx.store()?])))),
    offer(&[MenuKind::Cluster], Process, "menu-start-all", when::some_stopped,
        |ctx| run(Command::StartStores(ctx.cluster.stopped_stores()?))),
    offer(&[MenuKind::Store], Process, "command-pause-store", when::running,
        |ctx| run(Command::Machine(MachineCommand::Pause(vec![ctx.store()?])))),
    offer(&[MenuKind::Store], Process, "command-resume-store", when::running,
        |ctx| run(Command::Machine(MachineCommand::Resume(vec![ctx.store()?])))),
    offer(&[MenuKind::Store], Process, "command-pause-apply", when::running,
        |ctx| run(Command::Machine(MachineCommand::PauseApply(ctx.store()?)))),
    offer(&[MenuKind::Store], Process, "command-resume-apply", when::running,
        |ctx| run(Command::Machine(MachineCommand::ResumeApply(ctx.store()?)))),
    offer(&[MenuKind::Store], Process, "command-slow-disk", when::running,
        |ctx| run(Command::Machine(MachineCommand::SlowDisk { store: ctx.store()?, by_ms: 200 })))
        .edit(Slot::Span),
    offer(&[MenuKind::Store], Process, "command-skew-clock", when::running,
        |ctx| run(Command::Machine(MachineCommand::SkewClock {
            store: ctx.store()?, by_ms: 30_000 })))
        .edit(Slot::Span),
    offer(&[MenuKind::Store], Process, "command-fill-disk", when::always,
        |ctx| run(Command::Machine(MachineCommand::FillDisk { store: ctx.store()?, percent: 100 })))
        .edit(Slot::Percent),
    offer(&[MenuKind::Store], Process, "menu-free-disk", when::always,
        |ctx| run(Command::Machine(MachineCommand::FillDisk { store: ctx.store()?, percent: 0 }))),
    offer(&[MenuKind::Store], Process, "command-resize-disk", when::always,
        |ctx| run(Command::Machine(MachineCommand::ResizeDisk {
            store: ctx.store()?, mib: 2 << 20 })))
        .edit(Slot::Size),
    offer(&[MenuKind::Store], Process, "command-unmount-disk", when::stopped,
        |ctx| run(Command::Machine(MachineCommand::UnmountDisk(ctx.store()?)))),
    offer(&[MenuKind::Store], Process, "command-mount-disk", when::stopped,
        |ctx| run(Command::Machine(MachineCommand::MountDisks(vec![ctx.store()?])))),
    offer(&[MenuKind::Store], Process, "command-lose-disk", when::stopped,
        |ctx| run(Command::LoseDisk(ctx.store()?))).dangerous(),
    offer(&[MenuKind::Store], Process, "command-lose-machine", when::has_machine,
        |ctx| run(Command::Machine(MachineCommand::Lose(vec![ctx.store()?])))).dangerous(),
    offer(&[MenuKind::Cluster], Process, "menu-add-tikv-in-zone", when::always, |ctx| {
        let zone = ctx.cluster.stores.iter().find(|store| !store.zone.is_empty())?.zone;
        new_store(ctx, Engine::TiKv, Some(zone))
    }).edit(Slot::Store),
    offer(&[MenuKind::Cluster], Process, "menu-add-tikv", when::always,
        |ctx| new_store(ctx, Engine::TiKv, None)).edit(Slot::Store),
    offer(&[MenuKind::Cluster], Process, "menu-add-tiflash", when::always,
        |ctx| new_store(ctx, Engine::TiFlash, None)).edit(Slot::Store),
];

/// A menu's request to add a store with an unused ID and address.
fn new_store(ctx: &MenuContext<'_>, engine: Engine, zone: Option<&str>) -> Option<Request> {
    let labels = zone.map(|zone| ("zone".to_owned(), zone.to_owned())).into_iter().collect();
    let id = ctx.cluster.unused_store_id();
    let address = ctx.cluster.unused_address(engine);
    run(Command::AddStores(vec![StoreMeta { id, engine, address, labels }]))
}

fn ok_machine(machine_command: MachineCommand) -> Result<Request, ParseError> {
    ok_command(Command::Machine(machine_command))
}

fn parse_stores(words: &mut Words<'_>) -> Result<Vec<StoreId>, ParseError> {
    let stores = words.stores()?;
    words.expect_end()?;
    Ok(stores)
}

fn parse_store(words: &mut Words<'_>) -> Result<StoreId, ParseError> {
    let store = words.store()?;
    words.expect_end()?;
    Ok(store)
}

fn parse_percent(words: &mut Words<'_>) -> Result<u64, ParseError> {
    let expected_key = "expect-disk-percent";
    let word = words.next_word(expected_key)?;
    // Without the `%`, the digits are empty, which is an error.
    let digits = word.text.strip_suffix('%').unwrap_or_default();
    number_up_to(100, word, digits, expected_key)
}

/// Parses the arguments of `add store`: IDs, an engine, and optional labels and address.
fn parse_add_stores(words: &mut Words<'_>) -> Result<Vec<StoreMeta>, ParseError> {
    let ids = words.stores()?;
    let kind = words.next_word("expect-engine")?;
    let engine = match kind.text {
        "tikv" => Engine::TiKv,
        "tiflash" => Engine::TiFlash,
        _ => return Err(kind.expected("expect-engine")),
    };

    let mut address = None;
    let mut labels = SortedMap::new();
    while let Some(word) = words.next() {
        match word.text {
            "zone" => {
                let zone = words.next_word("expect-zone")?;
                labels.insert("zone".to_owned(), zone.text.to_owned());
            }
            "label" => {
                let key = words.next_word("expect-label-pair")?;
                let value = words.next_word("expect-label-value")?;
                labels.insert(key.text.to_owned(), value.text.to_owned());
            }
            // Several stores cannot share an address.
            "address" if ids.len() == 1 => {
                address = Some(words.next_word("expect-address")?.text.to_owned());
            }
            // The error mentions `address` only where that is allowed.
            _ if ids.len() == 1 => return Err(word.expected("expect-store-part")),
            _ => return Err(word.expected("expect-stores-part")),
        }
    }

    let meta = |id| StoreMeta {
        id,
        engine,
        address: address.clone().unwrap_or_else(|| StoreMeta::default_address(id, engine)),
        labels: labels.clone(),
    };
    Ok(ids.into_iter().map(meta).collect())
}

/// The text of `stop store`.
pub(crate) fn stop(stores: &[StoreId]) -> String {
    format!("stop store {}", List(stores))
}

/// The text of `start store`.
pub(crate) fn start(stores: &[StoreId]) -> String {
    format!("start store {}", List(stores))
}

/// The text of `lose disk of`.
pub(crate) fn lose_disk(store: StoreId) -> String {
    format!("lose disk of {store}")
}

/// Prints `add store`. The stores of one command share their engine and labels, and only a single
/// store can be given an address.
pub(crate) fn add(stores: &[StoreMeta]) -> String {
    let ids: Vec<StoreId> = stores.iter().map(|meta| meta.id).collect();
    let mut line = format!("add store {}", List(&ids));
    if let Some(StoreMeta { engine, labels, .. }) = stores.first() {
        line += &format!(" {}", engine.name().to_ascii_lowercase());
        for (key, value) in labels {
            // `zone` has a keyword of its own. Other labels are typed as `label KEY VALUE`.
            let label = if key == "zone" { "" } else { "label " };
            line += &format!(" {label}{key} {value}");
        }
    }
    if let [StoreMeta { address, .. }] = stores {
        line += &format!(" address {address}");
    }
    line
}
