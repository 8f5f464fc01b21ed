package dev.hypha.durable;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The store stays in its schema, whatever the search path of a connection is.
@Tag("process")
@Timeout(180)
class StoreSchemaTest extends WithWorkers {
    private static final ThreadLocal<DataSource> OF_TENANT = new ThreadLocal<>();

    private TestDatabase tenant;

    @Override
    TestDatabase newDatabase() throws Exception {
        tenant = TestDatabase.postgres();
        return TestDatabase.postgres();
    }

    @Override
    DurableOptions options() {
        return DurableOptions.dataSource((DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (_, method, arguments) ->
                        method.invoke(Objects.requireNonNullElse(OF_TENANT.get(), database.source()), arguments)));
    }

    @AfterEach
    void leaveTenant() {
        OF_TENANT.remove();
    }

    @Test
    void aTenantsThreadAndTransactionReachTheOneStore() throws Exception {
        OF_TENANT.set(tenant.source());
        start();

        assertEquals("one done", durable.submit("one", ScriptsCalls.once("one")).join());
        try (Connection connection = tenant.source().getConnection()) {
            connection.setAutoCommit(false);
            durable.in(connection).submit("undone", ScriptsCalls.once("undone"));
            connection.rollback();
            durable.in(connection).submit("two", ScriptsCalls.once("two"));
            connection.commit();
        }

        assertEquals("two done", join("two"));
        assertEquals(List.of("one", "two"), database.sql("SELECT id FROM $calls ORDER BY id"));
        assertEquals(0, tenant.count("pg_tables WHERE schemaname = current_schema()"));
    }

    @Test
    void aChosenSchemaIsCreatedAndServesWorkflows() throws Exception {
        settings = given -> given.schema("Own-Jobs");
        start();

        assertEquals("ship done", submitParent("order", () -> step("ship")).join());
        assertEquals(2, database.count("\"Own-Jobs\".$calls"));
        assertEquals(0, database.count("pg_tables WHERE schemaname = current_schema()"));
    }

    @Test
    void aReadOnlyTransactionIsNamed() throws Exception {
        start();
        try (Connection connection = database.source().getConnection()) {
            connection.setAutoCommit(false);
            connection.setReadOnly(true);

            assertHas(
                    assertRefused("HYP-DUR-002", () -> durable.in(connection).submit("one", ScriptsCalls.once("one"))),
                    "nothing was stored",
                    "readOnly = true");
        }
    }
}
