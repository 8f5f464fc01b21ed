package dev.hypha.yaml.internal;

import java.util.Arrays;
import java.util.BitSet;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.scanner.Scanner;
import org.snakeyaml.engine.v2.scanner.ScannerImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.tokens.ScalarToken;
import org.snakeyaml.engine.v2.tokens.Token;

/// Replaces the tabs that separate the parts of a text, because the library refuses most of them though JSON and YAML
/// allow them. Tabs within values stay. So do those that indent a block, whose depth nobody can know: the library
/// refuses them by their line.
///
/// The library's scanner tells which tab is which, from a copy that has blanks in place of all of them. Positions
/// count code points.
final class Tabs {
    private final int[] text;

    /// The positions within values without quotes, whose further lines are indented like blocks.
    private final BitSet inPlain = new BitSet();

    /// The positions within other values.
    private final BitSet inLiteral = new BitSet();

    private final BitSet inBrackets = new BitSet();
    private final BitSet blockEntries = new BitSet();

    private Tabs(String text) {
        this.text = text.codePoints().toArray();
    }

    static String separatorsToBlanks(String text, LoadSettings settings) {
        Tabs tabs = new Tabs(text);
        tabs.scan(new ScannerImpl(settings, new StreamReader(settings, text.replace('\t', ' '))));
        return tabs.replace();
    }

    private void scan(Scanner scanner) {
        int brackets = 0;
        int opened = 0;
        try {
            while (scanner.hasNext()) {
                Token token = scanner.next();
                int start = token.getStartMark().map(Mark::getIndex).orElseThrow();
                switch (token.getTokenId()) {
                    case FlowMappingStart, FlowSequenceStart -> opened = brackets++ == 0 ? start : opened;
                    case FlowMappingEnd, FlowSequenceEnd -> {
                        if (brackets > 0 && --brackets == 0) {
                            inBrackets.set(opened, start);
                        }
                    }
                    case Key, BlockEntry -> blockEntries.set(start);
                    case Scalar -> addValue((ScalarToken) token, start);
                    default -> {}
                }
            }
        } catch (YamlEngineException | IllegalArgumentException e) {
            // The text has another mistake, which is reported when the result is read.
        }
        if (brackets > 0) {
            inBrackets.set(opened, text.length);
        }
    }

    private void addValue(ScalarToken value, int start) {
        int end = value.getEndMark().map(Mark::getIndex).orElseThrow();
        int content = start;
        if (value.getStyle() == ScalarStyle.LITERAL || value.getStyle() == ScalarStyle.FOLDED) {
            while (content < end && !isLineEnd(content)) {
                content++;
            }
        }
        (value.isPlain() ? inPlain : inLiteral).set(content, end);
    }

    private String replace() {
        for (int start = 0; start < text.length; start++) {
            int end = start;
            while (end < text.length && (text[end] == ' ' || text[end] == '\t')) {
                end++;
            }
            if (end > start && separates(start, end)) {
                Arrays.fill(text, start, end, ' ');
            }
            start = end;
        }
        return new String(text, 0, text.length);
    }

    /// Whether a run of blanks and tabs means the same as blanks alone.
    private boolean separates(int start, int end) {
        if (inLiteral.get(start)) {
            return false;
        }
        if (start > 0 && !isLineEnd(start - 1)) {
            return !inPlain.get(start);
        }
        if (inBrackets.get(start) || isLineEnd(end) || "#{[".indexOf(text[end]) >= 0) {
            return true;
        }
        return text[start] == ' ' && !blockEntries.get(end);
    }

    private boolean isLineEnd(int at) {
        return at == text.length || text[at] == '\n' || text[at] == '\r';
    }
}
