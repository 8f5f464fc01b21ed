package dev.hypha.stream.jdbc;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.checkpoint.jdbc.PostgresClientContract;
import dev.hypha.stream.DataType;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import dev.hypha.testkit.FreePorts;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SinkConnectionsTest extends PostgresClientContract {
    private static final Sink.Context<View> LANE =
            new Sink.Context<>("lane", DataType.of(View.class), Optional.empty());

    @Override
    protected Client open(String url) throws SQLException {
        server.execute("SET ROLE " + user + "; CREATE TABLE views (page text, \"user\" bigint, at timestamptz)");
        PostgresSink<View> sink = PostgresSink.into(
                PostgresDatabase.at(url)
                        .username(user)
                        .passwordFile(passwordFile)
                        .timeout(Duration.ofSeconds(4)),
                table());
        return new Client() {
            private TransactionalSink.Transactions<View> lane;

            // A job opens its sink again after an `IOException`, and ends at any other.
            @Override
            public void write(int number) throws Exception {
                try {
                    lane = lane == null ? sink.openTransactions(LANE) : lane;
                    lane.publish(number, List.of(View.of("/", number, 1)));
                } catch (IOException e) {
                    close();
                    throw e;
                } catch (StreamException e) {
                    throw new AssertionError("the job would end", e);
                }
            }

            @Override
            public void close() throws IOException {
                try (var _ = lane) {
                    lane = null;
                }
            }
        };
    }

    @Override
    protected String table() {
        return "views";
    }

    @Test
    void aWrongPasswordAtAPoolerEndsTheJob() throws IOException {
        int port = FreePorts.next();
        PostgresSink<View> sink = PostgresSink.into(
                ViewsTable.at(port).username(user).passwordFile(Files.writeString(passwordFile, "barley")), table());
        try (ChildJvm _ = startPooler(port)) {
            assertHas(assertThrows(StreamException.class, () -> sink.open(LANE)), "or the password");
        }
    }
}
