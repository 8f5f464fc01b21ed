/// Measures clusters of many nodes.
@NullMarked
package dev.hypha.bench.cluster;

import org.jspecify.annotations.NullMarked;
