/// The other systems of the benchmarks, and the benchmarks that need them.
@NullMarked
package dev.hypha.bench.peers;

import org.jspecify.annotations.NullMarked;
