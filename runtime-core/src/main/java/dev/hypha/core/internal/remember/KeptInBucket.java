package dev.hypha.core.internal.remember;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.internal.FilePlace;
import dev.hypha.spi.internal.ObjectFile;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.PatientStore;
import dev.hypha.spi.internal.PlacedFile;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.spi.internal.Thresholds;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The files of remembered results as objects, which are known again by their ETags.
final class KeptInBucket implements ResultHome.KeptFiles {
    private static final String BY_ETAG = "3";

    /// Beyond so many files, a scope lists all, which takes one request for a thousand.
    private static final int ASKED_MAX = Thresholds.of(32, 1);

    private final ObjectPath prefix;
    private Map<ObjectPath, StoredObject> listed = Map.of();
    private long asked;

    KeptInBucket(ObjectPath prefix) {
        this.prefix = prefix;
    }

    private ObjectPath pathOf(String id, String number, String name) {
        return prefix.resolve(String.join("/", id, number, name));
    }

    private static Mark markOf(StoredObject object) {
        return new Mark(BY_ETAG, object.size() + "-" + URLEncoder.encode(object.etag(), UTF_8));
    }

    @Override
    public Mark keep(PlacedFile file, String id, String number) throws IOException {
        return markOf(file.rememberAs(pathOf(id, number, file.name())));
    }

    @Override
    public Optional<FilePlace> find(Mark mark, String id, String number, String name) throws IOException {
        if (!mark.version().equals(BY_ETAG)) {
            throw ResultFiles.ofLaterRelease();
        }
        ObjectPath path = pathOf(id, number, name);
        Predicate<StoredObject> isKept = object -> markOf(object).equals(mark);
        Optional<StoredObject> object = Optional.ofNullable(listed().get(path)).filter(isKept);
        if (object.isEmpty()) {
            object = PatientStore.ask(store -> store.stat(path)).filter(isKept);
        }
        return object.map(ObjectFile::new);
    }

    private synchronized Map<ObjectPath, StoredObject> listed() {
        if (asked++ == ASKED_MAX) {
            try {
                listed = PatientStore.ask(store -> store.list(prefix)).stream()
                        .collect(Collectors.toMap(StoredObject::path, each -> each));
            } catch (IOException e) {
                // They may be too many, so it goes on asking for each.
            }
        }
        return listed;
    }
}
