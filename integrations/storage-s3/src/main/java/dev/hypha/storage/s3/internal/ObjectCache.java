package dev.hypha.storage.s3.internal;

import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.internal.LocalDisk;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectStoreException;
import dev.hypha.spi.internal.ObjectStoreException.Kind;
import dev.hypha.spi.internal.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Keeps copies of objects on a local disk. When it is full, those go that were used longest ago. Thread safe.
final class ObjectCache {
    private final S3Settings settings;
    private final Map<StoredObject, Copy> copies = new LinkedHashMap<>(16, 0.75f, true);
    private @Nullable NodeFolder folder;

    private static final class Copy {
        final StoredObject object;
        final Path folder;
        final Path file;

        /// Lets one user download it while others wait.
        final ReentrantLock download = new ReentrantLock();

        int users;

        Copy(StoredObject object, Path parent) {
            this.object = object;
            this.folder = parent.resolve(UUID.randomUUID().toString());
            this.file = folder.resolve(ObjectPath.localNames(
                    object.path().bucket() + "/" + object.path().key()));
        }
    }

    ObjectCache(S3Settings settings) {
        this.settings = settings;
    }

    long limit() {
        return MemorySizes.parseBytes(settings.text(S3Library.CACHE_BYTES));
    }

    ObjectCopies lend(List<StoredObject> objects, ObjectStore store) throws IOException {
        List<Copy> lent = reserve(objects);
        try {
            Parallel.forEach(
                    lent.stream().filter(each -> Files.notExists(each.file)).toList(), each -> download(each, store));
        } catch (IOException | RuntimeException e) {
            release(lent);
            throw e;
        }
        return new ObjectCopies() {
            @Override
            public List<Path> paths() {
                return lent.stream().map(each -> each.file).toList();
            }

            @Override
            public void close() {
                release(lent);
            }
        };
    }

    private synchronized List<Copy> reserve(List<StoredObject> objects) throws IOException {
        long limit = limit();
        Set<StoredObject> needed = new HashSet<>(objects);
        copies.values().stream().filter(each -> each.users > 0).forEach(each -> needed.add(each.object));
        long bytes = needed.stream().mapToLong(StoredObject::size).sum();
        if (bytes > limit) {
            throw Kind.REFUSED.because(String.format(
                    Locale.ROOT,
                    "%s and the other objects in use have %,d bytes, and s3.cache-bytes is %,d; raise it, or name fewer objects",
                    objects.getFirst().path(),
                    bytes,
                    limit));
        }
        for (Copy each : List.copyOf(copies.values()).reversed()) {
            bytes += needed.contains(each.object) ? 0 : each.object.size();
            if (bytes > limit && !needed.contains(each.object)) {
                copies.remove(each.object);
                NodeFolder.deleteTree(each.folder);
            }
        }
        Path parent = folder();
        List<Copy> lent = objects.stream()
                .map(each -> copies.computeIfAbsent(each, _ -> new Copy(each, parent)))
                .toList();
        lent.forEach(each -> each.users++);
        return lent;
    }

    private synchronized void release(List<Copy> lent) {
        lent.forEach(each -> each.users--);
    }

    private Path folder() throws IOException {
        if (folder == null) {
            Path parent = settings.path(S3Library.CACHE_FOLDER).orElseGet(LocalDisk::defaultFolder);
            folder = NodeFolder.create(Files.createDirectories(parent).toRealPath(), ObjectCopies.FOLDER);
            Thread atExit = new Thread(folder::close);
            atExit.setContextClassLoader(ObjectCache.class.getClassLoader()); // or it would keep the caller's unit
            Runtime.getRuntime().addShutdownHook(atExit);
        }
        return folder.path();
    }

    private static void download(Copy copy, ObjectStore store) throws IOException {
        Path draft = copy.folder.resolve(".draft");
        copy.download.lock();
        try (InputStream in = store.open(copy.object, 0)) {
            if (Files.notExists(copy.file)) {
                Files.createDirectories(Objects.requireNonNull(copy.file.getParent()));
                Files.copy(in, draft, StandardCopyOption.REPLACE_EXISTING);
                Files.setLastModifiedTime(
                        draft, FileTime.fromMillis(0)); // readers take a new file for one that may still grow
                Files.move(draft, copy.file);
            }
        } catch (IOException e) {
            Files.deleteIfExists(draft);
            throw e instanceof ObjectStoreException
                    ? e
                    : new IOException(
                            copy.object.path() + " cannot be copied to " + copy.folder.getParent() + ": "
                                    + FileTrouble.of(e) + "; make room, or set s3.cache-folder",
                            e);
        } finally {
            copy.download.unlock();
        }
    }
}
