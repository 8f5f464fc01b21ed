/// Measures streams of generated events.
@NullMarked
package dev.hypha.bench.stream;

import org.jspecify.annotations.NullMarked;
