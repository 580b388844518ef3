// The part of the script that wasm-bindgen writes for the crate `web` that a worker uses.
export default function init(options: { module_or_path: string | URL }): Promise<{ memory: WebAssembly.Memory }>;
export function initSync(options: { module: WebAssembly.Module }): void;
export function precompile(): void;
export function precompileClicks(): void;
export function explore(task: string, run: string): void;
export function provideLibrary(packed: string): void;
