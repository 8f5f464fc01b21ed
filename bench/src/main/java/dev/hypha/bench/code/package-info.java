/// Measures units and WebAssembly.
@NullMarked
package dev.hypha.bench.code;

import org.jspecify.annotations.NullMarked;
