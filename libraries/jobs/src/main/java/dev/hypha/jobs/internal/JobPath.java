package dev.hypha.jobs.internal;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A file, a folder or a place in a bucket that a job uses.
///
/// @param text as the job has it, without a pattern
/// @param depth how many levels below it the job reads what others have put there
public record JobPath(String text, int depth) {
    private static final String BUCKET = "s3://";

    /// Operating systems give up at about this number.
    private static final int LINKS_MAX = 64;

    private static final Pattern KEY =
            Pattern.compile(".*(path|folder|(?<!pro)file|(?<!al)location)|secretfiles|refusedto");

    /// Whether an option holds a path, also one of an extension.
    ///
    /// @param key its name in lower case, without hyphens and underscores
    public static boolean isNamedBy(String key) {
        return KEY.matcher(key).matches();
    }

    /// An output, a store, or a single file.
    public static JobPath of(String text) {
        return new JobPath(text, 0);
    }

    /// An input with all below it, or with what a pattern can match there.
    public static JobPath input(String top, Optional<String> pattern) {
        return new JobPath(
                top,
                pattern.filter(it -> !it.contains("**"))
                        .map(it -> it.split("/", -1).length)
                        .orElse(Integer.MAX_VALUE));
    }

    private boolean isInBucket() {
        return text.strip().regionMatches(true, 0, BUCKET, 0, BUCKET.length());
    }

    /// Where it leads on this machine, as rules name it. That may be two places: some code drops `a/..` from a path,
    /// and the operating system first follows `a`. Servers of buckets differ in the same way.
    List<String> targets() {
        if (isInBucket()) {
            String rest = text.strip().substring(BUCKET.length());
            return Stream.of(rest, withoutDots(rest))
                    .map(BUCKET::concat)
                    .distinct()
                    .toList();
        }
        return places().stream().map(JobPath::withSlashes).toList();
    }

    private static String withoutDots(String key) {
        Deque<String> names = new ArrayDeque<>();
        for (String name : key.split("/", -1)) {
            if (name.equals("..")) {
                names.pollLast();
            } else if (!name.equals(".") && !name.isEmpty()) {
                names.add(name);
            }
        }
        return String.join("/", names);
    }

    private List<Path> places() {
        try {
            Path whole = Path.of(text).toAbsolutePath();
            return Stream.of(whole, whole.normalize())
                    .map(JobPath::real)
                    .distinct()
                    .toList();
        } catch (InvalidPathException e) {
            return List.of(); // nobody can open it
        }
    }

    private static String withSlashes(Path path) {
        return path.toString().replace(File.separatorChar, '/');
    }

    /// Unlike [Path#toRealPath], this also follows links to what does not exist yet.
    private static Path real(Path absolute) {
        Deque<Path> names = new ArrayDeque<>();
        absolute.forEach(names::add);
        Path at = Objects.requireNonNull(absolute.getRoot());
        for (int links = 0; !names.isEmpty(); ) {
            Path next = at.resolve(names.remove()).normalize();
            Optional<Path> target = links < LINKS_MAX ? targetOf(next) : Optional.empty();
            if (target.isPresent()) {
                links++;
                for (int i = target.get().getNameCount() - 1; i >= 0; i--) {
                    names.push(target.get().getName(i));
                }
                at = Objects.requireNonNullElse(target.get().getRoot(), at);
            } else {
                at = next;
            }
        }
        return at;
    }

    private static Optional<Path> targetOf(Path link) {
        try {
            return Files.isSymbolicLink(link) ? Optional.of(Files.readSymbolicLink(link)) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // it is gone
        }
    }

    /// Searches an input on this machine, through its links.
    ///
    /// @return where the first entry leads that fits a condition
    Optional<String> findBelow(Predicate<String> condition) {
        Map<Path, Integer> searched = new HashMap<>();
        return (isInBucket() ? List.<Path>of() : places())
                .stream()
                        .flatMap(top -> findBelow(top, depth, condition, searched).stream())
                        .findFirst();
    }

    private static Optional<String> findBelow(
            Path folder, int levels, Predicate<String> condition, Map<Path, Integer> searched) {
        if (searched.getOrDefault(folder, 0) >= levels || !Files.isDirectory(folder)) {
            return Optional.empty();
        }
        searched.put(folder, levels);
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            for (Path entry : entries) {
                Path place = Files.isSymbolicLink(entry) ? real(entry) : entry;
                Optional<String> found = Optional.of(withSlashes(place))
                        .filter(condition)
                        .or(() -> findBelow(place, levels - 1, condition, searched));
                if (found.isPresent()) {
                    return found;
                }
            }
            return Optional.empty();
        } catch (IOException | DirectoryIteratorException e) {
            return Optional.empty(); // the job cannot list it either
        }
    }
}
