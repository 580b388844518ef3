// The script that wasm-bindgen writes for the crate `jq`.
export default function init(options: { module_or_path: string | URL }): Promise<{ memory: WebAssembly.Memory }>;
export function filter(json: string, filter: string): string;
export enum Limit { Time, Depth, Memory, Output }
export function max_seconds(): number;
export function refusal(limit: Limit): string;
