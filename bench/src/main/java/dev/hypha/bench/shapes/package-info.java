/// Compares pipelines with Spark and with one thread.
@NullMarked
package dev.hypha.bench.shapes;

import org.jspecify.annotations.NullMarked;
