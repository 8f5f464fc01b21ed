package dev.hypha.rollout.internal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/// Reads a YAML document. It uses the parser's events, because the library's tree does not say where an alias is.
final class YamlSpans {
    private static final int DEPTH_MAX = 200;
    private static final long VALUES_MAX = 2_000_000;
    private static final Pattern ANCHOR = Pattern.compile("&\\S+[ \\t]*");

    /// Booleans and numbers as only YAML writes them, in version 1.1 or 1.2.
    private static final Pattern OWN_LITERAL =
            Pattern.compile("(?i)yes|no|on|off|[-+]?(0\\d+|0[xob][\\da-f_]+|\\d+_[\\d_]+|\\.\\d+|\\.inf)|\\+[\\d.]+");

    private final String text;
    private final Parser parser;
    private final Map<String, Anchored> anchors = new HashMap<>();
    private long values;

    /// The latest mark, as the library counts (in characters) and as a `String` does.
    private int lastCharacter;

    private int lastOffset;

    private record Anchored(Object value, long size) {}

    private YamlSpans(String text) {
        LoadSettings settings = LoadSettings.builder()
                .setBufferSize(text.length() + 1)
                .setCodePointLimit(Integer.MAX_VALUE)
                .build();
        this.text = text;
        this.parser = new ParserImpl(settings, new StreamReader(settings, text));
    }

    static Span read(String text) throws IOException {
        try {
            return new YamlSpans(text).document();
        } catch (YamlEngineException | IllegalArgumentException e) { // its message would quote the document
            throw new IOException("the document is not valid YAML"
                    + (e instanceof MarkedYamlEngineException marked
                            ? marked.getProblemMark()
                                    .map(mark -> " in line " + (mark.getLine() + 1))
                                    .orElse("")
                            : ""));
        }
    }

    static boolean isOwnLiteral(String text) {
        return OWN_LITERAL.matcher(text).matches();
    }

    private Span document() throws IOException {
        parser.next();
        Span empty = new Span(Map.of(), text.length(), text.length(), true, List.of());
        if (parser.next().getEventId() == Event.ID.StreamEnd) {
            return empty;
        }
        Span root = value(0);
        parser.next();
        if (!parser.checkEvent(Event.ID.StreamEnd)) {
            throw new IOException("the file has several YAML documents; use 'content' to replace it");
        } else if (root.start() == root.end()) {
            return empty;
        } else if (!(root.value() instanceof Map)) {
            throw new IOException("the YAML document has no keys; use 'content' to replace it");
        }
        return root;
    }

    private Span value(int depth) throws IOException {
        long before = values++;
        if (depth > DEPTH_MAX || values > VALUES_MAX) {
            throw new IOException("the YAML document is nested too deeply, or its aliases make it too large");
        }
        NodeEvent event = (NodeEvent) parser.next();
        int start = offset(event.getStartMark());
        int end = offset(event.getEndMark());
        if (event instanceof AliasEvent alias) {
            Anchored anchored = Optional.ofNullable(anchors.get(alias.getAlias().getValue()))
                    .orElseThrow(() -> new IOException("the YAML document has an alias without an anchor"));
            values += anchored.size();
            return Span.single(anchored.value(), start, end);
        }
        Matcher anchor = ANCHOR.matcher(text).region(start, text.length());
        if (event.getAnchor().isPresent() && anchor.lookingAt()) {
            start = Math.min(end, anchor.end()); // a new value keeps the anchor
        }
        Span span = event instanceof ScalarEvent scalar
                ? Span.single(
                        scalar(scalar),
                        start,
                        start + text.substring(start, end).stripTrailing().length())
                : collection((CollectionStartEvent) event, start, depth);
        event.getAnchor().ifPresent(name -> anchors.put(name.getValue(), new Anchored(span.value(), values - before)));
        return span;
    }

    private static Object scalar(ScalarEvent scalar) {
        String value = scalar.getValue();
        if (!scalar.isPlain() || scalar.getTag().isPresent()) {
            return value;
        } else if (value.matches("|~|null|Null|NULL")) {
            return Literal.NULL;
        }
        return Literal.isNumber(value) || value.matches("(?i)true|false") || isOwnLiteral(value)
                ? new Literal(value)
                : value;
    }

    private Span collection(CollectionStartEvent event, int start, int depth) throws IOException {
        boolean isMap = event.getEventId() == Event.ID.MappingStart;
        List<Span.Member> members = new ArrayList<>();
        while (!parser.checkEvent(isMap ? Event.ID.MappingEnd : Event.ID.SequenceEnd)) {
            Span first = value(depth + 1);
            members.add(
                    isMap
                            ? new Span.Member(first.value().toString(), first.start(), first.end(), value(depth + 1))
                            : Span.Member.element(members.size(), first));
        }
        int end = offset(parser.next().getEndMark());
        return new Span(
                isMap
                        ? map(members)
                        : members.stream().map(each -> each.value().value()).toList(),
                start,
                event.isFlow() ? end : members.getLast().value().end(), // a block's mark is after the next comments
                !event.isFlow(),
                members);
    }

    private static Map<Object, Object> map(List<Span.Member> members) throws IOException {
        Map<Object, Object> map = new LinkedHashMap<>();
        for (Span.Member each : members) {
            if (map.put(each.key(), each.value().value()) != null) {
                throw new IOException("the YAML document has the key '" + Texts.cut(each.key(), 80) + "' twice");
            }
        }
        Object merged = map.remove("<<");
        for (Object each : merged instanceof List<?> list
                ? list
                : Optional.ofNullable(merged).stream().toList()) {
            if (each instanceof Map<?, ?> inherited) {
                inherited.forEach(map::putIfAbsent);
            }
        }
        return map;
    }

    private int offset(Optional<Mark> mark) {
        int character = mark.orElseThrow().getIndex();
        lastOffset = text.offsetByCodePoints(lastOffset, character - lastCharacter);
        lastCharacter = character;
        return lastOffset;
    }
}
