/// Samples of streams: exact counts on workers that are killed, and a graph that a stream feeds.
@NullMarked
package dev.hypha.samples.stream;

import org.jspecify.annotations.NullMarked;
