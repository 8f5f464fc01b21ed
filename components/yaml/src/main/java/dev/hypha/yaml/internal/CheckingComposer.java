package dev.hypha.yaml.internal;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.comments.CommentLine;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/// Builds the tree of a text, limits its depth, and reports unknown tags. No reader looks at tags, so
/// `selector: !spot` would otherwise be an empty selector.
final class CheckingComposer extends Composer {
    /// Far more than any reader has a meaning for, and far less than a thread's stack can take.
    private static final int DEPTH_MAX = 200;

    /// The tags of YAML itself that change nothing of what a reader sees.
    private static final Set<String> KNOWN =
            Set.of("str", "int", "float", "bool", "null", "timestamp", "map", "seq", "set", "omap", "merge");

    /// The keys of jobs, plans and policies whose values would select the opposite without a `!`.
    private static final Set<String> SELECTORS =
            Set.of("selector", "replacement", "node-labels", "principals", "functions", "permissions");

    private final Consumer<String> problems;
    private final Consumer<String> warnings;
    private int depth;

    /// Whether this is below a key such as `x-notes`, which is read only as far as aliases refer to it.
    private boolean isAside;

    private int anchorsAbove;

    /// Whether the last key was one of [#SELECTORS].
    private boolean isSelector;

    CheckingComposer(String text, LoadSettings settings, Consumer<String> problems, Consumer<String> warnings) {
        super(settings, new ParserImpl(settings, new StreamReader(settings, text)));
        this.problems = problems;
        this.warnings = warnings;
    }

    @Override
    protected Node composeScalarNode(Optional<Anchor> anchor, List<CommentLine> comments) {
        ScalarEvent scalar = (ScalarEvent) parser.peekEvent();
        scalar.getTag().ifPresent(tag -> check(tag, anchor, !mayBeNegation(scalar, tag)));
        return super.composeScalarNode(anchor, comments);
    }

    /// Some libraries write a bare `!` before texts in quotes.
    private boolean mayBeNegation(ScalarEvent scalar, String tag) {
        return tag.equals("!")
                ? scalar.isPlain()
                : (isSelector || scalar.getValue().isEmpty());
    }

    @Override
    protected SequenceNode composeSequenceNode(Optional<Anchor> anchor) {
        return nested(anchor, () -> super.composeSequenceNode(anchor));
    }

    @Override
    protected Node composeMappingNode(Optional<Anchor> anchor) {
        return nested(anchor, () -> super.composeMappingNode(anchor));
    }

    @Override
    protected Node composeKeyNode(MappingNode mapping) {
        isAside &= depth > 1;
        isSelector = false;
        Node key = super.composeKeyNode(mapping);
        isAside |=
                depth == 1 && key instanceof ScalarNode name && name.getValue().startsWith("x-");
        isSelector = key instanceof ScalarNode named
                && SELECTORS.contains(named.getValue().toLowerCase(Locale.ROOT));
        return key;
    }

    /// The library follows `!!merge` for ever if a mapping merges one that it is a part of.
    @Override
    protected MappingNode asMappingNode(Node node) {
        MappingNode merged = super.asMappingNode(node);
        if (merged.hasMergeTag()) {
            throw new YamlEngineException(line() + " merges keys and values into themselves");
        }
        return merged;
    }

    private <T> T nested(Optional<Anchor> anchor, Supplier<T> content) {
        if (depth == DEPTH_MAX) {
            throw new YamlEngineException(line() + " is nested too deeply, by more than " + DEPTH_MAX + " levels");
        }
        ((CollectionStartEvent) parser.peekEvent()).getTag().ifPresent(tag -> check(tag, anchor, !isSelector));
        int anchors = anchor.isPresent() ? 1 : 0;
        depth++;
        anchorsAbove += anchors;
        T node = content.get();
        anchorsAbove -= anchors;
        isSelector = false;
        depth--;
        return node;
    }

    private void check(String tag, Optional<Anchor> anchor, boolean isHarmless) {
        boolean isOfYaml = tag.startsWith(Tag.PREFIX);
        String name = isOfYaml ? tag.substring(Tag.PREFIX.length()) : tag;
        if (isOfYaml && KNOWN.contains(name)) {
            return;
        }
        String found = line() + " has '" + (isOfYaml ? "!!" : "") + name + "', which YAML takes for a tag";
        if (isHarmless || (isAside && anchorsAbove == 0 && anchor.isEmpty())) {
            warnings.accept(found + "; it is ignored, so remove it");
        } else {
            problems.accept(found + " and not for a part of the value; put the whole value in quotes, as in \"!spot\"");
        }
    }

    private String line() {
        Event next = parser.peekEvent();
        return "line " + next.getStartMark().map(mark -> mark.getLine() + 1).orElse(0);
    }
}
