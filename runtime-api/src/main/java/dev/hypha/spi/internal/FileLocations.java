package dev.hypha.spi.internal;

import dev.hypha.spi.FileContent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the texts by which programs name files: a path, or `s3://bucket/key`.
public final class FileLocations {
    private static final Pattern OTHER_ADDRESS = Pattern.compile("\\s*([A-Za-z][A-Za-z0-9+.-]+):(//|(?<=[Ss]3:)/).*");

    private static final Set<String> KNOWN_BUCKETS = ConcurrentHashMap.newKeySet();
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private FileLocations() {}

    /// Some stores create a mistyped bucket for a write, or answer as if they were overloaded.
    static void checkBucket(ObjectPath target) throws IOException {
        if (!KNOWN_BUCKETS.contains(target.bucket())) {
            PatientStore.change(store -> store.checkReading(target));
            KNOWN_BUCKETS.add(target.bucket());
        }
    }

    /// A folder may have that name, so it is no failure.
    static void warnIfMeantForBucket(Path target) {
        if (target.toString().contains("/s3:/") && !HAS_WARNED.getAndSet(true)) {
            NodeLog.of(FileLocations.class)
                    .warn(
                            "HYP-FILE-005 {} is a file of this machine; to save an object, pass s3://... as a String"
                                    + " and not as a Path",
                            target);
        }
    }

    /// Returns the path of what is not in a bucket.
    ///
    /// @throws IllegalArgumentException for any other address, which would otherwise become a folder such as `gs:`
    public static Path pathOf(String location) {
        Matcher address = OTHER_ADDRESS.matcher(location);
        if (address.matches()) {
            throw new IllegalArgumentException("a location must be a path, or begin with s3:// and its two slashes; it"
                    + " began with " + address.group(1) + ":" + address.group(2));
        }
        return Path.of(location);
    }

    /// Returns a prefix. Slashes count once, as in a path, since programs join a name to one that may end with a slash.
    public static ObjectPath prefixOf(String location) {
        ObjectPath prefix = parse(location);
        return new ObjectPath(prefix.bucket(), withSingleSlashes(prefix.key()));
    }

    private static String withSingleSlashes(String key) {
        return key.replaceAll("\\A/+|(?<=/)/+", "");
    }

    private static ObjectPath parse(String location) {
        try {
            return ObjectPath.parse(location);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("a location in a bucket " + e.getMessage(), e);
        }
    }

    /// A key may end with a space.
    private static ObjectPath objectOf(String location) {
        String bucket = parse(location).bucket();
        String[] parts = location.split("/", 4);
        if (parts.length < 4 || location.endsWith("/")) {
            throw new IllegalArgumentException(location + " is a prefix, and no object; add the name of a file");
        }
        return new ObjectPath(bucket, withSingleSlashes(parts[3]));
    }

    public static FileContent at(String location) {
        return ObjectPath.is(location)
                ? PlacedFile.ofProgram(objectOf(location))
                : PlacedFile.ofProgram(pathOf(location));
    }

    public static List<FileContent> list(String location) throws IOException {
        if (ObjectPath.is(location)) {
            return PatientStore.ask(store -> objectsIn(prefixOf(location), store));
        }
        try (Stream<Path> all = Files.list(pathOf(location))) {
            return all.filter(Files::isRegularFile)
                    .map(FileContent::of)
                    .sorted(Comparator.comparing(FileContent::name))
                    .toList();
        }
    }

    private static List<FileContent> objectsIn(ObjectPath prefix, ObjectStore store) throws IOException {
        Map<String, FileContent> byName = new TreeMap<>();
        Set<ObjectPath> deeper = new HashSet<>();
        store.list(new ObjectStore.Range(prefix, "", "", false), (objects, folders) -> {
            objects.forEach(each -> byName.put(each.path().name(), PlacedFile.ofProgram(each)));
            folders.stream().limit(1).forEach(deeper::add);
            ObjectStore.checkListed(prefix, byName.size());
        });
        if (byName.isEmpty() && deeper.isEmpty()) {
            throw new NoSuchFileException(prefix.toString(), null, "no key begins with '" + prefix.prefix() + "'");
        } else if (byName.isEmpty()) {
            NodeLog.of(FileLocations.class)
                    .warn(
                            "HYP-FILE-001 {} has only objects with a further slash in their keys, which DataFile.list"
                                    + " leaves out; name a longer prefix, such as {}",
                            prefix,
                            deeper.iterator().next());
        }
        return List.copyOf(byName.values());
    }

    /// Saves a file, and returns its target.
    public static FileContent save(FileContent file, String location) throws IOException {
        if (!ObjectPath.is(location)) {
            Path target = pathOf(location).toAbsolutePath();
            file.saveAs(target);
            return FileContent.of(target);
        }
        ObjectPath target = objectOf(location);
        PlacedFile.of(file).saveAs(target);
        return PlacedFile.ofProgram(target);
    }
}
