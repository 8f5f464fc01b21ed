package dev.hypha.units.internal;

import dev.hypha.codec.CatalogueSet;
import dev.hypha.units.UnitException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Compares the functions and types of two versions by the rules of `functions.lock`. It needs no such file, because
/// the active version is what callers rely on.
record LockCheck(CatalogueSet active, CatalogueSet added) {
    private static final int NAMED_MAX = 5;
    private static final Pattern NAME = Pattern.compile("[\\p{javaJavaIdentifierPart}.]+");

    void refuseBreaks(String activeVersion, String addedVersion) {
        List<String> breaks = Stream.concat(brokenFunctions(), brokenTypes()).toList();
        if (!breaks.isEmpty()) {
            throw new UnitException("HYP-UNIT-007 " + addedVersion + " breaks the callers of " + activeVersion + ": "
                    + String.join("; ", breaks.subList(0, Math.min(breaks.size(), NAMED_MAX)))
                    + (breaks.size() > NAMED_MAX ? "; and " + (breaks.size() - NAMED_MAX) + " more" : "")
                    + ". Undo that, or activate it with --accept-changes");
        }
    }

    private Stream<String> brokenFunctions() {
        return active.functions().stream()
                .filter(each -> added.function(each.id()) == null)
                .filter(each -> added.functions().stream()
                        .noneMatch(it -> it.name().equals(each.name())
                                && it.traits().version() > each.traits().version()))
                .map(each -> "it has no function " + each);
    }

    /// Only the types of functions that both versions have count.
    private Stream<String> brokenTypes() {
        Set<String> used = new TreeSet<>();
        active.functions().stream()
                .filter(each -> added.function(each.id()) != null)
                .forEach(each -> collect(each.signature(), used));
        return used.stream().flatMap(name -> {
            @Nullable Class<?> now = added.wireTypes().get(name);
            Set<String> members = now == null ? Set.of() : membersOf(now, added);
            return now == null
                    ? Stream.empty() // what has contained it has changed
                    : membersOf(Objects.requireNonNull(active.wireTypes().get(name)), active).stream()
                            .filter(each -> !members.contains(each))
                            .map(each -> name + " has no '" + each + "'");
        });
    }

    private void collect(String text, Set<String> used) {
        NAME.matcher(text).results().map(MatchResult::group).forEach(name -> {
            @Nullable Class<?> type = active.wireTypes().get(name);
            if (type != null && used.add(name)) {
                membersOf(type, active).forEach(each -> collect(each, used));
            }
        });
    }

    /// The constants, subtypes or fields of a type, with the names that types have on the wire.
    private static Set<String> membersOf(Class<?> type, CatalogueSet catalogues) {
        Set<String> members = new TreeSet<>();
        if (catalogues.hasOwnFormat(type)) {
            return members;
        } else if (type.isSealed() && !type.isEnum()) {
            Stream.of(type.getPermittedSubclasses()).forEach(each -> members.add(onWire(each.getName(), catalogues)));
        } else if (!type.isEnum() && Modifier.isAbstract(type.getModifiers())) {
            catalogues.wireTypes().forEach((name, each) -> {
                if (each != type && type.isAssignableFrom(each)) {
                    members.add(name);
                }
            });
        }
        for (@Nullable Class<?> owner = type; owner != null && !isOfJdk(owner); owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                if (field.isEnumConstant()) {
                    members.add(field.getName());
                } else if (!type.isEnum() && (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
                    members.add(onWire(field.getGenericType().getTypeName(), catalogues) + " " + field.getName());
                }
            }
        }
        return members;
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getName().startsWith("java.");
    }

    private static String onWire(String javaType, CatalogueSet catalogues) {
        return NAME.matcher(javaType)
                .replaceAll(name -> Matcher.quoteReplacement(catalogues.wireTypes().entrySet().stream()
                        .filter(each -> each.getValue().getName().equals(name.group()))
                        .map(Map.Entry::getKey)
                        .findAny()
                        .orElse(name.group())));
    }
}
