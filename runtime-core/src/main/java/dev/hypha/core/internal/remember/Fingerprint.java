package dev.hypha.core.internal.remember;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.core.internal.reach.Hashes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All that can change the results of a function, besides its arguments. It has no value in the clear.
///
/// @param parts a hash for each piece of code and each condition, by a name for people
/// @param hash of all parts
record Fingerprint(SortedMap<String, Long> parts, long hash) {
    private static final int NAMED_MAX = 8;
    private static final int DIGITS = 16;

    static Fingerprint of(Map<String, Long> parts) {
        SortedMap<String, Long> sorted = new TreeMap<>();
        parts.forEach((name, hash) -> sorted.merge(name.replace('\n', ' ').replace('\r', ' '), hash, Long::sum));
        return new Fingerprint(sorted, Hashes.of(text(sorted)));
    }

    static Fingerprint read(ByteBuffer stored) {
        return of(UTF_8.decode(stored)
                .toString()
                .lines()
                .collect(Collectors.toMap(
                        line -> line.substring(DIGITS + 1), line -> HexFormat.fromHexDigitsToLong(line, 0, DIGITS))));
    }

    /// A line for each part: its hash in hexadecimal digits, a space, and its name.
    ByteBuffer write() {
        return UTF_8.encode(text(parts));
    }

    private static String text(SortedMap<String, Long> parts) {
        StringBuilder text = new StringBuilder();
        parts.forEach((name, hash) -> text.append(HexFormat.of().toHexDigits(hash))
                .append(' ')
                .append(name)
                .append('\n'));
        return text.toString();
    }

    /// The same without some parts.
    Fingerprint only(Predicate<String> counts) {
        Map<String, Long> kept = new HashMap<>(parts);
        return kept.keySet().removeIf(counts.negate()) ? of(kept) : this;
    }

    /// The same with further parts.
    Fingerprint with(Map<String, Long> more) {
        Map<String, Long> all = new HashMap<>(parts);
        all.putAll(more);
        return more.isEmpty() ? this : of(all);
    }

    Fingerprint withoutTools() {
        return only(name -> PartKind.of(name) != PartKind.TOOL);
    }

    Fingerprint onlyCode() {
        return only(name -> PartKind.of(name) == PartKind.CODE);
    }

    /// The names of the parts that are edited, new or gone.
    List<String> differencesFrom(Fingerprint other) {
        return Stream.concat(parts.keySet().stream(), other.parts.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(parts.get(name), other.parts.get(name)))
                .toList();
    }

    /// Names the edited parts first, because new and unused ones mostly follow from them.
    String changesSince(Fingerprint earlier) {
        List<String> changes = new ArrayList<>();
        parts.forEach((name, now) -> {
            if (!earlier.parts.getOrDefault(name, now).equals(now)) {
                changes.add(name);
            }
        });
        parts.keySet().stream()
                .filter(name -> !earlier.parts.containsKey(name))
                .forEach(name -> changes.add(name + " (new)"));
        earlier.parts.keySet().stream()
                .filter(name -> !parts.containsKey(name))
                .forEach(name -> changes.add(name + " (gone)"));
        return changes.size() <= NAMED_MAX
                ? String.join(", ", changes)
                : String.join(", ", changes.subList(0, NAMED_MAX)) + " and " + (changes.size() - NAMED_MAX) + " more";
    }
}
