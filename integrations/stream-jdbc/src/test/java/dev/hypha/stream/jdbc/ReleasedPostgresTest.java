package dev.hypha.stream.jdbc;

import static dev.hypha.stream.Bags.assertSameBag;

import dev.hypha.stream.HalfPublishedJob;
import dev.hypha.stream.Releases;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The sink finds the marker that a release has left in a database.
@Timeout(120)
@Tag("process")
class ReleasedPostgresTest {
    private static final String DUMP = "tables.sql";

    /// A statement for each table, with its columns and its primary key.
    private static final String DEFINITIONS = """
            SELECT format('CREATE TABLE %I (%s);', relname, concat_ws(', ',
                (SELECT string_agg(format('%I %s', attname, format_type(atttypid, atttypmod)), ', ' ORDER BY attnum)
                    FROM pg_attribute WHERE attrelid = t.oid AND attnum > 0),
                (SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = t.oid AND contype = 'p')))
            FROM pg_class t WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace
            """;

    @TempDir
    Path folder;

    /// Writes the fixture into a folder: the job's checkpoints, and all tables.
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        ViewsTable.reset();
        HalfPublishedJob.begin(PostgresSink.into(ViewsTable.database(), "views"), folder);
        List<String> dump = new ArrayList<>(ViewsTable.sql(DEFINITIONS));
        for (String table : ViewsTable.sql("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")) {
            dump.addAll(ViewsTable.sql("SELECT format('INSERT INTO " + table + " SELECT (%L::" + table
                    + ").*;', t) FROM " + table + " t"));
        }
        Files.write(folder.resolve(DUMP), dump);
    }

    @ParameterizedTest
    @MethodSource(Releases.ALL)
    void whatAReleaseHasPublishedIsNotPublishedAgain(String release) throws Exception {
        Releases.unpack(release, "postgres.zip", folder);
        ViewsTable.reset();
        ViewsTable.sql("DROP TABLE views; " + Files.readString(folder.resolve(DUMP)));

        HalfPublishedJob.finish(PostgresSink.into(ViewsTable.database(), "views"), folder);

        assertSameBag(HalfPublishedJob.RESULTS, ViewsTable.views(), release);
    }
}
