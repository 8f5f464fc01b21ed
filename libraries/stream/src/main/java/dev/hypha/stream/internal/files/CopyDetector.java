package dev.hypha.stream.internal.files;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Holds back a new file that repeats a known one. A rotation may be copying that one, and truncate it next: the copy
/// then claims its mark. If nothing like that happens for a while, the new file has events of its own.
final class CopyDetector {

    /// How many files with the same head are compared, the last changed first.
    private static final int COMPARED = 1024;

    /// After so many comparisons in one scan each file gets only one, as thousands may arrive with the same head.
    private static final int COMPARISONS_MAX = 20_000;

    /// What follows the name of a file, or its stem, in the name of its copy.
    private static final Pattern ADDITION = Pattern.compile("[^\\p{L}\\p{N}].*");

    private static final Pattern NUMBERED =
            Pattern.compile("(?i) (\\(\\d+\\)|(- )?copy( \\(?\\d+\\)?)?)(?=\\.\\w+$|$)");

    private final Map<Long, List<Cursor<?>>> originals = new HashMap<>();
    private final Set<Cursor<?>> copied = new HashSet<>();

    private int comparisons;

    void beginScan() {
        comparisons = 0;

        copied.clear();
    }

    /// Notes a file that is new or has changed.
    void touch(Cursor<?> cursor) {
        List<Cursor<?>> alike = originals.computeIfAbsent(cursor.head.hash(), _ -> new ArrayList<>(1));
        alike.remove(cursor);
        alike.addFirst(cursor);
        if (alike.size() > COMPARED) {
            alike.removeLast();
        }
    }

    void forget(Cursor<?> cursor) {
        originals.computeIfPresent(
                cursor.head.hash(), (_, alike) -> alike.remove(cursor) && alike.isEmpty() ? null : alike);
    }

    /// Whether a file has a waiting copy. It must not be read further then, or its mark might not fit the copy.
    boolean isCopied(Cursor<?> cursor) {
        return copied.contains(cursor);
    }

    /// Holds the files that a new one may repeat where they are, and returns whether there are any.
    boolean holdOriginals(long hash, OpenFile file) throws IOException {
        boolean found = false;
        for (Cursor<?> original : candidates(hash)) {
            if (mayRepeat(file, original)) {
                copied.add(original);
                found = true;
            }
        }
        return found;
    }

    /// The file that a new one repeats, if one of them is named after the other, as `a.bak` and `a (1)` are after `a`.
    Optional<Cursor<?>> namedOriginal(FileStat seen, long hash, OpenFile file) throws IOException {
        for (Cursor<?> original : candidates(hash)) {
            String name = original.seen().below();
            // A new log is no copy of the rotated one, though it has only their common first line so far.
            boolean isNamed = isNamedAfter(seen.below(), name)
                    || (isNamedAfter(name, seen.below()) && file.size() >= original.listedSize());
            if (isNamed && repeats(file, original).orElse(false)) {
                return Optional.of(original);
            }
        }
        return Optional.empty();
    }

    private static boolean isNamedAfter(String name, String original) {
        return (name.startsWith(original)
                        && ADDITION.matcher(name.substring(original.length())).matches())
                || NUMBERED.matcher(name).replaceFirst("").equals(original);
    }

    /// Whether a file is the beginning of a known one, or the other way round.
    boolean repeatsAny(long hash, OpenFile file) throws IOException {
        for (Cursor<?> original : candidates(hash)) {
            if (mayRepeat(file, original)) {
                return true;
            }
        }
        return false;
    }

    private List<Cursor<?>> candidates(long hash) {
        List<Cursor<?>> alike = originals.getOrDefault(hash, List.of());
        List<Cursor<?>> some = comparisons < COMPARISONS_MAX || alike.isEmpty() ? alike : alike.subList(0, 1);
        comparisons += some.size();
        return some;
    }

    /// Also true if that cannot be told; the next scan decides then. A compressed file is not unpacked for this.
    private static boolean mayRepeat(OpenFile file, Cursor<?> cursor) throws IOException {
        return file instanceof GzipFile
                || cursor.isPacked()
                || repeats(file, cursor).orElse(true);
    }

    /// Returns nothing if the original has been truncated or moved since the listing.
    private static Optional<Boolean> repeats(OpenFile file, Cursor<?> cursor) throws IOException {
        try (OpenFile original = cursor.seen().open()) {
            long common = Math.min(file.size(), original.size());
            boolean isEqual = Arrays.equals(file.before(common), original.before(common));
            return cursor.continuesIn(original) ? Optional.of(isEqual) : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }
}
