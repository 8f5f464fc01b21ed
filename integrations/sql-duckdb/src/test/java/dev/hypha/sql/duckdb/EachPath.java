package dev.hypha.sql.duckdb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlResult;
import dev.hypha.sql.duckdb.internal.files.ReadPath;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.concurrent.Callable;

/// Runs queries on each [ReadPath].
final class EachPath {
    private EachPath() {}

    /// Returns a `Sql` whose `query` fails the test unless all paths give the same columns, rows, notes and errors.
    static Sql of(Sql sql) {
        return (Sql) Proxy.newProxyInstance(
                Sql.class.getClassLoader(), new Class<?>[] {Sql.class}, (_, method, arguments) -> {
                    Object outcome = outcome(sql, method, arguments);
                    for (ReadPath path : ReadPath.values()) {
                        if (path != ReadPath.AUTOMATIC && method.getName().equals("query")) {
                            assertEquals(
                                    text(outcome),
                                    text(forcing(path, () -> outcome(sql, method, arguments))),
                                    path + " " + Arrays.deepToString(arguments));
                        }
                    }
                    return switch (outcome) {
                        case Throwable failure -> throw failure;
                        case Sql changed -> of(changed);
                        default -> outcome;
                    };
                });
    }

    /// Forces a path for all nodes of this JVM.
    static <T> T forcing(ReadPath path, Callable<T> queries) throws Exception {
        String before = System.getProperty(ReadPath.PROPERTY, ReadPath.AUTOMATIC.name());
        System.setProperty(ReadPath.PROPERTY, path.name());
        try {
            return queries.call();
        } finally {
            System.setProperty(ReadPath.PROPERTY, before);
        }
    }

    /// Returns the result of a query with its columns and notes, or its error.
    static String answer(Sql sql, String query) throws InterruptedException {
        try {
            return text(sql.query(query));
        } catch (SqlException e) {
            return text(e);
        }
    }

    private static Object outcome(Sql sql, Method method, Object[] arguments) throws IllegalAccessException {
        try {
            return method.invoke(sql, arguments);
        } catch (InvocationTargetException e) {
            return e.getTargetException();
        }
    }

    private static String text(Object outcome) {
        return outcome instanceof SqlResult result
                ? result.columns() + " " + result.rows() + " " + result.report().notes()
                        + result.report().missing()
                : outcome.toString();
    }
}
