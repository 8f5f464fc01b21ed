package dev.hypha.durable;

import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The stores that one test has for each database. Releases write `NAME-sqlite.sql` and `NAME-postgres.sql`, and
/// `schema-1/NAME-1.sql` is from the commit that added the rows.
final class RowFixtures {
    private RowFixtures() {}

    /// Fills the empty store of a test, and dumps it.
    interface Writer<T> {
        void write(T test, Path file) throws Exception;
    }

    /// Writes both fixtures into a folder, each with a new instance of the test.
    static <T extends WithWorkers> void write(String folder, String name, Supplier<T> tests, Writer<T> writer)
            throws Exception {
        T onSqlite = tests.get();
        onSqlite.database = TestDatabase.sqlite(Fixtures.scratch().resolve("calls.db"));
        writer.write(onSqlite, Path.of(folder, name + "-sqlite.sql"));

        T onPostgres = tests.get();
        onPostgres.database = TestDatabase.postgres();
        writer.write(onPostgres, Path.of(folder, name + "-postgres.sql"));
    }

    static List<Path> ofSqlite(String name) throws IOException {
        Path first = Path.of("src/test/resources/schema-1", name + "-1.sql");
        return Stream.concat(Stream.of(first), Fixtures.named(name + "-sqlite.sql").stream())
                .toList();
    }

    static List<Path> ofPostgres(String name) throws IOException {
        return Fixtures.named(name + "-postgres.sql");
    }
}
