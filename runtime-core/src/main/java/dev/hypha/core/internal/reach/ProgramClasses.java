package dev.hypha.core.internal.reach;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.FieldInstruction;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads classes without loading them, and knows which are the program's own. Names have slashes. Not thread safe.
final class ProgramClasses {
    static final String SUFFIX = ".class";

    private static final String HYPHA = "dev/hypha/";

    /// They come with each release of Hypha, and change no result.
    private static final Pattern SUPPORT = Pattern.compile("(org/slf4j|ch/qos/logback|org/apache/fory|org/jspecify)/");

    /// The start of a published package's name, which tells the libraries in a fat jar from the program.
    private static final Pattern PUBLISHER = Pattern.compile(
            "((com|org|net|edu|dev|info|io|ai|ch|de|it|uk)/[^/]+|javax|jakarta|kotlinx?|scala|okhttp3|okio|picocli)/");

    private static final Pattern CALLS = Pattern.compile("(.*)Calls(\\$.*)?");
    private static final ClassFile PARSER =
            ClassFile.of(ClassFile.DebugElementsOption.DROP_DEBUG, ClassFile.LineNumbersOption.DROP_LINE_NUMBERS);

    private final Archives archives;
    private final String function;
    private final Archive home;
    private final Set<Archive> ownArchives = new LinkedHashSet<>();
    private final Map<String, Optional<Archive>> places = new HashMap<>();
    private final Map<String, Optional<ClassModel>> parsed = new HashMap<>();
    private final Map<String, Set<String>> supertypes = new HashMap<>();

    /// @param function the class of a function's descriptor
    ProgramClasses(Archives archives, String function) {
        this.archives = archives;
        this.function = function;
        home = placeOf(function).orElseThrow(() -> new IllegalStateException(function + " has no class file"));
    }

    Optional<Archive> placeOf(String name) {
        return places.computeIfAbsent(
                name,
                _ -> name.startsWith("java/") || name.startsWith("[")
                        ? Optional.empty()
                        : archives.holding(name + SUFFIX));
    }

    /// Whether a file is part of Hypha, whose samples and tests have functions in its packages too.
    boolean isOfHypha(String name, Archive place) {
        return name.startsWith(HYPHA)
                ? !function.startsWith(HYPHA) || !place.equals(home) || name.contains("/internal/")
                : SUPPORT.matcher(name).lookingAt();
    }

    boolean isOfHypha(String name) {
        return placeOf(name).filter(place -> isOfHypha(name, place)).isPresent();
    }

    /// Whether a class is in the archive of the function.
    boolean isAtHome(String name) {
        return placeOf(name).filter(home::equals).isPresent();
    }

    private boolean isOwn(String name, Archive place) {
        return !isOfHypha(name, place)
                && (groupOf(name).equals(groupOf(function))
                        || (place.equals(home) && !PUBLISHER.matcher(name).lookingAt()));
    }

    /// Such as `com/example/` or `shop/`.
    static String groupOf(String name) {
        Matcher publisher = PUBLISHER.matcher(name);
        return publisher.lookingAt() ? publisher.group() : name.substring(0, name.indexOf('/') + 1);
    }

    Optional<ClassModel> own(String name) {
        return parsed.computeIfAbsent(
                name,
                _ -> placeOf(name).filter(place -> isOwn(name, place)).map(place -> {
                    ownArchives.add(place);
                    return parse(name, place);
                }));
    }

    /// Whether [#own] would find a class. Its archive does not count as own for that.
    boolean wouldBeOwn(String name) {
        return placeOf(name).filter(place -> isOwn(name, place)).isPresent();
    }

    static ClassModel parse(String name, Archive place) {
        return PARSER.parse(Archives.unchecked(() -> place.read(name + SUFFIX)));
    }

    /// Those in which own classes were found so far.
    Set<Archive> ownArchives() {
        return ownArchives;
    }

    /// All own classes of those archives, by name.
    List<ClassModel> allOwn() {
        Set<String> names = new TreeSet<>();
        for (Archive place : ownArchives) {
            archives.inputsOf(place).stream()
                    .filter(file -> file.endsWith(SUFFIX) && isOwn(file, place))
                    .forEach(file -> names.add(file.substring(0, file.length() - SUFFIX.length())));
        }
        return names.stream()
                .flatMap(name -> own(name).filter(type -> nameOf(type).equals(name)).stream())
                .toList();
    }

    /// Whether Hypha's processor has written a class, so that it can differ between releases.
    boolean isGenerated(String name) {
        Matcher calls = CALLS.matcher(name);
        return withSupertypes(calls.matches() ? calls.group(1) + "Catalogue" : name)
                .contains("dev/hypha/spi/Catalogue");
    }

    boolean isFunction(String name) {
        return withSupertypes(name).contains("dev/hypha/spi/FunctionDescriptor")
                || withSupertypes(name).contains("dev/hypha/spi/ProcessFunction");
    }

    /// A class, and its supertypes up to the first ones that are not own.
    Set<String> withSupertypes(String name) {
        @Nullable Set<String> known = supertypes.get(name);
        if (known != null) {
            return known;
        }
        Set<String> all = new LinkedHashSet<>(List.of(name));
        supertypes.put(name, all);
        own(name).ifPresent(type -> {
            type.superclass().ifPresent(parent -> all.addAll(withSupertypes(parent.asInternalName())));
            type.interfaces().forEach(parent -> all.addAll(withSupertypes(parent.asInternalName())));
        });
        return all;
    }

    List<ClassModel> ownWithSupertypes(String name) {
        return withSupertypes(name).stream().flatMap(each -> own(each).stream()).toList();
    }

    /// The declaration of an own field.
    Optional<FieldModel> fieldOf(FieldInstruction access) {
        return ownWithSupertypes(access.owner().asInternalName()).stream()
                .flatMap(type -> type.fields().stream())
                .filter(field -> field.fieldName().equalsString(access.name().stringValue()))
                .findFirst();
    }

    static String nameOf(ClassModel type) {
        return type.thisClass().asInternalName();
    }

    static String ownerOf(MethodModel method) {
        return nameOf(method.parent().orElseThrow());
    }

    /// Name and descriptor.
    static String selectorOf(MethodModel method) {
        return method.methodName().stringValue() + method.methodType().stringValue();
    }
}
