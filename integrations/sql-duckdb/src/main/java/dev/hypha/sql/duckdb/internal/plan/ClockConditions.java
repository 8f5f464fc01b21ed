package dev.hypha.sql.duckdb.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.sql.Column;
import dev.hypha.sql.duckdb.internal.process.Session;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Lets conditions with the clock choose rows before a query runs. Beside `day = current_date - 1` it puts the same
/// condition with constants, for the earliest or the latest time at which the query can run. That changes no result.
final class ClockConditions {
    private static final Set<String> DATES = Set.of("current_date", "today");
    private static final Set<String> TIMES = Set.of("current_timestamp", "now", "get_current_timestamp");

    /// A later time gives them no earlier value, so what holds in between holds at one of the ends.
    private static final Pattern MONOTONE = Pattern.compile("[+-]|to_\\w+s|trunc|date_trunc");

    private ClockConditions() {}

    /// Changes the tree of a query.
    ///
    /// @param columns a column such as `current_date` hides the clock
    static void add(ParsedQuery query, List<Column> columns, Session session) throws InterruptedException {
        Instant now = Instant.now();
        Duration remaining = session.deadline().remaining();
        if (remaining.toDays() > 0
                || columns.stream().anyMatch(each -> Trees.key(each.name()).matches("current_(date|timestamp)"))) {
            return;
        }
        for (JsonNode select : Trees.all(query.tree())
                .filter(node -> Trees.has(node, "where_clause"))
                .toList()) {
            List<JsonNode> conditions = new ArrayList<>(Trees.conjuncts(select.path("where_clause")));
            for (JsonNode each :
                    conditions.stream().filter(ClockConditions::holdsAtAnEnd).toList()) {
                conditions.add(Trees.joined(
                                "OR", List.of(at(each, now, session), at(each, now.plus(remaining), session)))
                        .orElseThrow());
                ((ObjectNode) select)
                        .set("where_clause", Trees.joined("AND", conditions).orElseThrow());
            }
        }
    }

    private static String nameOf(JsonNode node) {
        return Trees.isOfClass(node, "FUNCTION")
                ? Trees.function(node)
                : Trees.bareName(node)
                        .filter(name -> name.startsWith("current_"))
                        .orElse("");
    }

    private static boolean isClock(JsonNode node) {
        return DATES.contains(nameOf(node)) || TIMES.contains(nameOf(node));
    }

    private static boolean holdsAtAnEnd(JsonNode condition) {
        List<String> clocks = Trees.all(condition)
                .filter(ClockConditions::isClock)
                .map(ClockConditions::nameOf)
                .toList();
        if (clocks.isEmpty() || Trees.all(condition).anyMatch(node -> Trees.isOfClass(node, "SUBQUERY"))) {
            return false;
        }
        Stream<String> functions = Trees.all(condition)
                .filter(node -> Trees.isOfClass(node, "FUNCTION") && !isClock(node))
                .map(Trees::function);
        return DATES.containsAll(clocks)
                ? functions.allMatch(PartitionFilter.FUNCTIONS::contains)
                : clocks.size() == 1
                        && condition.path("type").asText().matches("COMPARE_(LESS|GREATER)THAN.*")
                        && functions.allMatch(MONOTONE.asMatchPredicate());
    }

    private static JsonNode at(JsonNode condition, Instant time, Session session) throws InterruptedException {
        JsonNode copy = condition.deepCopy();
        for (JsonNode clock : Trees.all(copy).filter(ClockConditions::isClock).toList()) {
            JsonNode constant = new Dialect(session)
                    .expression(
                            DATES.contains(nameOf(clock))
                                    ? "DATE '" + LocalDate.ofInstant(time, ZoneOffset.UTC) + "'"
                                    : "TIMESTAMPTZ '" + time + "'");
            ((ObjectNode) clock).removeAll().setAll((ObjectNode) constant);
        }
        return copy;
    }
}
