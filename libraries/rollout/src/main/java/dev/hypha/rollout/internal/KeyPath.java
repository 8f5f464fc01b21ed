package dev.hypha.rollout.internal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A key as a plan names it. Dots and `[0]` lead into maps and lists, but keys may contain these signs too, so the
/// document decides: the reading that gets furthest in it counts. What is new is divided at the dots of the outermost
/// key, while each key of a nested map stays whole.
///
/// @param parts the outermost key, and those of the nested maps
record KeyPath(List<String> parts) {
    private static final Pattern INDEX = Pattern.compile("\\[(\\d{1,9})]|\\.(\\d{1,9})(?=$|[.\\[])");

    /// How far a document has the key.
    ///
    /// @param steps the keys and indexes that lead to `value`
    /// @param length how much of the key's text they cover
    private record Match(List<String> steps, int length, Object value) {}

    static KeyPath of(String key) {
        return new KeyPath(List.of(key));
    }

    /// The values of nested maps, each with its path.
    static Map<KeyPath, Object> leaves(Map<?, ?> nested) {
        Map<KeyPath, Object> leaves = new LinkedHashMap<>();
        nested.forEach((key, value) -> {
            if (value instanceof Map<?, ?> inner && !inner.isEmpty()) {
                leaves(inner).forEach((rest, leaf) -> {
                    List<String> parts = new ArrayList<>(rest.parts());
                    parts.addFirst(key.toString());
                    leaves.put(new KeyPath(parts), leaf);
                });
            } else {
                leaves.put(of(key.toString()), value);
            }
        });
        return leaves;
    }

    @Override
    public String toString() {
        return String.join(".", parts);
    }

    Optional<Object> valueIn(Object root) {
        return Optional.of(match(root)).filter(match -> rest(match).isEmpty()).map(Match::value);
    }

    /// The keys and indexes that lead to the value, including those that the document does not have yet.
    List<String> stepsIn(Object root) throws IOException {
        Match match = match(root);
        String rest = rest(match);
        List<String> steps = new ArrayList<>(match.steps());
        if (rest.isEmpty()) {
            return steps;
        }
        String reached = toString().substring(0, match.length());
        if (match.value() instanceof List<?> list) {
            throw new IOException("'" + this + "' cannot be set, because '" + reached + "' is a list of " + list.size()
                    + "; name an element that it has, as in " + reached + "[0], or set the whole list");
        } else if (rest.startsWith("[") || !(match.value() instanceof Map || Literal.NULL.equals(match.value()))) {
            throw new IOException("'" + this + "' cannot be set, because '" + reached + "' is "
                    + (rest.startsWith("[") ? "no list" : "a single value") + "; add it to 'remove' to replace it");
        }
        int covered = match.length() + 1; // with the dot that follows
        for (int i = 0; i < parts.size(); i++) {
            String part = parts.get(i);
            int from = match.steps().isEmpty() ? 0 : Math.max(0, covered);
            if (from <= part.length()) {
                steps.addAll(i == 0 ? List.of(part.substring(from).split("\\.", -1)) : List.of(part.substring(from)));
            }
            covered -= part.length() + 1;
        }
        return steps;
    }

    /// The text that is not covered, beginning with a dot or a bracket.
    private String rest(Match match) {
        return match.steps().isEmpty() ? "." + this : toString().substring(match.length());
    }

    private Match match(Object root) {
        return furthest(new Match(List.of(), 0, root));
    }

    private Match furthest(Match from) {
        String rest = rest(from);
        List<Match> next = new ArrayList<>();
        Matcher index = INDEX.matcher(rest);
        if (from.value() instanceof List<?> list && index.lookingAt()) {
            int element = Integer.parseInt(index.group(1) == null ? index.group(2) : index.group(1));
            if (element < list.size() && list.get(element) != null) {
                next.add(step(from, Integer.toString(element), rest.length() - index.end(), list.get(element)));
            }
        } else if (from.value() instanceof Map<?, ?> map && rest.startsWith(".")) {
            for (int end = rest.length(); end > 0; end--) {
                Object value = end == rest.length() || ".[".indexOf(rest.charAt(end)) >= 0
                        ? map.get(rest.substring(1, end))
                        : null;
                if (value != null) {
                    next.add(step(from, rest.substring(1, end), rest.length() - end, value));
                }
            }
        }
        Match best = from;
        for (Match each : next) {
            Match deeper = furthest(each);
            // Beside {"a.b": 1}, the key a.b.c is new below a. Beside {"a": 1}, it is a mistake.
            boolean isBeside = each.steps().getLast().contains(".")
                    && !rest(each).isEmpty()
                    && !(each.value() instanceof Map || each.value() instanceof List);
            if (!isBeside && (best.equals(from) || deeper.length() > best.length())) {
                best = deeper;
            }
        }
        return best;
    }

    private Match step(Match from, String key, int left, Object value) {
        List<String> steps = new ArrayList<>(from.steps());
        steps.add(key);
        return new Match(steps, toString().length() - left, value);
    }
}
