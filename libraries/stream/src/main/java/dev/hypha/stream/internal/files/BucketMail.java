package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What one reader of a bucket tells another in a round.
///
/// Its form is that of a list of objects. All else stands in entries without a key and a size, which a released worker
/// passes over; and such a worker's mail is a whole listing.
///
/// @param objects a part of the receiver's share of a listing
/// @param endsListing whether that is the last part
/// @param gone the marks of objects that have just gone, and may have got another key
/// @param hasMoreGone whether the sender is still reading such an object
record BucketMail(
        List<StoredObject> objects, boolean endsListing, List<ObjectMark> gone, boolean hasMoreGone, Set<Hint> hints) {
    /// Later fields are only appended, as released workers pass over what follows the fields that they know.
    private static final int VERSION = 1;

    /// What concerns the backlogs of all workers.
    enum Hint {
        /// The sender's state has grown so much that windows should close.
        SHORT_OF_HEAP(1),

        /// The first listing ends, and has more objects than one worker opens at a time.
        LONG_LISTING(2);

        private final int bit;

        Hint(int bit) {
            this.bit = bit;
        }
    }

    byte[] bytes(String bucket) {
        boolean hasNews = !gone.isEmpty() || hasMoreGone || !hints.isEmpty();
        if (objects.isEmpty() && !endsListing && !hasNews) {
            return new byte[0];
        }
        ByteWriter out = new ByteWriter().text(bucket);
        objects.forEach(each -> out.text(each.path().key()).number(each.size()).text(each.etag()));
        if (!endsListing || hasNews) {
            ByteWriter rest = new ByteWriter()
                    .octet(VERSION)
                    .flag(endsListing)
                    .flag(hasMoreGone)
                    .block(ObjectMark.write(gone.stream()));
            if (!hints.isEmpty()) {
                rest.octet(hints.stream().mapToInt(hint -> hint.bit).sum());
            }
            out.text("").number(0).text(Base64.getEncoder().encodeToString(rest.take()));
        }
        return out.take();
    }

    static BucketMail read(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        String bucket = in.text();
        List<StoredObject> objects = new ArrayList<>();
        while (in.hasMore()) {
            objects.add(new StoredObject(new ObjectPath(bucket, in.text()), in.number(), in.text()));
        }
        if (objects.isEmpty() || !objects.getLast().path().key().isEmpty()) {
            return new BucketMail(objects, true, List.of(), false, Set.of());
        }
        ByteReader rest =
                new ByteReader(Base64.getDecoder().decode(objects.removeLast().etag()));
        int unusedVersion = rest.octet();
        boolean endsListing = rest.flag();
        boolean hasMoreGone = rest.flag();
        List<ObjectMark> gone = new ArrayList<>();
        ObjectMark.read(rest.block(), gone::add);
        int bits = rest.hasMore() ? rest.octet() : 0;
        Set<Hint> hints =
                Stream.of(Hint.values()).filter(hint -> (bits & hint.bit) != 0).collect(Collectors.toSet());
        return new BucketMail(objects, endsListing, gone, hasMoreGone, hints);
    }
}
