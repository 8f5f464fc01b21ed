package dev.hypha.security.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.security.Access;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.security.internal.rights.Action;
import dev.hypha.security.internal.rights.Gate;
import dev.hypha.security.internal.rights.Need;
import dev.hypha.security.internal.rights.Owner;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The field `shows`.
class ShownValuesTest {
    private static final Identity ANN = new Identity("spiffe://shop/client/ann");
    private static final Identity BOB = new Identity("spiffe://shop/client/bob");

    private static boolean allows(Policy policy, Identity owner, Need need) {
        Gate gate = new Gate(
                new PolicyAuthorizer(policy, PolicyAuthorizer.Mode.ENFORCE),
                () -> new Access.Target(new NodeId("a"), Map.of()),
                () -> new Identity("spiffe://shop/node/a"),
                (_, _) -> {});
        return gate.allows(
                List.of(ANN),
                Action.read("show", "a call").of(new Owner(List.of(owner))).needs(need));
    }

    private static List<String> shown(Policy policy, Identity owner, String function) {
        return Stream.of("arguments", "result")
                .filter(part -> allows(policy, owner, Need.toBeShown(function, part)))
                .toList();
    }

    private static Policy read(String rules) {
        return PolicyReader.read("policy.yaml", "rules:\n" + rules, _ -> {});
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void noWildcardOfOtherFieldsGivesTheRight(int version) {
        Policy policy = Policy.builder()
                .version(version)
                .allow("all", rule -> rule.principals("*").functions("*").permissions(Permission.values()))
                .allow("signals", rule -> rule.principals("*").functions("*").signals("*"))
                .allow("steps", rule -> rule.principals("*").functions("*").onlyAsStepOf("*"))
                .allow("paths", rule -> rule.principals("*").paths("*"))
                .build();
        assertTrue(allows(policy, ANN, Need.toCall("shop.Orders.ship")));
        assertEquals(List.of(), shown(policy, ANN, "shop.Orders.ship"));
    }

    @Test
    void aRuleGivesWhatItNamesAndNoRightToCall() {
        Policy policy = read("""
                - {name: a, effect: allow, principals: ["*"], functions: ["shop.*"], shows: [result]}
                - {name: b, effect: allow, principals: ["*"], functions: ["shop.*"], shows: [arguments], owners: [self]}
                - {name: c, effect: deny, principals: ["*"], functions: ["shop.Payroll.*"]}
                """);
        assertEquals(List.of("arguments", "result"), shown(policy, ANN, "shop.Orders.ship"));
        assertEquals(List.of("result"), shown(policy, BOB, "shop.Orders.ship"));
        assertEquals(List.of(), shown(policy, ANN, "shop.Payroll.pay"));
        assertFalse(allows(policy, ANN, Need.toCall("shop.Orders.ship")));
    }

    @Test
    void aDenialWithAMisspeltWordIsRefused() {
        assertThrows(
                PolicyException.class,
                () -> read("- {name: a, effect: deny, principals: ['*'], functions: ['*'], shows: [results]}"));
    }
}
