package dev.hypha.security.policy;

import static dev.hypha.security.AccessDetails.NONE;
import static dev.hypha.security.Permission.ADMINISTER;
import static dev.hypha.security.Permission.CALL;
import static dev.hypha.security.Permission.CANCEL;
import static dev.hypha.security.Permission.READ_STATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.security.Access;
import dev.hypha.security.AccessDetails;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Rules about owners, signals, steps and paths, and the version of a policy.
class ConditionsTest {
    private static final Identity ORDERS = new Identity("spiffe://shop/client/orders");
    private static final Identity PAYROLL = new Identity("spiffe://shop/client/payroll");
    private static final String REFUND = "shop.Orders.refund";
    private static final String PAY = "shop.Orders.payBack";
    private static final String ALL = "effect: allow, functions: ['*']";

    private static Policy policy(int version, String... rules) {
        String text = IntStream.range(0, rules.length)
                .mapToObj(i -> "  - {name: r" + i + ", principals: ['*'], " + rules[i] + "}\n")
                .collect(Collectors.joining("", "version: " + version + "\nrules:\n", ""));
        return PolicyReader.read("policy.yaml", text, warning -> {
            throw new AssertionError(warning);
        });
    }

    private static boolean allows(Policy policy, Permission permission, String function, AccessDetails details) {
        Access.Target node = new Access.Target(new NodeId("a"), Map.of());
        return policy.decide(new Access(permission, ORDERS, function, node), details)
                .allowed();
    }

    private static AccessDetails of(Identity... chain) {
        return NONE.ownedBy(List.of(chain));
    }

    @Test
    void aRuleForOnesOwnWorkReachesNoOther() {
        Policy policy = policy(2, ALL + ", permissions: [call, cancel, read-state], owners: [self]");

        for (Permission each : List.of(CALL, CANCEL, READ_STATE)) {
            assertTrue(allows(policy, each, REFUND, of(ORDERS)));
            assertFalse(allows(policy, each, REFUND, of(PAYROLL)));
        }
        assertTrue(allows(policy, CALL, REFUND, NONE), "a new call");
        assertTrue(allows(policy, CANCEL, Access.SOME_FUNCTION, NONE), "before the task is found");
        assertFalse(allows(policy, CANCEL, REFUND, NONE), "work of an unknown owner");
        assertFalse(allows(policy, READ_STATE, Access.SOME_FUNCTION, NONE), "the whole node");
    }

    @Test
    void aRuleThatDeniesAnOwnerAlsoDeniesWhatMayIncludeItsWork() {
        Policy policy = policy(
                2,
                ALL + ", permissions: [cancel, read-state]",
                "effect: deny, functions: ['*'], permissions: [cancel, read-state], owners: ['" + PAYROLL + "']");

        assertTrue(allows(policy, CANCEL, Access.SOME_FUNCTION, NONE));
        assertTrue(allows(policy, CANCEL, REFUND, of(ORDERS)));
        assertFalse(allows(policy, CANCEL, REFUND, of(PAYROLL)));
        assertFalse(allows(policy, READ_STATE, Access.SOME_FUNCTION, NONE));
    }

    @Test
    void aSignalAndACallAreSeparateRights() {
        Policy caller = policy(2, ALL);
        Policy approver = policy(2, ALL + ", signals: [approval]");
        Policy excepted =
                policy(2, ALL, ALL + ", signals: ['*']", "effect: deny, functions: ['*'], signals: [approval]");

        assertFalse(allows(caller, CALL, REFUND, NONE.withSignal("approval")));
        assertTrue(allows(approver, CALL, REFUND, NONE.withSignal("approval")));
        assertFalse(allows(approver, CALL, REFUND, NONE.withSignal("other")));
        assertFalse(allows(approver, CALL, REFUND, NONE));
        assertFalse(allows(approver, CALL, Access.SOME_FUNCTION, NONE));
        assertTrue(allows(excepted, CALL, REFUND, NONE));
        assertTrue(allows(excepted, CALL, REFUND, NONE.withSignal("other")));
        assertFalse(allows(excepted, CALL, REFUND, NONE.withSignal("approval")));
    }

    @Test
    void aStepIsAllowedOnlyInItsWorkflow() {
        Policy policy = policy(2, "effect: allow, functions: [" + PAY + "], only-as-step-of: [" + REFUND + "]");

        assertTrue(allows(policy, CALL, PAY, NONE.asStepOf(REFUND)));
        assertFalse(allows(policy, CALL, PAY, NONE.asStepOf("shop.Orders.sell")));
        assertFalse(allows(policy, CALL, PAY, NONE));
        assertTrue(allows(policy(2, ALL), CALL, PAY, NONE.asStepOf(REFUND)));
    }

