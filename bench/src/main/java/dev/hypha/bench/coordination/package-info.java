/// Measures registers and locks, and the rollouts that are stored in them.
@NullMarked
package dev.hypha.bench.coordination;

import org.jspecify.annotations.NullMarked;
