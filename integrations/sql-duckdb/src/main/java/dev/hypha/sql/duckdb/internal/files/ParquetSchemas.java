package dev.hypha.sql.duckdb.internal.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.text.internal.ChosenFiles;
import dev.hypha.text.internal.ListedFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Gatherers;

/// Tells which objects of Parquet have the same columns, from their footers and without downloading them. It
/// remembers each version of an object. Thread safe.
final class ParquetSchemas {
    private static final int KEPT_MAX = 2 * ChosenFiles.FILES_MAX;
    private static final int REQUESTS_MAX = 16;

    /// Most footers fit, so that one request is enough.
    private static final int TAIL_BYTES = 16 << 10;

    /// The length of the footer, and `PAR1`.
    private static final int END_BYTES = 8;

    /// The schema stands at the start of a footer, before the statistics.
    private static final int SCHEMA_BYTES_MAX = 1 << 20;

    private static final int DEPTH_MAX = 16;

    /// The hash of each schema by that of its object, which takes less memory than the key.
    private final Map<UUID, UUID> known = new LinkedHashMap<>(16, 0.75f, true);

    /// Groups files by their schemas, in their order. Returns empty unless all are objects of Parquet.
    Optional<List<List<ListedFile>>> groups(List<ListedFile> files, Pace pace)
            throws IOException, InterruptedException {
        if (!files.stream().allMatch(each -> each instanceof ListedFile.Stored && !TableFiles.isNamedAsText(each))) {
            return Optional.empty();
        }
        ObjectStore store = ObjectStore.get();
        Map<ListedFile, UUID> schemas = new LinkedHashMap<>();
        files.forEach(each -> remembered(each).ifPresent(schema -> schemas.put(each, schema)));
        List<ListedFile> unknown =
                files.stream().filter(each -> !schemas.containsKey(each)).toList();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            int done = 0;
            for (List<ListedFile> some :
                    unknown.stream().gather(Gatherers.windowFixed(REQUESTS_MAX)).toList()) {
                pace.check(done, unknown.size());
                List<Future<Optional<UUID>>> answers = threads.invokeAll(some.stream()
                        .<Callable<Optional<UUID>>>map(
                                each -> () -> schemaOf(store, ((ListedFile.Stored) each).object()))
                        .toList());
                for (int at = 0; at < some.size(); at++) {
                    Optional<UUID> schema = answers.get(at).get();
                    if (schema.isEmpty()) {
                        return Optional.empty();
                    }
                    schemas.put(some.get(at), schema.get());
                    remember(some.get(at), schema.get());
                }
                done += some.size();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        }
        Map<UUID, List<ListedFile>> groups = new LinkedHashMap<>();
        files.forEach(each -> groups.computeIfAbsent(schemas.get(each), _ -> new ArrayList<>())
                .add(each));
        return Optional.of(List.copyOf(groups.values()));
    }

    private static UUID keyOf(ListedFile file) {
        return UUID.nameUUIDFromBytes(
                ((ListedFile.Stored) file).object().toString().getBytes(UTF_8));
    }

    private synchronized Optional<UUID> remembered(ListedFile file) {
        return Optional.ofNullable(known.get(keyOf(file)));
    }

    private synchronized void remember(ListedFile file, UUID schema) {
        known.put(keyOf(file), schema);
        if (known.size() > KEPT_MAX) {
            known.remove(known.keySet().iterator().next());
        }
    }

    /// Returns empty for another format, and for a damaged file, about which DuckDB can say more.
    private static Optional<UUID> schemaOf(ObjectStore store, StoredObject object) throws IOException {
        byte[] tail = read(store, object, Math.max(0, object.size() - TAIL_BYTES), TAIL_BYTES);
        int end = tail.length - END_BYTES;
        if (end < 0 || !new String(tail, ISO_8859_1).endsWith("PAR1")) {
            return Optional.empty();
        }
        int length = ByteBuffer.wrap(tail).order(ByteOrder.LITTLE_ENDIAN).getInt(end);
        if (length <= 0 || length > object.size() - END_BYTES) {
            return Optional.empty();
        }
        byte[] footer = length <= end
                ? Arrays.copyOfRange(tail, end - length, end)
                : read(store, object, object.size() - END_BYTES - length, Math.min(length, SCHEMA_BYTES_MAX));
        try {
            return schemaIn(ByteBuffer.wrap(footer));
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static byte[] read(ObjectStore store, StoredObject object, long offset, int bytes) throws IOException {
        try (InputStream in = store.open(object, offset)) {
            return in.readNBytes(bytes);
        }
    }

    /// A footer is a struct in Thrift's compact protocol. Its first field is a version, and its second the schema.
    private static Optional<UUID> schemaIn(ByteBuffer footer) {
        if (footer.get() != 0x15) {
            return Optional.empty();
        }
        var _ = varint(footer);
        if (footer.get() != 0x19) {
            return Optional.empty();
        }
        int start = footer.position();
        skip(footer, 9, 0);
        byte[] schema = new byte[footer.position() - start];
        footer.get(start, schema);
        return Optional.of(UUID.nameUUIDFromBytes(schema));
    }

    /// Passes over a value of one of the types that a schema has.
    private static void skip(ByteBuffer in, int type, int depth) {
        if (depth > DEPTH_MAX) {
            throw new IllegalArgumentException("a schema has no structs at the depth " + depth);
        }
        switch (type) {
            case 1, 2 -> {} // a truth value is a part of its field's header
            case 3 -> in.get();
            case 4, 5, 6 -> varint(in);
            case 8 -> {
                int length = (int) varint(in);
                in.position(in.position() + Math.max(0, length));
            }
            case 9 -> {
                int header = in.get() & 0xFF;
                long size = header >> 4 == 15 ? varint(in) : header >> 4;
                for (long left = Math.min(size, in.remaining()); left > 0; left--) {
                    skip(in, header & 15, depth + 1);
                }
            }
            case 12 -> {
                for (int header = in.get() & 0xFF; header != 0; header = in.get() & 0xFF) {
                    if (header >> 4 == 0) {
                        var _ = varint(in); // the number of the field
                    }
                    skip(in, header & 15, depth + 1);
                }
            }
            default -> throw new IllegalArgumentException("a schema has no values of the type " + type);
        }
    }

    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }
}