    @ParameterizedTest
    @CsvSource({
        "/data/orders, /data/orders, true",
        "/data/orders, /data/orders/in/a.csv, true",
        "/data/orders/, /data/orders, true",
        "/data/orders/*, /data/orders/in, true",
        "/data/orders, /data/orders-2, false",
        "/data/orders, /data, false",
        "/data/*/open, /data/payroll/open/a, true",
        "/data/*/open, /data/payroll/secret/open, false",
        "s3://shop/orders, s3://shop/orders/a, true",
        "s3://shop, s3://shop-2/a, false",
        "/, /etc, true",
        "*, s3://shop/a, true"
    })
    void aPathIncludesAllBelowIt(String granted, String used, boolean expected) {
        Policy policy = policy(2, "effect: allow, paths: ['" + granted + "']");

        assertEquals(expected, allows(policy, CALL, "dev.hypha.stream.serve", NONE.withPath(used)));
        assertFalse(allows(policy, CALL, REFUND, NONE));
        assertFalse(allows(policy(2, ALL), CALL, "dev.hypha.stream.serve", NONE.withPath(used)));
    }

    @ParameterizedTest
    @CsvSource({"/data/payroll/a, false", "/data/payroll, false", "/data, false", "/data/orders, true"})
    void aDeniedPathAlsoDeniesTheFoldersAboveIt(String used, boolean expected) {
        Policy policy = policy(2, "effect: allow, paths: ['*']", "effect: deny, paths: [/data/payroll]");

        assertEquals(expected, allows(policy, CALL, "dev.hypha.stream.serve", NONE.withPath(used)));
    }

    @Test
    void functionsNarrowReadStateAndAdministerUnlessTheyBelongedToCallAlone() {
        String mixed = "effect: allow, permissions: [call, read-state, administer], functions: [shop.Orders.*]";
        Policy alone = policy(1, "effect: allow, permissions: [read-state, administer], functions: [shop.Orders.*]");

        for (Permission each : List.of(READ_STATE, ADMINISTER)) {
            assertTrue(allows(policy(1, mixed), each, Access.SOME_FUNCTION, NONE));
            for (Policy narrowed : List.of(policy(2, mixed), alone)) {
                assertTrue(allows(narrowed, each, REFUND, NONE));
                assertFalse(allows(narrowed, each, "shop.Payroll.pay", NONE));
                assertFalse(allows(narrowed, each, Access.SOME_FUNCTION, NONE));
                assertFalse(allows(narrowed, each, "dev.hypha.cluster.tasks", NONE));
            }
        }
    }

    @Test
    void codeSaysWhatAFileSaysAndRulesKeepItInAnotherPolicy() {
        Policy read = policy(2, ALL + ", owners: [self], signals: [a]", "effect: deny, paths: [/etc]");
        Policy built = Policy.builder()
                .version(2)
                .allow(
                        "r0",
                        rule -> rule.principals("*")
                                .functions("*")
                                .owners("self")
                                .signals("a"))
                .deny("r1", rule -> rule.principals("*").paths("/etc"))
                .build();

        assertEquals(read, built);
        assertEquals(2, new Policy(read.rules().subList(0, 1), Map.of()).version());
    }

    @Test
    void onlyTheWrittenStarterPolicyHasTheVersion() {
        assertEquals(
                2,
                PolicyReader.read("starter", StarterPolicy.text("shop"), _ -> {})
                        .version());
        assertEquals(1, StarterPolicy.of("shop").version());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            3 | effect: allow, functions: ['*']                                     | must be 1 or 2
            2 | effect: deny, paths: [data/payroll]                                 | must be absolute
            2 | effect: deny, paths: [/data/../etc]                                 | without . and ..
            2 | effect: allow, paths: []                                            | is empty
            2 | effect: allow, signals: [a]                                         | has no 'functions'
            2 | effect: allow, functions: ['*'], signals: ['*', '!approval']        | excludes nothing
            2 | effect: allow, functions: ['*'], signals: [a], paths: [/a]          | a rule of its own
            2 | effect: allow, functions: ['*'], signals: [a], permissions: [cancel] | only with the permission call
            2 | effect: deny, functions: ['*'], owners: [payroll]                   | must be self, or an identity
            """)
    void aMistakeIsNamed(int version, String rule, String expected) {
        String message =
                assertThrows(PolicyException.class, () -> policy(version, rule)).getMessage();

        assertTrue(message.contains(expected), message);
    }
}
