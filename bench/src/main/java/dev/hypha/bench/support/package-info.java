/// What several benchmarks use.
@NullMarked
package dev.hypha.bench.support;

import org.jspecify.annotations.NullMarked;
