package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.sql.duckdb.internal.child.ColumnFacts;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.internal.ReportDraft;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides once what the columns of a table are, from the facts of all its files on all nodes.
public final class TableTypes {
    private final List<TableFacts> nodes;
    private final Map<String, ColumnDecision> texts = new HashMap<>();

    private TableTypes(List<TableFacts> nodes, boolean signIsByFile) {
        this.nodes = nodes;
        List<ColumnFacts> all =
                nodes.stream().flatMap(each -> each.texts().stream()).toList();
        TableSigns signs = new TableSigns(all, signIsByFile);
        all.stream()
                .collect(Collectors.groupingBy(ColumnFacts::lowerName))
                .forEach((name, parts) -> texts.put(name, new ColumnDecision(parts, signs)));
    }

    /// Returns the columns of a table, and reports its notes.
    ///
    /// @param isOrdered whether the query depends on the order of a column's values
    /// @param dates learns which columns may hold dates in other forms than ISO, and may give them other types
    public static List<TableColumn> decide(
            Session session, List<TableFacts> nodes, Predicate<String> isOrdered, DateColumns dates, ReportDraft report)
            throws InterruptedException {
        nodes.forEach(each -> each.notes().forEach(report::note));
        TableTypes table = new TableTypes(nodes, false);
        List<TableColumn> columns = CommonTypes.of(session, table.parts(), report::noteOn).stream()
                .map(each -> table.withDates(each, dates, report))
                .toList();
        table.notes(columns, report::explainErrorsOf).forEach(report::note);
        for (TableColumn column : columns) {
            table.textOf(column)
                    .filter(_ -> column.type().equals("VARCHAR"))
                    .flatMap(ColumnDecision::quotedNumbers)
                    .map(ObjectCopies::withObjects)
                    .ifPresent(note -> {
                        report.explainErrorsOf(column.name(), note);
                        if (isOrdered.test(column.name())) {
                            report.note(note);
                        }
                    });
        }
        return columns.stream()
                .map(each -> table.textOf(each)
                        .filter(_ -> TableColumn.isNumber(each.type()))
                        .map(it -> each.withSigns(it.sharedSigns()))
                        .orElse(each))
                .toList();
    }

    private TableColumn withDates(TableColumn column, DateColumns dates, ReportDraft report) {
        // Only the texts of text files are read with formats.
        if (textOf(column).filter(ColumnDecision::mayHaveWrittenDates).isEmpty()
                || !(column.guessed() ? column.type().equals("VARCHAR") : TableColumn.isTime(column.type()))
                || nodes.stream()
                        .flatMap(each -> each.stored().stream())
                        .anyMatch(each -> each.key().equals(column.key()) && !TableColumn.isTime(each.type()))) {
            return column;
        }
        DateColumns.Reading reading = dates.readingOf(column);
        reading.note().ifPresent(note -> report.noteOn(column.name(), note));
        return reading.column();
    }

    /// Decides for one worker, because a node of an older release reads no facts, and sends no signs back.
    static TableFacts decidedAlone(TableFacts own) {
        TableTypes table = new TableTypes(List.of(own), true);
        List<TableColumn> parts = table.parts();
        return new TableFacts(
                parts,
                List.of(),
                List.of(),
                Stream.concat(own.notes().stream(), table.notes(parts, (_, _) -> {}).stream())
                        .toList());
    }

    private Optional<ColumnDecision> textOf(TableColumn column) {
        return Optional.ofNullable(texts.get(column.key()));
    }

    /// The columns, once for each type that they have; see [CommonTypes].
    private List<TableColumn> parts() {
        List<TableColumn> parts = new ArrayList<>();
        Map<String, ColumnDecision> rest = new HashMap<>(texts);
        for (TableFacts node : nodes) {
            parts.addAll(node.stored());
            node.texts().stream()
                    .flatMap(each -> Stream.ofNullable(rest.remove(each.lowerName())))
                    .flatMap(ColumnDecision::types)
                    .forEach(parts::add);
            parts.addAll(node.appended());
        }
        return parts;
    }

    /// Returns a few notes of each kind.
    ///
    /// @param all receives each note with its column
    private List<String> notes(List<TableColumn> columns, BiConsumer<String, String> all) {
        record Topic(Predicate<String> types, Function<ColumnDecision, Optional<String>> note) {}
        List<String> notes = new ArrayList<>();
        for (Topic topic : List.of(
                new Topic(TableColumn::isNumber, ColumnDecision::plus),
                new Topic(_ -> true, ColumnDecision::contradiction),
                new Topic(TableColumn::isNumber, ColumnDecision::doubt),
                new Topic("DOUBLE"::equals, ColumnDecision::rounding),
                new Topic("VARCHAR"::equals, ColumnDecision::whyText))) {
            List<String> ofTopic = new ArrayList<>();
            for (TableColumn column : columns) {
                textOf(column)
                        .filter(_ -> topic.types.test(column.type()))
                        .flatMap(topic.note)
                        .map(ObjectCopies::withObjects)
                        .ifPresent(note -> {
                            ofTopic.add(note);
                            all.accept(column.name(), note);
                        });
            }
            OpenTable.addSome(notes, ofTopic.stream());
        }
        return notes;
    }
}
