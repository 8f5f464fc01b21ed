package dev.hypha.stream.rocksdb;

import dev.hypha.spi.internal.NativeLibraries;
import dev.hypha.stream.spi.StateStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteOptions;

/// A worker's state in RocksDB, for state that is larger than the heap. The files are only a working copy: they are not
/// synced, and are deleted when the worker ends. A worker needs about 100 MB outside the heap.
public final class RocksState implements StateStore {
    private static final long BUFFER_BYTES = 32 << 20;

    private final StateFolder folder;
    private final BloomFilter filter = new BloomFilter();
    private final Options options = new Options()
            .setCreateIfMissing(true)
            .setCompressionType(CompressionType.LZ4_COMPRESSION)
            .setWriteBufferSize(BUFFER_BYTES)
            .setAvoidFlushDuringShutdown(true)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            .setTableFormatConfig(new BlockBasedTableConfig().setFilterPolicy(filter));
    private final WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
    private final Set<Scan> scans = ConcurrentHashMap.newKeySet();
    private final RocksDB database;

    private RocksState(StateFolder folder) {
        this.folder = folder;
        try {
            this.database = RocksDB.open(options, folder.path.toString());
        } catch (RocksDBException e) {
            release();
            throw failure(e);
        }
    }

    /// Gives each worker a folder of its own below one on a local disk.
    public static StateStore.Factory in(Path parent) {
        return () -> {
            Optional<String> problem = NativeLibraries.load("RocksDB", RocksDB::loadLibrary);
            if (problem.isPresent()) {
                throw new UncheckedIOException(problem.get(), new IOException(problem.get()));
            }
            return new RocksState(new StateFolder(parent));
        };
    }

    private UncheckedIOException failure(RocksDBException cause) {
        return new UncheckedIOException(
                new IOException("RocksDB has failed in " + folder.path + ": " + cause.getMessage(), cause));
    }

    @Override
    public Optional<byte[]> get(byte[] key) {
        try {
            return Optional.ofNullable(database.get(key));
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public void put(byte[] key, byte[] value) {
        try {
            database.put(unlogged, key, value);
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public void delete(byte[] key) {
        try {
            database.delete(unlogged, key);
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public Optional<Map.Entry<byte[], byte[]>> first(byte[] from, byte[] to) {
        try (Slice bound = new Slice(to);
                ReadOptions bounded = new ReadOptions().setIterateUpperBound(bound);
                RocksIterator entries = database.newIterator(bounded)) {
            entries.seek(from);
            return current(entries);
        }
    }

    private Optional<Map.Entry<byte[], byte[]>> current(RocksIterator entries) {
        try {
            entries.status();
            return entries.isValid() ? Optional.of(Map.entry(entries.key(), entries.value())) : Optional.empty();
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public StateStore.Snapshot snapshot() {
        Scan scan = new Scan();
        scans.add(scan);
        return scan;
    }

    /// An iterator sees the entries of the moment at which it was created.
    private final class Scan implements StateStore.Snapshot {
        private final RocksIterator entries = database.newIterator();

        private synchronized Optional<Map.Entry<byte[], byte[]>> move(Consumer<RocksIterator> step) {
            if (!entries.isOwningHandle()) {
                throw new UncheckedIOException(new IOException("the state is closed"));
            }
            step.accept(entries);
            return current(entries);
        }

        @Override
        public void forEach(BiConsumer<byte[], byte[]> reader) {
            for (var entry = move(RocksIterator::seekToFirst); entry.isPresent(); entry = move(RocksIterator::next)) {
                reader.accept(entry.get().getKey(), entry.get().getValue());
            }
        }

        @Override
        public synchronized void close() {
            entries.close();
            scans.remove(this);
        }
    }

    @Override
    public void close() {
        scans.forEach(Scan::close);
        database.close();
        release();
    }

    private void release() {
        unlogged.close();
        options.close();
        filter.close();
        folder.close();
    }
}
