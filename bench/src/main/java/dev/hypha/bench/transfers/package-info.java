/// Measures batches that turn files into files over a slow link, beside GNU parallel.
@NullMarked
package dev.hypha.bench.transfers;

import org.jspecify.annotations.NullMarked;
