/// The state of streams on disk: see [RocksState].
@NullMarked
package dev.hypha.stream.rocksdb;

import org.jspecify.annotations.NullMarked;
