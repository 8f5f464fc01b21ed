/// Measures graph algorithms and whole jobs, beside one thread over arrays.
@NullMarked
package dev.hypha.bench.graphs;

import org.jspecify.annotations.NullMarked;
