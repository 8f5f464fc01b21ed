package dev.hypha.sql.duckdb;

import static dev.hypha.sql.duckdb.Queries.assertFails;
import static dev.hypha.sql.duckdb.Queries.rows;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.NodeId;
import dev.hypha.Selector;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Hold;
import dev.hypha.security.Access;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.security.policy.Policy;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException.Kind;
import dev.hypha.sql.SqlResult;
import dev.hypha.sql.spi.Requester;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Users read only what the policy grants them, whatever the process may that runs their queries.
@Tag("process")
class RightsTest {
    private static final String SALES = "dev.hypha.table.sales";

    private static final Policy POLICY = Policy.builder()
            .allow(
                    "processes",
                    rule -> rule.principals("hypha:local", "hypha:anonymous")
                            .functions("*", SALES)
                            .permissions(Permission.values()))
            .allow(
                    "callers",
                    rule -> rule.principals("user:caller", "user:ann", "user:eve")
                            .functions("*", "dev.hypha.table.*")
                            .permissions(Permission.CALL))
            .allow(
                    "ann",
                    rule -> rule.principals("user:ann")
                            .functions(SALES)
                            .permissions(Permission.CALL, Permission.READ_STATE))
            .allow(
                    "eve",
                    rule -> rule.principals("user:eve")
                            .functions(SALES)
                            .permissions(Permission.CALL)
                            .onNodes(Selector.parse("zone = east")))
            .deny(
                    "payroll",
                    rule -> rule.principals("user:*")
                            .functions("dev.hypha.coordination.*.payroll")
                            .permissions(Permission.CALL))
            .build();

    @TempDir
    static Path folder;

    private static Nodes nodes;

    private record User(Identity identity) implements Requester {
        @Override
        public Optional<String> denial(Permission permission, String function) {
            Access access = new Access(permission, identity, function, new Access.Target(new NodeId("any"), Map.of()));
            return POLICY.decide(access).allowed()
                    ? Optional.empty()
                    : Optional.of(identity + " may not " + access.wish());
        }

        @Override
        public boolean mayRead(NodeId node) {
            return denial(Permission.READ_STATE, Access.SOME_FUNCTION).isEmpty();
        }
    }

    @BeforeAll
    static void start() throws IOException {
        nodes = Nodes.start(
                folder,
                List.of("sales", "salaries"),
                "",
                (name, node) -> node.policy(POLICY)
                        .label("zone", name.endsWith("1") ? "east" : "west")
                        .coordination(Map.of("algorithm", "single", "members", "node-1")));
        for (int worker = 1; worker <= 2; worker++) {
            Files.writeString(nodes.file(worker, "sales/rows.csv"), "n\n" + worker + "\n");
            Files.writeString(nodes.file(worker, "salaries/rows.csv"), "n\n9\n");
        }
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    private static Sql as(String user) {
        return nodes.sql().onBehalfOf(new User(new Identity("user:" + user)));
    }

    @Test
    void aTableIsGrantedOnlyByItsName() throws InterruptedException {
        assertEquals("3", rows(as("ann").strict(), "select sum(n) from sales"));
        assertEquals("sales", rows(as("ann"), "select name from tables where kind = 'files'"));
        assertFails(Kind.DENIED, as("ann"), "from salaries", "whole name dev.hypha.table.salaries");
        assertFails(Kind.DENIED, nodes.sql(), "describe salaries");
        assertFails(Kind.DENIED, as("caller"), "from sales", "user:caller");
        assertFails(Kind.DENIED, as("stranger"), "from sales", "user:stranger");
    }

    @Test
    void eachNodeDecidesOnItsOwnRows() throws InterruptedException {
        SqlResult result = as("eve").query("select sum(n) from sales");
        assertEquals("1", rows(result));
        assertHas(result.report().missing(), "node " + nodes.worker(2), "user:eve may not");
    }

    @Test
    void stateNeedsTheRightOfItsCommand() {
        for (String table : List.of("nodes", "tasks", "ended_tasks", "functions", "locks", "spaces", "registers")) {
            assertFails(Kind.DENIED, as("caller"), "from " + table, "user:caller");
        }
    }

    @Test
    void registersAndLocksNeedTheRightToTheirSpace() throws InterruptedException {
        Coordination coordination = Coordination.of(nodes.cluster().client());
        coordination.registers("shop", Long.class).put("stock", 7L, Condition.always());
        coordination.registers("payroll", Long.class).put("ceo", 9L, Condition.always());
        try (Hold _ = coordination.lock("payroll/run", Duration.ofMinutes(1), Duration.ofMinutes(1))) {
            assertEquals(
                    "payroll ceo 9; shop stock 7",
                    rows(nodes.sql(), "select space, key, value from registers where space <> 'hypha' order by 1"));
            assertEquals("7", rows(as("caller"), "select value from registers where space = 'shop'"));
            assertFails(Kind.DENIED, as("ann"), "from registers where space = 'payroll'");
            for (String table : List.of("registers", "locks")) {
                SqlResult result = as("ann").query("select count(*) from " + table + " where space like 'pay%'");
                assertEquals("0", rows(result));
                assertHas(result.report().missing(), "space payroll");
            }
        }
    }
}
