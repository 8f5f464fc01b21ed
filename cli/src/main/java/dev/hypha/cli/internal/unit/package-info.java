/// The commands `hypha unit` and `hypha wasm`.
@NullMarked
package dev.hypha.cli.internal.unit;

import org.jspecify.annotations.NullMarked;
