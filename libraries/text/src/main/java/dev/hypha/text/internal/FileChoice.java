package dev.hypha.text.internal;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.StoredObject;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/// Which files below a folder or a prefix are read: the one rule for streams, tables and graphs. Its paths are
/// relative, with slashes.
///
/// @param startAt paths that sort before this one are left out
/// @param isStream a stream cannot take back what it has read, so it leaves out each name that looks unfinished
public record FileChoice(Optional<PathPattern> pattern, Folders folders, String startAt, boolean isStream) {
    /// The subfolders that are read.
    public enum Folders {
        NONE,
        /// Those named like `day=2026-03-01`.
        PARTITIONS,
        ALL,
        /// The pattern is matched against whole paths, and otherwise against names.
        BY_PATTERN
    }

    /// Receives the objects of a listing.
    @FunctionalInterface
    public interface Receiver {
        void accept(StoredObject object) throws IOException;
    }

    static String nameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    static String folderOf(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    /// Whether a folder is read, if its parent is.
    public boolean enters(String folder) {
        String name = nameOf(folder);
        return !(isStream ? UnfinishedFiles.has(name) : UnfinishedFiles.isHidden(name))
                && ((folder + "/").compareTo(startAt) >= 0 || startAt.startsWith(folder + "/"))
                && switch (folders) {
                    case NONE -> false;
                    case PARTITIONS -> name.indexOf('=') > 0;
                    case ALL -> true;
                    case BY_PATTERN -> pattern.orElseThrow().mayMatchIn(folder);
                };
    }

    /// Whether a file is read, if its folder is.
    public boolean takes(String file) {
        String name = nameOf(file);
        return file.compareTo(startAt) >= 0
                && (pattern.isEmpty() || pattern.get().matches(folders == Folders.BY_PATTERN ? file : name))
                && !isLeftOut(name);
    }

    private boolean isLeftOut(String name) {
        if (!isStream) {
            return UnfinishedFiles.isHidden(name);
        }
        String asked = pattern.map(each -> nameOf(each.toString())).orElse("");
        if (pattern.isEmpty() || (folders == Folders.BY_PATTERN && !UnfinishedFiles.has(asked))) {
            return UnfinishedFiles.has(name);
        }
        return (name.startsWith(".") && !asked.startsWith("."))
                || (asked.endsWith("*") && UnfinishedFiles.isInTransfer(name));
    }

    /// Whether a file and all its folders are read.
    public boolean covers(String file) {
        for (int end = file.indexOf('/'); end >= 0; end = file.indexOf('/', end + 1)) {
            if (!enters(file.substring(0, end))) {
                return false;
            }
        }
        return takes(file);
    }

    /// The fewest keys that one listing can ask for.
    ObjectStore.Range range(ObjectPath top) {
        boolean isAnchored = folders == Folders.NONE || folders == Folders.BY_PATTERN;
        String prefix = pattern.filter(_ -> isAnchored).map(PathPattern::prefix).orElse("");
        // Stores with real folders sort them in their own way, so only a part of the first name is safe to skip to.
        String after = startAt.replaceFirst("(?s)[^/]?(/.*)?\\z", "");
        return new ObjectStore.Range(
                top,
                prefix,
                after.startsWith(prefix) ? after : "",
                folders == Folders.BY_PATTERN ? pattern.orElseThrow().isDeep() : !isAnchored);
    }

    /// Passes on the chosen objects below a path page by page, or else the one that it names.
    ///
    /// @param logs learns of all keys that the store has listed
    /// @return whether there were any, chosen or not
    public boolean list(ObjectStore store, ObjectPath top, TableLogs logs, Receiver receiver) throws IOException {
        AtomicBoolean hasKeys = new AtomicBoolean();
        store.list(range(top), (objects, subfolders) -> {
            hasKeys.compareAndSet(false, !objects.isEmpty() || !subfolders.isEmpty());
            subfolders.forEach(each -> logs.noticeFolder(top.relativize(each)));
            for (StoredObject each : objects) {
                String below = top.relativize(each.path());
                logs.noticeFile(below);
                if (covers(below)) {
                    receiver.accept(each);
                }
            }
        });
        Optional<StoredObject> named = hasKeys.get() || top.key().isEmpty() ? Optional.empty() : store.stat(top);
        if (named.isPresent()) {
            receiver.accept(named.get());
        }
        return hasKeys.get() || named.isPresent();
    }
}
