//! Caps the memory of the wasm module, since a page cannot measure what its worker uses.

#[path = "src/limits.rs"]
pub mod limits;

fn main() {
    println!("cargo::rerun-if-changed=src/limits.rs");
    if std::env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32") {
        println!("cargo::rustc-link-arg=--max-memory={}", limits::MAX_MEMORY_MIB << 20);
    }
}
