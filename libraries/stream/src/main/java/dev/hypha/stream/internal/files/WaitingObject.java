package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import org.jspecify.annotations.Nullable;

/// An object that is to be read. A worker may have a million, so its strings are bytes.
///
/// @param scanned the result of its [ObjectScan], or what the first rows of a sorted object have shown
/// @param sinceNanos when it was listed, or has failed
/// @param isOld whether the first listing had it, so that it may have been there for long
@SuppressWarnings("ArrayRecordComponent") // it is never compared
record WaitingObject(byte[] name, long size, @Nullable ObjectTimes scanned, long sinceNanos, boolean isOld) {
    static WaitingObject of(ObjectPath top, StoredObject object, boolean isOld) {
        return new WaitingObject(
                new ByteWriter()
                        .text(top.relativize(object.path()))
                        .text(object.etag())
                        .take(),
                object.size(),
                null,
                System.nanoTime(),
                isOld);
    }

    StoredObject object(ObjectPath top) {
        ByteReader in = new ByteReader(name);
        String below = in.text();
        return new StoredObject(below.isEmpty() ? top : top.resolve(below), size, in.text());
    }

    boolean isScanned() {
        return scanned != null;
    }

    ObjectTimes times() {
        return scanned == null ? ObjectTimes.UNKNOWN : scanned;
    }

    WaitingObject with(ObjectTimes times) {
        return new WaitingObject(name, size, times, sinceNanos, isOld);
    }

    /// The object after an attempt that has just failed. A scan says nothing about rows that begin elsewhere.
    WaitingObject failed() {
        return new WaitingObject(name, size, null, System.nanoTime(), isOld);
    }
}
