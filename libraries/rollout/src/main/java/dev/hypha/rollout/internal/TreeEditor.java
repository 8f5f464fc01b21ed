package dev.hypha.rollout.internal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Sets and removes keys in the text of a JSON or YAML document, and leaves all else as it is written. After each
/// change it reads the text again, and throws unless that has the intended values.
final class TreeEditor {
    private static final Pattern COMMA = Pattern.compile("(?s)(?:\\s++|/\\*.*?\\*/|(?://|#)[^\\n]*+)*+,");
    private static final Pattern REST_OF_LINE =
            Pattern.compile("[ \\t]*+(?:/\\*[^\\n]*?\\*/[ \\t]*+)?(?:(?://|#)[^\\r\\n]*+)?(?=\\r?\\n|\\z)");
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:y|n|yes|no|on|off|true|false|null)$)[A-Za-z_/][\\w./-]*");
    private static final Pattern ALIAS = Pattern.compile("[\\s,\\[]\\*\\w");

    /// Such as `58899e0`, which is more often the name of a commit than a number.
    private static final Pattern HASH = Pattern.compile("(?=.{7})\\d+[eE]\\d+");

    private final boolean isYaml;
    private final String lineEnd;
    private String text;
    private Span root;

    TreeEditor(String text, boolean isYaml) throws IOException {
        this.isYaml = isYaml;
        this.lineEnd = text.contains("\r\n") ? "\r\n" : "\n";
        this.text = !isYaml && text.isBlank() ? "{}" + lineEnd : text;
        this.root = isYaml ? YamlSpans.read(this.text) : JsonSpans.read(this.text);
    }

    String text() {
        return text;
    }

    Map<?, ?> values() {
        return (Map<?, ?>) root.value();
    }

    void set(KeyPath key, Object value) throws IOException {
        List<String> steps = key.stepsIn(values());
        Object typed = typed(value, key.valueIn(values()));
        if (!key.valueIn(values()).equals(Optional.of(typed))) {
            change(key, steps, Optional.of(typed));
        }
    }

    void remove(KeyPath key) throws IOException {
        if (key.valueIn(values()).isEmpty()) {
            return;
        }
        List<String> steps = key.stepsIn(values());
        if (at(values(), steps.subList(0, steps.size() - 1)).orElseThrow() instanceof List) {
            throw new IOException("'" + key + "' is an element of a list, and a repeated step would remove the next"
                    + " one too; set the whole list");
        }
        change(key, steps, Optional.empty());
    }

    /// A number or a boolean becomes a text where the document has a text of that kind, so that version 1.10 follows
    /// "1.9" as "1.10". Only a word such as "auto" gives way to a number.
    private Object typed(Object value, Optional<Object> old) {
        if (value instanceof Map<?, ?> map) {
            Map<String, Object> typed = new LinkedHashMap<>();
            map.forEach((key, each) -> typed.put(key.toString(), typed(each, child(old, key.toString()))));
            return typed;
        } else if (value instanceof List<?> list) {
            // The elements of a new list need not match the old ones by position, unless those are all alike.
            Optional<Object> model = child(old, "0")
                    .filter(first -> old.orElseThrow() instanceof List<?> all
                            && all.stream().allMatch(first.getClass()::isInstance));
            return list.stream().map(each -> typed(each, model)).toList();
        } else if (value instanceof String word) {
            // To a plan, `yes` and `0644` are texts.
            boolean isLiteral = isYaml
                    && old.filter(before -> before instanceof Literal && !before.equals(Literal.NULL))
                            .isPresent()
                    && YamlSpans.isOwnLiteral(word);
            return isLiteral ? new Literal(word) : word;
        }
        String written = value.toString();
        boolean isText = old.orElse(Literal.NULL) instanceof String before
                ? (value instanceof Boolean
                        ? before.matches("(?i)true|false")
                        : before.matches("(?s).*\\d.*") || written.matches(".*(\\.\\d*0|[eE].*)"))
                : HASH.matcher(written).matches()
                        && !Literal.isNumber(old.orElse("").toString());
        return isText ? written : new Literal(written);
    }

    private void change(KeyPath key, List<String> steps, Optional<Object> value) throws IOException {
        Object intended = with(Optional.of(values()), steps, value);
        boolean hasAliases = isYaml && ALIAS.matcher(text).find();
        rewrite(root, steps, intended);
        try {
            root = isYaml ? YamlSpans.read(text) : JsonSpans.read(text);
        } catch (IOException e) {
            throw cannotChange(key);
        }
        // The aliases of a changed value change with it.
        if (!(hasAliases ? at(values(), steps).equals(value) : values().equals(intended))) {
            throw cannotChange(key);
        }
    }

    private static IOException cannotChange(KeyPath key) {
        return new IOException("'" + key + "' cannot be changed where it is written, for example because it has an"
                + " anchor or is merged from an anchor; use 'content' to replace the document");
    }

    private static Object with(Optional<Object> node, List<String> steps, Optional<Object> value) {
        String step = steps.getFirst();
        Optional<Object> next =
                steps.size() == 1 ? value : Optional.of(with(child(node, step), steps.subList(1, steps.size()), value));
        if (node.orElse("") instanceof List<?> list) {
            List<Object> copy = new ArrayList<>(list);
            copy.set(Integer.parseInt(step), next.orElseThrow());
            return copy;
        }
        Map<Object, Object> copy = new LinkedHashMap<>(node.orElse("") instanceof Map<?, ?> map ? map : Map.of());
        next.ifPresentOrElse(present -> copy.put(step, present), () -> copy.remove(step));
        return copy;
    }

    private static Optional<Object> at(Object node, List<String> steps) {
        Optional<Object> found = Optional.of(node);
        for (String step : steps) {
            found = child(found, step);
        }
        return found;
    }

    private static Optional<Object> child(Optional<Object> node, String step) {
        return switch (node.orElse("")) {
            case Map<?, ?> map -> Optional.ofNullable(map.get(step));
            case List<?> list
            when step.matches("\\d{1,9}") && Integer.parseInt(step) < list.size() ->
                Optional.of(list.get(Integer.parseInt(step)));
            default -> Optional.empty();
        };
    }

    // ---- the text

    /// Follows the steps as far as they are written out, and changes the text there.
    private void rewrite(Span parent, List<String> steps, Object intended) {
        Optional<Object> wanted = child(Optional.of(intended), steps.getFirst());
        Optional<Span.Member> member = parent.member(steps.getFirst());
        if (member.isEmpty()) {
            wanted.ifPresent(value -> insert(parent, steps.getFirst(), value));
        } else if (wanted.isEmpty()) {
            delete(parent, member.get());
        } else if (steps.size() == 1
                || member.get().value().members().isEmpty()
                || wanted.get().equals(Map.of())) {
            replace(parent, member.get(), wanted.get());
        } else {
            rewrite(member.get().value(), steps.subList(1, steps.size()), wanted.get());
        }
    }

    private void replace(Span parent, Span.Member member, Object value) {
        Span old = member.value();
        boolean isBlockEntry = parent.isBlock() && parent.value() instanceof Map;
        if (isBlockEntry
                && isBlock(value)
                && !text.substring(member.keyEnd(), old.start()).contains("&")) {
            splice(member.keyEnd(), old.end(), afterKey(value, indentOf(member)));
        } else if (isBlockEntry
                && old.isBlock()
                && !text.substring(member.keyEnd(), old.start()).contains("&")) {
            splice(member.keyEnd(), old.end(), ": " + inline(value));
        } else {
            boolean isQuoted = old.start() < old.end() && "\"'".indexOf(text.charAt(old.start())) >= 0;
            boolean needsBlank = isYaml && text.charAt(old.start() - 1) > ' ' && old.start() == old.end();
            splice(old.start(), old.end(), (needsBlank ? " " : "") + (isQuoted ? json(value) : inline(value)));
        }
    }

    private void insert(Span map, String key, Object value) {
        if (map.members().isEmpty() && map.isBlock()) {
            text += (text.isEmpty() || text.endsWith("\n") ? "" : lineEnd)
                    + inline(key)
                    + afterKey(value, "")
                    + lineEnd;
            return;
        } else if (map.members().isEmpty()) {
            splice(map.start() + 1, map.start() + 1, lineEnd + "  " + inline(key) + ": " + inline(value) + lineEnd);
            return;
        }
        Span.Member last = map.members().getLast();
        int end = last.value().end();
        if (map.isBlock()) {
            int at = endOfLine(end).orElse(end);
            splice(at, at, lineEnd + indentOf(last) + inline(key) + afterKey(value, indentOf(last)));
            return;
        }
        String entry = inline(key) + ": " + inline(value);
        Optional<Integer> comma = afterComma(end);
        Optional<Integer> lineEnds = endOfLine(comma.orElse(end)).filter(_ -> beginsLine(last));
        if (lineEnds.isPresent()) {
            splice(lineEnds.get(), lineEnds.get(), lineEnd + indentOf(last) + entry + (comma.isPresent() ? "," : ""));
            splice(end, end, comma.isPresent() ? "" : ",");
        } else {
            splice(end, end, ", " + entry);
        }
    }

    private void delete(Span map, Span.Member member) {
        int index = map.members().indexOf(member);
        Optional<Integer> comma =
                map.isBlock() ? Optional.empty() : afterComma(member.value().end());
        int end = comma.orElse(member.value().end());
        if (beginsLine(member) && endOfLine(end).isPresent()) {
            int next = text.indexOf('\n', endOfLine(end).orElseThrow());
            splice(startOfLine(member), next < 0 ? text.length() : next + 1, "");
        } else if (index + 1 < map.members().size()) {
            splice(member.start(), map.members().get(index + 1).start(), "");
        } else {
            splice(member.start(), end, "");
        }
        if (!map.isBlock() && comma.isEmpty() && index > 0) {
            int before = afterComma(map.members().get(index - 1).value().end()).orElseThrow();
            splice(before - 1, text.startsWith(" }", before) ? before + 1 : before, "");
        }
    }

    private static boolean isBlock(Object value) {
        return value instanceof Map<?, ?> map && !map.isEmpty();
    }

    /// The colon and the value of an entry in a block of YAML.
    private String afterKey(Object value, String indent) {
        return isBlock(value)
                ? ((Map<?, ?>) value)
                        .entrySet().stream()
                                .map(each -> lineEnd + indent + "  " + inline(each.getKey())
                                        + afterKey(Objects.requireNonNull(each.getValue()), indent + "  "))
                                .collect(Collectors.joining("", ":", ""))
                : ": " + inline(value);
    }

    private String inline(Object value) {
        return isYaml && value instanceof String word && PLAIN.matcher(word).matches() ? word : json(value);
    }

    /// With a blank after each colon, which older readers of YAML need.
    private static String json(Object value) {
        return switch (value) {
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(each -> json(each.getKey()) + ": " + json(Objects.requireNonNull(each.getValue())))
                        .collect(Collectors.joining(", ", "{", "}"));
            case List<?> list -> list.stream().map(TreeEditor::json).collect(Collectors.joining(", ", "[", "]"));
            default -> Texts.json(value);
        };
    }

    private Optional<Integer> afterComma(int from) {
        return endOf(COMMA, from);
    }

    /// Where the line ends, if only blanks and a comment follow.
    private Optional<Integer> endOfLine(int from) {
        return endOf(REST_OF_LINE, from);
    }

    private Optional<Integer> endOf(Pattern pattern, int from) {
        Matcher matcher = pattern.matcher(text).region(from, text.length());
        return matcher.lookingAt() ? Optional.of(matcher.end()) : Optional.empty();
    }

    private int startOfLine(Span.Member member) {
        return text.lastIndexOf('\n', member.start() - 1) + 1;
    }

    private boolean beginsLine(Span.Member member) {
        return text.substring(startOfLine(member), member.start()).isBlank();
    }

    private String indentOf(Span.Member member) {
        return text.substring(startOfLine(member), member.start()).replaceAll("[^\\t]", " ");
    }

    private void splice(int start, int end, String replacement) {
        text = text.substring(0, start) + replacement + text.substring(end);
    }
}
