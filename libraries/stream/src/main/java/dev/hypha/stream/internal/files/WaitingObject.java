package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;

/// An object that is to be read. A worker may have a million, so its strings are bytes.
///
/// @param time that of the latest event that was read of it; [Long#MIN_VALUE] before the first
/// @param sinceNanos when it was listed, or has failed
/// @param isOld whether the first listing had it, so that it may have been there for long
@SuppressWarnings("ArrayRecordComponent") // it is never compared
record WaitingObject(byte[] bytes, long time, long sinceNanos, boolean isOld) {
    static WaitingObject of(ObjectPath top, StoredObject object, boolean isOld) {
        return new WaitingObject(
                new ByteWriter()
                        .text(top.relativize(object.path()))
                        .number(object.size())
                        .text(object.etag())
                        .take(),
                Long.MIN_VALUE,
                System.nanoTime(),
                isOld);
    }

    StoredObject object(ObjectPath top) {
        ByteReader in = new ByteReader(bytes);
        String below = in.text();
        return new StoredObject(below.isEmpty() ? top : top.resolve(below), in.number(), in.text());
    }

    boolean isTimed() {
        return time != Long.MIN_VALUE;
    }
}
