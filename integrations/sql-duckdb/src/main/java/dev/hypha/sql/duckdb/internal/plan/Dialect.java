package dev.hypha.sql.duckdb.internal.plan;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.duckdb.internal.process.Session.Statement;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Lets DuckDB parse and print queries, and asks it about its functions.
final class Dialect {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// Macros that only stand for deterministic expressions. Others may hide an aggregate.
    private static final Set<String> PLAIN_MACROS = Set.of("nullif", "if", "split_part", "date_add", "fmod", "fdiv");

    /// The same in all children, and asking takes 70 ms.
    private static final AtomicReference<@Nullable Map<String, FunctionKind>> FUNCTIONS = new AtomicReference<>();

    enum FunctionKind {
        /// Its value depends only on its arguments, so any node may compute it.
        DETERMINISTIC,
        /// It has a value for each row, which depends on the time, on chance or on the process.
        VOLATILE,
        AGGREGATE,
        UNKNOWN
    }

    private final Session session;

    Dialect(Session session) {
        this.session = session;
    }

    /// Returns the tree of the only statement of a text.
    ObjectNode parse(String text) throws InterruptedException {
        JsonNode parsed;
        try {
            parsed = JSON.readTree(String.valueOf(session.run("SELECT json_serialize_sql(?::VARCHAR)::VARCHAR", text)
                    .getFirst()
                    .getFirst()));
        } catch (JsonProcessingException e) {
            throw SqlException.Kind.WRONG.because(
                    "the query is nested too deeply; give some of its parts a name with 'with'");
        }
        String error = parsed.path("error_message").asText();
        if (error.startsWith("Only SELECT")) {
            throw SqlException.Kind.REFUSED.because(
                    "a query is one SELECT, and changes nothing; a PIVOT needs its values, as in 'on x in (1, 2)'");
        } else if (parsed.path("error").asBoolean()) {
            throw SqlException.Kind.WRONG.because(
                    error + SqlText.place(text, parsed.path("position").asLong(-1)));
        }
        JsonNode statements = parsed.path("statements");
        if (statements.size() != 1) {
            throw SqlException.Kind.REFUSED.because(
                    "a query is one SELECT, but the text has " + statements.size() + " statements");
        }
        return (ObjectNode) statements.get(0).path("node");
    }

    JsonNode expression(String text) throws InterruptedException {
        return parse("SELECT " + text).path("select_list").path(0);
    }

    /// Returns the text of a tree, with those of the parameters that it has.
    Statement print(JsonNode query, List<@Nullable Object> parameters) throws InterruptedException {
        JsonNode copy = query.deepCopy();
        List<String> used = new ArrayList<>();
        Trees.all(copy)
                .filter(node -> Trees.isOfClass(node, "PARAMETER"))
                .toList()
                .forEach(parameter -> {
                    String number = parameter.path("identifier").asText();
                    if (!used.contains(number)) {
                        used.add(number);
                    }
                    ((ObjectNode) parameter).put("identifier", Integer.toString(used.indexOf(number) + 1));
                });
        List<@Nullable Object> values = new ArrayList<>();
        used.forEach(number -> values.add(parameters.get(Integer.parseInt(number) - 1)));
        String tree = "{\"error\":false,\"statements\":[{\"node\":" + copy + "}]}";
        return Statement.of(
                String.valueOf(session.run("SELECT json_deserialize_sql(?::JSON)", tree)
                        .getFirst()
                        .getFirst()),
                values);
    }

    /// Returns the kinds of functions by their names.
    Function<String, FunctionKind> functions() throws InterruptedException {
        @Nullable Map<String, FunctionKind> known = FUNCTIONS.get();
        Map<String, FunctionKind> kinds = known == null ? askForFunctions() : known;
        FUNCTIONS.set(kinds);
        return name -> kinds.getOrDefault(name, FunctionKind.UNKNOWN);
    }

    private Map<String, FunctionKind> askForFunctions() throws InterruptedException {
        Map<String, FunctionKind> kinds = new HashMap<>();
        // age(x) means age(now(), x), and version() is that of the node.
        session.run("""
                SELECT function_name, CASE
                  WHEN bool_or(function_type = 'aggregate') THEN 'AGGREGATE'
                  WHEN bool_or(function_type = 'macro') THEN 'UNKNOWN'
                  WHEN bool_and(stability = 'CONSISTENT') AND function_name NOT IN ('age', 'version')
                    AND function_name NOT LIKE 'current%' THEN 'DETERMINISTIC'
                  ELSE 'VOLATILE' END
                FROM duckdb_functions() WHERE function_type IN ('scalar', 'aggregate', 'macro') GROUP BY 1""")
                .forEach(
                        row -> kinds.put(String.valueOf(row.get(0)), FunctionKind.valueOf(String.valueOf(row.get(1)))));
        PLAIN_MACROS.forEach(name -> kinds.put(name, FunctionKind.DETERMINISTIC));
        return kinds;
    }
}
