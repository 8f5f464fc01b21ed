package dev.hypha.yaml.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.LoadSettingsBuilder;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/// Reads a text in YAML or JSON into a tree. No objects are constructed from it.
public final class YamlDocument {
    private static final Logger LOG = LoggerFactory.getLogger(YamlDocument.class);

    /// A comment as Java has it. In `http://host` and `views/*`, no blank precedes the slash.
    private static final Pattern FOREIGN_COMMENT = Pattern.compile("(?<![^\\s,{\\[\uFEFF])/[/*].*");

    private static final Pattern FOREIGN_BLOCK = Pattern.compile("(?s)(?<![^\\s\uFEFF])/\\*.{0,5000}?\\*/");

    private final LoadSettings settings;
    private final List<String> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private YamlDocument(LoadSettings settings) {
        this.settings = settings;
    }

    /// Reads a text. A tag that does no harm is logged as a warning.
    ///
    /// @param rules the reader's own settings, with the label that names the text in messages
    /// @param problems receives a sentence, beginning with `line`, for each tag that would lose a part of a value
    /// @return empty if the text has only blanks and comments
    /// @throws YamlEngineException if it is no YAML, or nested too deeply
    public static Optional<Node> read(String text, LoadSettingsBuilder rules, Consumer<String> problems) {
        // The library fails if its buffer ends between the two halves of a character such as an emoji.
        YamlDocument document =
                new YamlDocument(rules.setBufferSize(text.length() + 1).build());
        Optional<Node> root;
        try {
            root = document.compose(text);
        } catch (YamlEngineException e) {
            document.refuseForeignComments(text);
            document.refuseNonBreakingSpaces(text);
            throw explain(e, text);
        }
        if (root.orElse(null) instanceof ScalarNode) { // a comment and the line below it may pass as one text
            document.refuseForeignComments(text);
        }
        document.problems.forEach(problems);
        for (String each : document.warnings) {
            LOG.warn("HYP-TEXT-002 {}: {}", document.settings.getLabel(), each);
        }
        return root;
    }

    private Optional<Node> compose(String text) {
        try {
            return composeExactly(text);
        } catch (YamlEngineException e) {
            if (text.indexOf('\t') < 0) {
                throw e;
            }
            return composeExactly(Tabs.separatorsToBlanks(text, settings));
        }
    }

    private Optional<Node> composeExactly(String text) {
        problems.clear();
        warnings.clear();
        try {
            return new CheckingComposer(text, settings, problems::add, warnings::add).getSingleNode();
        } catch (IllegalArgumentException e) { // such as an escape for a character that does not exist
            throw new YamlEngineException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Blames comments only if the text can be read without them, because their signs also occur within values.
    private void refuseForeignComments(String text) {
        Matcher comment = FOREIGN_COMMENT.matcher(text);
        if (!comment.find()) {
            return;
        }
        String bare = FOREIGN_COMMENT
                .matcher(FOREIGN_BLOCK.matcher(text).replaceAll(""))
                .replaceAll("");
        if (hasKeysAndValues(bare)) {
            throw new YamlEngineException("line " + lineAt(text, comment.start()) + " has a comment that begins with "
                    + comment.group().substring(0, 2) + ", which JSON and YAML do not know; begin each line of a"
                    + " comment with #, or remove it");
        }
    }

    /// Text that is copied from a web page often has these, and they look like blanks.
    private void refuseNonBreakingSpaces(String text) {
        int first = text.indexOf('\u00A0');
        if (first >= 0 && hasKeysAndValues(text.replace('\u00A0', ' '))) {
            throw new YamlEngineException("line " + lineAt(text, first) + " has a non-breaking space (U+00A0), which"
                    + " YAML does not take for a blank; replace all of them with blanks");
        }
    }

    private boolean hasKeysAndValues(String text) {
        try {
            return new YamlDocument(settings).compose(text).orElse(null) instanceof MappingNode;
        } catch (YamlEngineException e) {
            return false;
        }
    }

    private static YamlEngineException explain(YamlEngineException failure, String text) {
        if (failure instanceof ReaderException special) {
            return new YamlEngineException("line %d has the character U+%04X, which YAML does not allow; remove it"
                    .formatted(lineAt(text, text.indexOf(special.getCodePoint())), special.getCodePoint()));
        }
        if (failure instanceof MarkedYamlEngineException marked
                && (marked.getContext() + " " + marked.getProblem())
                        .matches("(?s).*(scanning a tag|scanning an alias|undefined alias|undefined tag).*")) {
            return new YamlEngineException("put a value that begins with ! or * in quotes: " + marked.getMessage());
        }
        return failure;
    }

    private static long lineAt(String text, int index) {
        return (text.substring(0, Math.max(index, 0)) + ".").lines().count();
    }
}
