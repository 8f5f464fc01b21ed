package dev.hypha.spi.internal;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Buckets, as libraries use them; `storage-s3` provides them. Methods block, repeat requests that have failed for a
/// passing reason, and then throw an [ObjectStoreException]. Thread safe.
public interface ObjectStore {
    /// The most objects that a caller keeps of a listing.
    int LISTED_MAX = 1_000_000;

    /// The most parts of an upload.
    int PARTS_MAX = 10_000;

    /// Listed in `META-INF/services`.
    interface Provider {
        /// The store with the settings of this process.
        ObjectStore get() throws IOException;
    }

    /// An upload in parts. Its object appears when it is completed, which can happen only once.
    ///
    /// @param parts their ETags
    record Upload(ObjectPath path, String id, List<String> parts) {
        /// The ETag of an object of parts is the MD5 of theirs, with their number.
        private boolean hasMade(StoredObject object) {
            MessageDigest all = Digest.newMd5();
            for (String each : parts) {
                String etag = each.replace("\"", "");
                if (!etag.matches("\\p{XDigit}{32}")) {
                    return false;
                }
                all.update(HexFormat.of().parseHex(etag));
            }
            return object.etag().equals(HexFormat.of().formatHex(all.digest()) + "-" + parts.size());
        }
    }

    /// The bytes of a version.
    record Content(ByteBuffer bytes, String etag) {}

    /// The keys that a listing asks for. Both strings continue the path of the folder.
    ///
    /// @param prefix what the keys begin with
    /// @param after the store may leave out the keys up to this one
    /// @param isDeep whether keys with a slash behind the prefix are listed, or only their folders
    record Range(ObjectPath folder, String prefix, String after, boolean isDeep) {}

    /// Receives a listing. Some stores do not sort it.
    @FunctionalInterface
    interface Pages {
        /// Takes one page.
        ///
        /// @param folders those that a listing does not enter, because it is not deep
        void accept(List<StoredObject> objects, List<ObjectPath> folders) throws IOException;
    }

    /// The store of this process.
    static ObjectStore get() throws IOException {
        return provider().get();
    }

    static Provider provider() throws IOException {
        return Services.load(Provider.class).stream()
                .findFirst()
                .orElseThrow(
                        () -> ObjectStoreException.Kind.REFUSED.because(
                                "this program cannot reach buckets; add dev.hypha:storage-s3 to its class path, or use the full archive"));
    }

    /// Refuses a listing that is too long.
    static void checkListed(ObjectPath prefix, int objects) throws IOException {
        if (objects > LISTED_MAX) {
            throw ObjectStoreException.Kind.REFUSED.because(prefix + " has more than " + LISTED_MAX
                    + " objects; name a longer prefix, or let old objects expire");
        }
    }

    /// The size of the parts of an object, which is larger than usual if the store would not take so many.
    static long partBytes(long bytes, long usual) {
        return Math.max(usual, Math.ceilDiv(bytes, PARTS_MAX));
    }

    /// Refuses wrong keys and a missing bucket.
    void checkReading(ObjectPath prefix) throws IOException;

    /// Also refuses a store that ignores conditions. It writes and deletes an object below `.hypha`.
    void checkWriting(ObjectPath prefix) throws IOException;

    /// Lists some keys, with one page in memory at a time.
    void list(Range range, Pages pages) throws IOException;

    /// All objects below a prefix, at any depth, in the order of their keys.
    default List<StoredObject> list(ObjectPath prefix) throws IOException {
        Map<String, StoredObject> byKey = new TreeMap<>();
        list(new Range(prefix, "", "", true), (objects, _) -> {
            objects.forEach(each -> byKey.put(each.path().key(), each));
            checkListed(prefix, byKey.size());
        });
        return List.copyOf(byKey.values());
    }

    /// The current version of an object.
    Optional<StoredObject> stat(ObjectPath path) throws IOException;

    /// Reads a small object.
    Optional<Content> load(ObjectPath path) throws IOException;

    /// Reads one version from an offset on. The stream continues after broken connections, but never in another
    /// version.
    InputStream open(StoredObject object, long offset);

    /// Writes an object, and replaces any other.
    void save(ObjectPath path, byte[] content) throws IOException;

    /// Writes an object only if it has a version, or with none only if it does not exist.
    ///
    /// @return false if another writer was faster, or has replaced it again before a lost answer was made up for
    boolean saveIf(ObjectPath path, Optional<String> etag, byte[] content) throws IOException;

    /// Copies an object of up to 5 GB within the store.
    void copy(ObjectPath from, ObjectPath to) throws IOException;

    /// Copies one version of any size within the store. The copy appears whole or not at all.
    void copy(StoredObject from, ObjectPath to) throws IOException;

    /// Deletes those of some objects that exist.
    void delete(Collection<ObjectPath> paths) throws IOException;

    /// Begins an upload.
    Upload begin(ObjectPath path) throws IOException;

    /// Adds the first bytes of an array to an upload. Only the last part may have less than 5 MiB.
    Upload append(Upload upload, byte[] bytes, int length) throws IOException;

    /// Returns false if the store does not know the upload: it was completed or aborted before.
    boolean complete(Upload upload) throws IOException;

    /// Completes an upload, and returns its object. The answer to an earlier request may have been lost.
    default StoredObject completeChecked(Upload upload, long bytes) throws IOException {
        boolean isNew = complete(upload);
        return stat(upload.path())
                .filter(object -> object.size() == bytes)
                .filter(object -> isNew || upload.hasMade(object))
                .orElseThrow(() -> ObjectStoreException.Kind.CHANGED.because(
                        "the upload of " + upload.path() + " was aborted, or its object was replaced; save it again"));
    }

    /// Drops an upload, unless it is gone.
    void abort(Upload upload) throws IOException;

    /// The open uploads of one object, without their parts.
    List<Upload> uploads(ObjectPath path) throws IOException;

    /// The open uploads of all objects below a prefix, without their parts. Some stores list none.
    List<Upload> uploadsBelow(ObjectPath prefix) throws IOException;

    /// An address with which anybody can read an object for some minutes. Like the next two, it is a secret, and needs
    /// no request.
    URI signGet(ObjectPath path) throws IOException;

    URI signPut(ObjectPath path) throws IOException;

    /// Signs the address of a part.
    ///
    /// @param part from 1
    URI signPut(Upload upload, int part) throws IOException;

    /// What a client must trust for those addresses, in PEM; empty for the JDK's certificates.
    String trustedRoots() throws IOException;

    /// The most bytes that the [#copies] in use may have together.
    long copiedBytesMax();

    /// Returns copies of objects on this machine, and downloads those that it lacks.
    ObjectCopies copies(List<StoredObject> objects) throws IOException;
}
