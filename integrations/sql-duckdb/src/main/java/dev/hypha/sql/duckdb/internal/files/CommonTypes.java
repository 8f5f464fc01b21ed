package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.process.Session;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the columns of a table from those of all its files, so that it does not matter which node has which.
final class CommonTypes {
    private static final String TEXT = "VARCHAR";
    private static final String NOTHING = "\"NULL\"";
    private static final String SIMPLE = "(?:TIME(?:STAMP)? WITH TIME ZONE|DECIMAL\\(\\d+,\\d+\\)|\\w+)(?:\\[\\d*])*+";
    private static final Pattern INNERMOST = Pattern.compile(
            "STRUCT\\((?:\\w+ T(?:, )?)++\\)|MAP\\(T, T\\)".replaceAll("\\bT\\b", Matcher.quoteReplacement(SIMPLE)));

    private CommonTypes() {}

    /// Returns the columns of the table.
    ///
    /// @param parts the columns of each file; equal ones need not be repeated
    static List<TableColumn> of(Session session, List<TableColumn> parts, BiConsumer<String, String> notes)
            throws InterruptedException {
        List<TableColumn> columns = new ArrayList<>();
        for (List<TableColumn> same : parts.stream()
                .collect(Collectors.groupingBy(TableColumn::key, LinkedHashMap::new, Collectors.toList()))
                .values()) {
            String name = same.getFirst().name();
            String stored = ofStored(session, typesOf(same.stream().filter(each -> !each.guessed())));
            String type =
                    typesOf(same.stream().filter(TableColumn::guessed)).stream().reduce(stored, TableColumn::common);
            List<String> all = typesOf(same.stream());
            if (type.contains(TEXT)
                    && all.stream()
                            .anyMatch(each ->
                                    !each.contains(TEXT) && !each.startsWith("STRUCT") && !each.contains(NOTHING))) {
                notes.accept(
                        name,
                        "the column " + name + " compares as text, because its files have the types "
                                + new TreeSet<>(all) + "; declare its type, or convert it with try_cast");
            } else if (type.equals("DOUBLE")
                    && same.stream()
                            .anyMatch(each -> !each.guessed() && each.type().matches("U?(BIG|HUGE)INT"))) {
                notes.accept(
                        name,
                        "the column " + name
                                + " rounds whole numbers of 16 digits and more, because its files have the types "
                                + new TreeSet<>(all) + "; write all with the same type");
            }
            columns.add(new TableColumn(
                    name,
                    type.isEmpty() && same.stream().anyMatch(each -> each.type().equals(NOTHING)) ? NOTHING : type,
                    same.stream().anyMatch(TableColumn::guessed),
                    same.stream().anyMatch(TableColumn::lacksOffset),
                    Map.of()));
        }
        return columns;
    }

    private static List<String> typesOf(Stream<TableColumn> columns) {
        return columns.map(TableColumn::type)
                .filter(each -> !each.isEmpty() && !each.equals(NOTHING))
                .distinct()
                .toList();
    }

    /// DuckDB's choice, or text if it has none.
    private static String ofStored(Session session, List<String> types) throws InterruptedException {
        if (types.size() <= 1) {
            return types.isEmpty() ? "" : types.getFirst();
        }
        if (!types.stream().allMatch(CommonTypes::isSafe) || types.contains(TEXT)) {
            return TEXT;
        }
        List<String> values =
                types.stream().map(each -> "CAST(NULL AS " + each + ")").toList();
        // A union also forces the types of elements and fields together.
        String query = types.stream().allMatch(each -> each.endsWith("]"))
                        || types.stream().allMatch(each -> each.matches("(?s)(STRUCT|MAP).*\\)"))
                ? String.join(" UNION ALL SELECT ", values)
                : "coalesce(" + String.join(", ", values) + ")";
        try {
            return session.describe(Session.Statement.of("SELECT " + query, List.of()))
                    .getFirst()
                    .type();
        } catch (SqlException e) {
            if (e.kind() != SqlException.Kind.WRONG) {
                throw e;
            }
            return TEXT;
        }
    }

    /// Whether a text is nothing but a type. Those that other nodes name become parts of statements.
    static boolean isSafe(String type) {
        String rest = type.replaceAll("\"[^\"]*\"", "q");
        for (Matcher inner = INNERMOST.matcher(rest); inner.find(); inner.reset(rest)) {
            rest = inner.replaceAll("X");
        }
        return rest.matches(SIMPLE);
    }
}
