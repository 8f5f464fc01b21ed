/// Measures batches of calls that compute, beside a thread pool and other systems.
@NullMarked
package dev.hypha.bench.batches;

import org.jspecify.annotations.NullMarked;
