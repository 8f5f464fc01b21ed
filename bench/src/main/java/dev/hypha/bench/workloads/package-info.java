/// Measures batches that also wait, for downloads, locks, programs or connections, beside a thread pool.
@NullMarked
package dev.hypha.bench.workloads;

import org.jspecify.annotations.NullMarked;
