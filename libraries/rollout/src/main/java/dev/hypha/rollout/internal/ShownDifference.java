package dev.hypha.rollout.internal;

import dev.hypha.rollout.spi.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Makes a difference fit for a dry run: hides secrets, and reduces long texts to the lines that differ.
final class ShownDifference {
    private static final int WHOLE_LENGTH_MAX = 2000;
    private static final int LINES_MAX = 100;
    private static final int LINE_LENGTH_MAX = 500;
    private static final int CONTEXT = 40;

    /// One of the two texts.
    ///
    /// @param shown the same lines as they may be printed
    private record Side(List<String> lines, List<String> shown) {
        static Side of(Optional<String> text, boolean hides) {
            List<String> lines =
                    text.map(present -> List.of(present.split("\n", -1))).orElse(List.of());
            return new Side(lines, hides ? Secrets.hideInLines(lines) : lines);
        }

        /// The numbers of the lines that the other side lacks, or of all in the range if only their order differs.
        List<Integer> missingIn(Side other, int start, int commonEnd) {
            Map<String, Integer> spare = new HashMap<>();
            other.lines
                    .subList(start, other.lines.size() - commonEnd)
                    .forEach(line -> spare.merge(line, 1, Integer::sum));
            List<Integer> range =
                    IntStream.range(start, lines.size() - commonEnd).boxed().toList();
            List<Integer> missing = new ArrayList<>();
            for (int line : range) {
                if (spare.merge(lines.get(line), -1, Integer::sum) < 0) {
                    missing.add(line);
                }
            }
            return missing.isEmpty() && lines.size() == other.lines.size() ? range : missing;
        }

        String print(List<Integer> numbers, Side other, List<Integer> others) {
            return IntStream.range(0, Math.min(LINES_MAX, numbers.size()))
                            .mapToObj(i -> (lines.size() > 1 ? "line " + (numbers.get(i) + 1) + ": " : "")
                                    + excerpt(
                                            shown.get(numbers.get(i)),
                                            i < others.size() ? other.shown.get(others.get(i)) : ""))
                            .collect(Collectors.joining("\n"))
                    + (numbers.size() > LINES_MAX ? "\nand " + (numbers.size() - LINES_MAX) + " more lines" : "");
        }
    }

    private ShownDifference() {}

    static Step.Difference of(Step.Difference whole, boolean hides) {
        String what = hides ? Secrets.hideInAddresses(whole.what()) : whole.what();
        // The name of a key is followed by " in " and its document.
        if (hides && Secrets.isSecret(whole.what().replaceFirst("(?s)(^| in )\\w+:/.*", ""))) {
            return new Step.Difference(
                    what, whole.before().map(_ -> Secrets.HIDDEN), whole.after().map(_ -> Secrets.HIDDEN));
        }
        Side before = Side.of(whole.before(), hides);
        Side after = Side.of(whole.after(), hides);
        if (Math.max(
                        whole.before().orElse("").length(),
                        whole.after().orElse("").length())
                <= WHOLE_LENGTH_MAX) {
            return new Step.Difference(
                    what,
                    whole.before().map(_ -> String.join("\n", before.shown())),
                    whole.after().map(_ -> String.join("\n", after.shown())));
        }
        int start = common(before.lines(), after.lines());
        int end = common(
                before.lines().subList(start, before.lines().size()).reversed(),
                after.lines().subList(start, after.lines().size()).reversed());
        List<Integer> removed = before.missingIn(after, start, end);
        List<Integer> added = after.missingIn(before, start, end);
        return new Step.Difference(
                what,
                whole.before().map(_ -> before.print(removed, after, added)),
                whole.after().map(_ -> after.print(added, before, removed)));
    }

    private static int common(List<String> one, List<String> other) {
        int mismatch = Arrays.mismatch(one.toArray(), other.toArray());
        return mismatch < 0 ? one.size() : mismatch;
    }

    /// A long line begins shortly before its first difference.
    private static String excerpt(String line, String counterpart) {
        int from = line.length() <= LINE_LENGTH_MAX
                ? 0
                : Math.max(0, Arrays.mismatch(line.toCharArray(), counterpart.toCharArray()) - CONTEXT);
        if (from > 0 && Character.isLowSurrogate(line.charAt(from))) {
            from--;
        }
        return (from > 0 ? "..." : "") + Texts.cut(line.substring(from), LINE_LENGTH_MAX);
    }
}
