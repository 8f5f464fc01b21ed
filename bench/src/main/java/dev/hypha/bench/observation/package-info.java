/// Measures what metrics, traces and the context of logs cost.
@NullMarked
package dev.hypha.bench.observation;

import org.jspecify.annotations.NullMarked;
