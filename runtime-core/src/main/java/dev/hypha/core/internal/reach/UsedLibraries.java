package dev.hypha.core.internal.reach;

import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The libraries that code uses, directly or through others. Each counts as a whole, because libraries find much of
/// themselves by reflection. Not thread safe.
final class UsedLibraries {
    private static final Pattern CLASS_NAME = Pattern.compile("([a-z]\\w*+\\.){1,20}[A-Z][\\w$]*");
    private static final Pattern LOADING = Pattern.compile("(?i)forName|load|find|instan|create|resolve|isPresent");

    private final Archives archives;
    private final ProgramClasses classes;
    private final Set<String> seen = new HashSet<>();
    private final Set<Library> used = new HashSet<>();
    private boolean readsResources;
    private boolean drawsRandomNumbers;

    /// @param prefix of its files in a fat jar; otherwise empty
    private record Library(Archive archive, String prefix) {}

    UsedLibraries(Archives archives, ProgramClasses classes) {
        this.archives = archives;
        this.classes = classes;
    }

    boolean readsResources() {
        return readsResources;
    }

    boolean drawsRandomNumbers() {
        return drawsRandomNumbers;
    }

    /// Follows those of the classes that belong to libraries.
    ///
    /// @return the own classes that these use, such as providers of their services
    Set<String> follow(Collection<String> names) {
        Set<String> own = new TreeSet<>();
        Queue<String> unread = new ArrayDeque<>(
                names.stream().filter(name -> classes.own(name).isEmpty()).toList());
        while (!unread.isEmpty()) {
            String name = unread.remove();
            if (!seen.add(name) || classes.isOfHypha(name)) {
                continue;
            }
            if (classes.own(name).isPresent()) {
                own.add(name);
            } else {
                classes.placeOf(name).ifPresent(place -> {
                    add(place, name);
                    read(ProgramClasses.parse(name, place), unread);
                });
            }
        }
        return own;
    }

    private void add(Archive place, String file) {
        used.add(new Library(place, classes.ownArchives().contains(place) ? ProgramClasses.groupOf(file) : ""));
    }

    private void read(ClassModel type, Queue<String> unread) {
        if (type.flags().has(AccessFlag.ABSTRACT) && type.flags().has(AccessFlag.PUBLIC)) {
            unread.addAll(archives.providersOf(ProgramClasses.nameOf(type)));
        }
        List<String> named = new ArrayList<>();
        boolean loadsClasses = false;
        for (PoolEntry entry : type.constantPool()) {
            if (entry instanceof ClassEntry other) {
                unread.add(other.asInternalName());
            } else if (entry instanceof StringEntry text
                    && CLASS_NAME.matcher(text.stringValue()).matches()) {
                named.add(text.stringValue().replace('.', '/'));
            } else if (entry instanceof MemberRefEntry member) {
                String name = member.name().stringValue();
                loadsClasses |= member.type().stringValue().contains("(")
                        && LOADING.matcher(name).find();
                readsResources |= name.startsWith("getResource") || name.equals("getBundle");
                drawsRandomNumbers |= name.startsWith("random")
                        || member.owner().asInternalName().endsWith("Random")
                        || member.owner().asInternalName().endsWith("RandomGenerator");
            }
        }
        // Otherwise they are only names, as in Jackson's list of the classes that it refuses.
        if (loadsClasses) {
            unread.addAll(named);
        }
    }

    /// For code that can load any class.
    void addAll() {
        for (Archive place : archives.all()) {
            boolean hasOwn = classes.ownArchives().contains(place);
            classFiles(new Library(place, ""))
                    .filter(file -> !hasOwn
                            || classes.own(file.substring(0, file.lastIndexOf('.')))
                                    .isEmpty())
                    .forEach(file -> add(place, file));
        }
    }

    private Stream<String> files(Library library) {
        return archives.inputsOf(library.archive).stream()
                .filter(file -> file.startsWith(library.prefix) && !classes.isOfHypha(file, library.archive));
    }

    private Stream<String> classFiles(Library library) {
        return files(library).filter(file -> file.endsWith(ProgramClasses.SUFFIX) && !file.startsWith("META-INF/"));
    }

    /// A library is named by its top package, because the name and the place of its jar change no result.
    void addHashes(Map<String, Long> parts) {
        for (Library library : used) {
            String name = classFiles(library)
                    .map(file -> file.substring(0, Math.max(0, file.lastIndexOf('/'))))
                    .min(Comparator.comparingInt(String::length))
                    .orElse("");
            String content = files(library)
                    .map(file -> file + " " + Archives.unchecked(() -> library.archive.checksum(file)))
                    .collect(Collectors.joining("\n"));
            parts.merge("library " + name.replace('/', '.'), Hashes.of(content), Long::sum);
        }
    }
}
