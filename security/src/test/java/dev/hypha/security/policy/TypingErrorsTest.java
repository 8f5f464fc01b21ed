package dev.hypha.security.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A typing error in a policy is refused if it gives someone more rights, and is a warning otherwise.
class TypingErrorsTest {
    private final List<String> warnings = new ArrayList<>();

    /// Reads a policy whose second rule has a field in line 5.
    private Policy read(String effect, String field) {
        String text = """
                rules:
                  - {name: nodes, effect: allow, principals: ["spiffe://shop/node/*"], functions: ["*"]}
                  - name: typed
                    effect: %s
                    %s
                    %s
                    %s
                nodes:
                  spiffe://shop/node/a: {node.hypha.dev/zone: vault}
                """.formatted(
                        effect,
                        field,
                        field.startsWith("principals") ? "" : "principals: ['*']",
                        field.startsWith("functions") ? "" : "functions: ['*']");
        return PolicyReader.read("policy.yaml", text, warnings::add);
    }

    private void assertRefused(String effect, String field) {
        List<String> problems =
                assertThrows(PolicyException.class, () -> read(effect, field)).problems();
        assertTrue(problems.getFirst().startsWith("HYP-AUTH-003 policy.yaml, line 5"), problems.toString());
    }

    private void assertWarned(String effect, String field) {
        assertEquals(2, read(effect, field).rules().size());
        assertEquals(1, warnings.size(), warnings.toString());
        assertTrue(warnings.getFirst().startsWith("HYP-AUTH-008 policy.yaml, line 5: 'rules[2]."), warnings.getFirst());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "functions: ['shop.Payroll.*, shop.Staff.*']",
                "functions: [shop.Payroll.pay shop.Staff.hire]",
                "functions: [shop.Payroll.pay;shop.Staff.hire]",
                "functions: [shop.Staff.*, \u201Cshop.Payroll.*\u201D]",
                "functions: [\u201Eshop.Payroll.pay\u201C]",
                "functions: [shop.Payroll.*\"]",
                "functions: [shop.Payroll.pay()]",
                "functions: [shop.Payroll.]",
                "functions: [shop.Pay\u200Broll.*]",
                "functions: [shop.Payroll.*\u00A0]",
                "functions: [.*]",
                "functions: ['shop\\.Payroll\\..*']",
                "functions: ['shop.{Payroll,Staff}.*']",
                "functions: ['[shop.Payroll.*]']",
                "principals: [\u201Cspiffe://shop/client/*\u201D]",
                "principals: ['spiffe://shop/client/*,spiffe://shop/node/*']",
                "principals: [spiffe://shop/clients/*]",
                "principals: [spiffe://shop/web-*]",
                "principals: [spiffe://shop/*-1]",
                "principals: [spiffe://shop/client/*/]",
                "principals: [spiffe://Shop/client/*]",
                "principals: [spiffe:/shop/client/web]",
                "principals: [spife://shop/client/web]",
                "principals: [SPIFFE://shop/client/web]",
                "principals: [hypha:anonymus]",
                "principals: [hypha:users/ann]",
                "node-labels: gpu=a, gpu=b",
                "node-labels: gpu, !gpu"
            })
    void whatMatchesNothingIsRefusedOnlyInARuleThatDenies(String field) {
        assertRefused("deny", field);
        assertWarned("allow", field);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "functions: []",
                "principals: []",
                "permissions: []",
                "functions: ['!shop.Payroll.*']",
                "principals: ['!spiffe://shop/client/web']",
                "principals: !not ['spiffe://shop/client/web']",
                "node-labels: !spot gpu",
                "node-labels: ! spot"
            })
    void emptyListsAndLostNegationsAreRefusedInAnyRule(String field) {
        assertRefused("deny", field);
        assertRefused("allow", field);
    }

    @Test
    void anExceptionFromAllDoesHarmOnlyInARuleThatAllows() {
        assertRefused("allow", "functions: ['*', '!shop.Payroll.*']");
        assertWarned("deny", "functions: ['*', '!shop.Payroll.*']");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "functions: [shop.Payroll]",
                "functions: [shop.PayrollCalls.*]",
                "functions: [shop.Staff.Payroll.*]",
                "functions: [shop.Payroll#pay]",
                "functions: ['shop.Payroll::pay']",
                "functions: ['is-paid?']",
                "functions: [dev.hypha.cluster.drain]",
                "principals: [spiffe://shpo/client/web]",
                "principals: [spiffe://shop/ns/web/*]",
                "node-labels: gpu =",
                "node-labels: zone=vault",
                "node-labels: node.hypha.dev/zoen=vault"
            })
    void whatMayBeMeantIsAWarning(String field) {
        assertWarned("deny", field);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "functions: [shop.Staff$Payroll.*, '*.pay', shop.*, Payroll.pay, orders/total, 'v2:pay', shop.Gehälter.*]",
                "principals: ['spiffe://*', spiffe://shop/*, 'spiffe://*/*/web', spiffe://shop/c*, spiffe://shop/*/web-*]",
                "principals: ['hypha:*', hypha:local, hypha:user/*, hypha:user/1000, 'x509:CN=a,O=b', '*://shop/*']",
                "node-labels: '!spot, node.hypha.dev/zone != vault, gpu in (a, b), gpu != a'"
            })
    void goodRulesGetNoWarning(String field) {
        read("deny", field);
        assertEquals(List.of(), warnings);
    }

    @Test
    void policiesInCodeAreCheckedAlike() {
        Policy.Builder policy =
                Policy.builder().deny("pay", rule -> rule.principals("*").functions("shop.Payroll.*, shop.Staff.*"));
        String message = assertThrows(PolicyException.class, policy::build).getMessage();
        assertTrue(message.contains("'pay'") && message.contains("an entry of its own"), message);
    }

    @Test
    void theRulesOfAllYamlFilesHold() {
        assertEquals(
                2,
                read("deny", "functions:\t[shop.*]\t# " + "\uD83D\uDE80 ".repeat(2000))
                        .rules()
                        .size());
        String deep = "functions: " + "[".repeat(20_000);
        assertTrue(assertThrows(PolicyException.class, () -> read("deny", deep))
                .getMessage()
                .contains("line 5 is nested too deeply"));
    }
}
