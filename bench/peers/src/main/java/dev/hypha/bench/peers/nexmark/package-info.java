/// The queries 1 to 9 of NEXMark, on Hypha and on Flink, over the same files of JSON Lines.
@NullMarked
package dev.hypha.bench.peers.nexmark;

import org.jspecify.annotations.NullMarked;
