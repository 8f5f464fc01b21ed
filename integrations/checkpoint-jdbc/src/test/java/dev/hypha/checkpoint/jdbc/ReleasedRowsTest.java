package dev.hypha.checkpoint.jdbc;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.testkit.ReleasedCheckpoints;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("process")
class ReleasedRowsTest {
    /// As the release has made it, whatever the store makes now.
    private static final String TABLE = """
            create table released_02c6289 (
                scope text collate "C" not null,
                number bigint not null,
                part text collate "C" not null,
                content bytea not null,
                primary key (scope, number, part)
            )""";

    @Test
    void whatAReleaseHasStoredOpensWhole() throws IOException, SQLException {
        Postgres server = Postgres.shared();
        server.execute(TABLE);
        try (Connection connection = server.connections().getConnection();
                PreparedStatement insert =
                        connection.prepareStatement("insert into released_02c6289 values (?, ?, ?, ?)")) {
            for (List<String> row : ReleasedCheckpoints.rows(ReleasedRowsTest.class, "02c6289/checkpoints.tsv")) {
                insert.setString(1, row.get(0));
                insert.setLong(2, Long.parseLong(row.get(1)));
                insert.setString(3, row.get(2));
                insert.setBytes(4, HexFormat.of().parseHex(row.get(3)));
                insert.execute();
            }
        }
        try (CheckpointStore store = JdbcCheckpointStore.open(server.connections(), "released_02c6289")) {
            ReleasedCheckpoints.assertWhole(store, 3_000);
        }
    }
}
