package dev.hypha.durable;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.DistributedRuntime;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.checkpoint.jdbc.PostgresClientContract;
import dev.hypha.local.LocalRuntime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DurableConnectionsTest extends PostgresClientContract {
    @DistributedFunction(idempotent = true)
    static int twice(int number) {
        return 2 * number;
    }

    @Override
    protected Client open(String url) {
        DistributedRuntime runtime = LocalRuntime.start();
        Durable durable = Durable.start(
                runtime,
                DurableOptions.of(Map.of(
                        "durable.url",
                        url,
                        "durable.username",
                        user,
                        "durable.password-file",
                        passwordFile.toString())));
        durable.limit("mail", Limit.running(2).starts(100, Duration.ofSeconds(1)));
        return new Client() {
            @Override
            public void write(int number) throws InterruptedException {
                Start limited = Start.NOW.limitedBy("mail", "ann"); // uses the tables without a key
                assertEquals(
                        2 * number,
                        durable.submit("call-" + number, DurableConnectionsTestCalls.twice(number), limited)
                                .join());
            }

            @Override
            public void close() {
                runtime.close();
            }
        };
    }

    @Override
    protected String table() {
        return "hypha_durable_outcomes";
    }

    @Test
    void theTablesOfAReleaseMayBePublishedToo() throws Exception {
        openAt(server.port()).close();
        List<String> tables = server.execute(
                "SELECT schemaname || '.' || tablename FROM pg_tables WHERE schemaname = '" + user + "'");
        for (String table : tables) {
            server.execute("ALTER TABLE " + table + " REPLICA IDENTITY DEFAULT");
        }
        server.execute("CREATE PUBLICATION " + user + " FOR TABLES IN SCHEMA " + user);

        try (Client client = openAt(server.port())) {
            client.write(1);
        }
        for (String table : tables) {
            assertDoesNotThrow(() -> server.execute("DELETE FROM " + table));
        }
    }
}
