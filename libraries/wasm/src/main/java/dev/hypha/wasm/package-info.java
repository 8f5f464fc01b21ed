/// Calls WebAssembly modules that were deployed as units. Start at [Wasm]; the guide is `docs/wasm.md`.
@NullMarked
package dev.hypha.wasm;

import org.jspecify.annotations.NullMarked;
