package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// How far an object has been read. Keys and ETags are hashed, because each checkpoint has the marks of all objects.
///
/// @param offset in its unpacked text
/// @param sum the [Checksum] of the bytes before it
/// @param goneSince the hour since 1970 in which it was first missed, or 0
record ObjectMark(long key, long version, long offset, long sum, Stage stage, long goneSince) {
    private static final int FORMAT = 1;
    private static final List<Stage> STORED = List.of(Stage.READING, Stage.IN_LINE, Stage.RECENT, Stage.DONE);

    enum Stage {
        READING,
        /// The offset is within a line whose rest is passed over.
        IN_LINE,
        /// It has been read, and still holds event time back, as a silent file does.
        RECENT,
        DONE
    }

    static ObjectMark atStart(StoredObject object) {
        return new ObjectMark(keyOf(object.path()), hashOf(object.etag()), 0, 0, Stage.READING, 0);
    }

    static long keyOf(ObjectPath path) {
        return hashOf(path.toString());
    }

    private static long hashOf(String text) {
        UUID digest = UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
        return digest.getMostSignificantBits() ^ digest.getLeastSignificantBits();
    }

    boolean isOf(StoredObject object) {
        return version == hashOf(object.etag());
    }

    boolean isRead() {
        return stage == Stage.RECENT || stage == Stage.DONE;
    }

    boolean isBegun() {
        return offset > 0 || isRead();
    }

    /// The mark of the same content under another key.
    ObjectMark movedTo(long otherKey) {
        return new ObjectMark(otherKey, version, offset, sum, isRead() ? Stage.DONE : stage, 0);
    }

    /// The id of its partition.
    String id() {
        return Long.toHexString(key + version);
    }

    ObjectMark at(long otherOffset, long otherSum, Stage otherStage) {
        return new ObjectMark(key, version, otherOffset, otherSum, otherStage, 0);
    }

    ObjectMark with(Stage other) {
        return new ObjectMark(key, version, offset, sum, other, goneSince);
    }

    ObjectMark goneSince(long hour) {
        return new ObjectMark(key, version, offset, sum, stage, hour);
    }

    static byte[] write(Stream<ObjectMark> marks) {
        ByteWriter out = new ByteWriter().octet(FORMAT);
        marks.forEach(each -> out.sortable(each.key)
                .sortable(each.version)
                .number(each.offset)
                .fixed((int) each.sum)
                .octet(STORED.indexOf(each.stage))
                .number(each.goneSince));
        return out.take();
    }

    static void read(byte[] position, Consumer<ObjectMark> receiver) {
        ByteReader in = new ByteReader(position);
        int format = in.octet();
        if (format != FORMAT) {
            throw new StreamException(
                    StreamException.Kind.STATE,
                    "the positions of objects have the format " + format + "; resume with the release that wrote them");
        }

        while (in.hasMore()) {
            receiver.accept(new ObjectMark(
                    in.sortable(),
                    in.sortable(),
                    in.number(),
                    Integer.toUnsignedLong(in.fixed()),
                    STORED.get(in.octet()),
                    in.number()));
        }
    }
}
