package dev.hypha.sql.internal;

import dev.hypha.NodeId;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The report of a query that is running. Not thread safe.
public final class ReportDraft {
    /// The node of steps in the process in which the query began.
    public static final String HERE = "here";

    private static final int ERROR_NOTES_MAX = 5;

    private final Map<List<String>, SqlReport.Missing> missing = new LinkedHashMap<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private final Map<String, String> columnsByNote = new LinkedHashMap<>();
    private final Set<String> notesOnErrors = new LinkedHashSet<>();
    private final List<SqlReport.Step> steps = new ArrayList<>();

    public void missing(String table, String source, String reason) {
        missing.putIfAbsent(List.of(table, source), new SqlReport.Missing(table, source, reason));
    }

    public void missing(String table, NodeId node, String reason) {
        missing(table, "node " + node, reason);
    }

    public void note(String text) {
        notes.add(text);
    }

    /// Adds a note, which also explains the errors of a query that names a column.
    public void noteOn(String column, String text) {
        note(text);
        explainErrorsOf(column, text);
    }

    public void explainErrorsOf(String column, String text) {
        columnsByNote.put(text, column);
    }

    /// Adds a note to an error, whichever columns the query names.
    public void explainErrors(String text) {
        notesOnErrors.add(text);
    }

    /// Adds the notes on some columns to an error, which has no report. They stand above its place in the query.
    public SqlException explained(SqlException error, Predicate<String> isNamed) {
        String added = Stream.concat(
                        notesOnErrors.stream(),
                        columnsByNote.entrySet().stream()
                                .filter(each -> isNamed.test(each.getValue()))
                                .map(Map.Entry::getKey))
                .limit(ERROR_NOTES_MAX)
                .map(note -> "\nnote: " + note)
                .collect(Collectors.joining());
        if (added.isEmpty()) {
            return error;
        }
        String reason = error.reason();
        int place = reason.endsWith("^") ? reason.lastIndexOf("\nline ") : -1;
        int end = place < 0 ? reason.length() : place;
        return error.kind().because(reason.substring(0, end).stripTrailing() + added + reason.substring(end));
    }

    /// Records work that has just ended.
    public void step(String node, String work, long rows, long bytes, long begunNanos) {
        steps.add(new SqlReport.Step(node, work, rows, bytes, Duration.ofNanos(System.nanoTime() - begunNanos)));
    }

    /// Throws if a part of a table is missing, and there is no other one: an empty result would look like an answer.
    public void requireSome(String table, boolean hasParts) {
        missing.values().stream()
                .filter(each -> !hasParts && each.table().equals(table))
                .findFirst()
                .ifPresent(first -> {
                    throw SqlException.Kind.INCOMPLETE.because("no part of a table could be read: " + first.text());
                });
    }

    /// Throws if anything is missing.
    public void requireComplete() {
        if (!missing.isEmpty()) {
            throw SqlException.Kind.INCOMPLETE.because("the query is strict, and "
                    + missing.values().stream().map(SqlReport.Missing::text).collect(Collectors.joining("; ")));
        }
    }

    public SqlReport report(boolean truncated) {
        return new SqlReport(List.copyOf(missing.values()), List.copyOf(notes), steps, truncated);
    }
}
