package dev.hypha.security.internal.rights;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.security.Access;
import dev.hypha.security.Authorizer;
import dev.hypha.security.Identity;
import dev.hypha.security.LogLines;
import dev.hypha.security.Permission;
import dev.hypha.security.policy.Policy;
import dev.hypha.security.policy.PolicyAuthorizer;
import dev.hypha.security.policy.PolicyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GateTest {
    private static final Identity ORDERS = new Identity("spiffe://shop/client/orders");
    private static final Identity PAYROLL = new Identity("spiffe://shop/client/payroll");
    private static final Identity CONSOLE = new Identity("spiffe://shop/client/console");
    private static final Identity STRANGER = new Identity("spiffe://shop/client/stranger");
    private static final Identity NODE = new Identity("spiffe://shop/node/a");
    private static final String SERVE = "shop.serve";
    private static final Action PAUSE = Action.change("pause", "the stream 'daily'")
            .of(new Owner(List.of(PAYROLL)))
            .needs(Need.toControl(SERVE).formerly(Need.toCall(SERVE)));

    @AutoClose
    private final LogLines record = new LogLines("dev.hypha.audit");

    @AutoClose
    private final LogLines warnings = new LogLines(Gate.class.getName());

    private final List<String> refusals = new ArrayList<>();

    private static Policy.Builder teams(int version) {
        return Policy.builder()
                .version(version)
                .allow(
                        "teams",
                        rule -> rule.principals(ORDERS.uri(), PAYROLL.uri()).functions(SERVE))
                .allow(
                        "console",
                        rule -> rule.principals(CONSOLE.uri()).functions("*").permissions(Permission.values()));
    }

    private Gate gate(Policy.Builder policy) {
        return gate(new PolicyAuthorizer(policy.build(), PolicyAuthorizer.Mode.ENFORCE));
    }

    private Gate gate(Authorizer authorizer) {
        return new Gate(
                authorizer,
                () -> new Access.Target(new NodeId("a"), Map.of()),
                () -> NODE,
                (function, _) -> refusals.add(function));
    }

    @Test
    void eachChangeAndEachRefusalHasOneLine() {
        Gate gate = gate(teams(2));

        assertEquals(Optional.empty(), gate.admit(List.of(PAYROLL, CONSOLE), PAUSE));
        assertEquals(Optional.empty(), gate.admit(List.of(), PAUSE));
        assertEquals(Optional.empty(), gate.admit(List.of(ORDERS), Action.read("list", "the streams")));
        assertFalse(gate.allows(List.of(ORDERS), PAUSE));
        String why = gate.admit(List.of(ORDERS), PAUSE).orElseThrow();

        assertEquals(ORDERS + " may not cancel calls of shop.serve (work of " + PAYROLL + "), no rule allows it", why);
        assertEquals(
                List.of(
                        PAYROLL + " (through " + CONSOLE + ") asks to pause the stream 'daily': allowed",
                        NODE + " asks to pause the stream 'daily' of " + PAYROLL + ": allowed",
                        "HYP-AUTH-001 " + ORDERS + " asks to pause the stream 'daily' of " + PAYROLL + ": refused; "
                                + why),
                record.all());
        assertEquals(List.of(SERVE), refusals);
    }

    @Test
    void aFloodOfRefusalsHidesNoOtherCaller() {
        Gate gate = gate(teams(2));
        for (int i = 0; i < 300; i++) {
            var _ = gate.admit(List.of(ORDERS), PAUSE);
        }
        var _ = gate.admit(List.of(STRANGER), PAUSE);

        assertEquals(201, record.all().size());
        assertTrue(record.all().getLast().startsWith("HYP-AUTH-001 " + STRANGER));
    }

    @Test
    void namingTheOwnerInOnesChainGainsNothing() {
        assertFalse(gate(teams(2)).allows(List.of(PAYROLL, ORDERS), PAUSE));
    }

    @Test
    void anIdentityInFrontIsShownAsAClaimAndLendsNoRights() {
        Gate gate = gate(teams(2).allow(
                        "own",
                        rule -> rule.principals("*")
                                .functions("*")
                                .permissions(Permission.CANCEL)
                                .owners("self"))
                .allow("pay", rule -> rule.principals(PAYROLL.uri()).functions("shop.pay")));
        Owner claimed = gate.ownerOf(List.of(PAYROLL, ORDERS));

        assertEquals(PAYROLL + " (through " + ORDERS + ")", claimed.name());
        assertFalse(gate.allows(claimed.chain(), PAUSE), "payroll's other work");
        assertFalse(gate.allows(List.of(PAYROLL), PAUSE.of(new Owner(List.of(ORDERS)))), "orders' other work");
        assertFalse(gate.allows(claimed.chain(), Action.read("call", "it").needs(Need.toCall("shop.pay"))));
        assertTrue(gate.allows(List.of(PAYROLL), PAUSE.of(claimed)), "what is done in its name");
    }

    @Test
    void workWithoutAnOwnerIsEveryonesOwn() {
        Gate gate = gate(teams(2));

        assertTrue(gate.allows(List.of(ORDERS), PAUSE.of(Owner.UNKNOWN)));
        assertFalse(gate.allows(List.of(STRANGER), PAUSE.of(Owner.UNKNOWN)));
    }

    @Test
    void withoutAVersionAWarningNamesARuleThatIsEnough(@TempDir Path folder) throws IOException {
        List<Need> needs = List.of(
                PAUSE.needs().getFirst(), Need.toSignal(SERVE, "it's: [done]"), Need.toUsePath(SERVE, "/data/a b"));
        for (Need need : needs) {
            Action action = Action.change("use", "it").of(PAUSE.owner()).needs(need);
            Gate gate = gate(teams(1));
            warnings.warnings().clear();

            assertEquals(Optional.empty(), gate.admit(List.of(ORDERS), action));
            assertEquals(Optional.empty(), gate.admit(List.of(ORDERS), action));

            assertEquals(1, warnings.warnings().size(), warnings.warnings()::toString);
            String rule = warnings.warnings().getFirst().replaceFirst("HYP-AUTH-009 .* add the rule ", "");
            Policy added = PolicyFile.read(
                    Files.writeString(folder.resolve("policy.yaml"), "version: 2\nrules: [" + rule + "]"));
            assertFalse(gate(teams(2)).allows(List.of(ORDERS), action));
            assertTrue(
                    gate(new PolicyAuthorizer(added, PolicyAuthorizer.Mode.ENFORCE))
                            .allows(List.of(ORDERS), action),
                    rule);
        }
    }

    private static Policy.Builder denyingCancel() {
        return teams(1).deny(
                        "no",
                        rule -> rule.principals(ORDERS.uri()).functions("*").permissions(Permission.CANCEL));
    }

    @Test
    void withoutAVersionOnlyTheFormerRightDecides() {
        Gate gate = gate(denyingCancel());

        assertTrue(gate.admit(List.of(STRANGER), PAUSE).orElseThrow().contains("may not call shop.serve"));
        assertEquals(List.of(), warnings.warnings());
        assertEquals(Optional.empty(), gate.admit(List.of(ORDERS), PAUSE));
        assertHas(warnings.warnings().getFirst(), "HYP-AUTH-009", "the rule 'no' applies", "add the version");
    }

    @Test
    void aPolicyWithANewerFieldMeansItsDenialsForTheNewerRights() {
        Gate gate = gate(denyingCancel()
                .allow(
                        "approvals",
                        rule -> rule.principals(PAYROLL.uri()).functions(SERVE).signals("approval")));

        assertTrue(gate.admit(List.of(ORDERS), PAUSE).orElseThrow().endsWith("the rule 'no' applies"));
    }

    @Test
    void noWorkMayDoWhatARuleDeniesItsOwner() {
        Gate gate =
                gate(teams(1).deny("no", rule -> rule.principals(ORDERS.uri()).permissions(Permission.DRAIN)));
        Action plan = Action.change("submit", "a plan that drains")
                .needs(Need.of(Permission.DRAIN, Access.SOME_FUNCTION).formerly(Need.NOTHING));

        assertFalse(gate.allows(List.of(ORDERS), plan));
        assertTrue(gate.allows(List.of(PAYROLL), plan));
    }

    @Test
    void withoutAVersionOnlyADenialBindsWorkToItsOwner() {
        Gate denying =
                gate(teams(1).deny("one", rule -> rule.principals(ORDERS.uri()).functions("shop.pay")));

        assertEquals(Gate.Binding.FULL, gate(teams(2)).bindingOf(ORDERS, SERVE));
        assertEquals(Gate.Binding.NONE, gate(Authorizer.ALLOW_ALL).bindingOf(ORDERS, SERVE));
        assertEquals(Gate.Binding.DENIALS, denying.bindingOf(ORDERS, SERVE), "it may call shop.pay in turn");
        assertTrue(gate(teams(2)).binds(ORDERS, SERVE));
        assertTrue(denying.binds(ORDERS, "shop.pay"));
        assertFalse(denying.binds(ORDERS, SERVE));
        assertEquals(List.of(), warnings.warnings());

        assertFalse(denying.binds(ORDERS, "shop.other"), "the lack of a rule is only a warning");
        assertEquals(Gate.Binding.NONE, denying.bindingOf(PAYROLL, "shop.other"));
        assertEquals(2, warnings.warnings().size(), warnings.warnings()::toString);
    }

    @Test
    void withoutAVersionADenialOfAdministerDoesNotConcernWhatItStandsInFor() {
        Action action = Action.change("write", "the registers").needs(Need.toActAsNode(SERVE));
        for (int version = 1; version <= 2; version++) {
            Gate gate = gate(teams(version)
                    .deny("no", rule -> rule.principals(ORDERS.uri()).permissions(Permission.ADMINISTER)));

            assertEquals(version == 1, gate.allows(List.of(ORDERS), action));
        }
    }

    @Test
    void aProgramsOwnAuthorizerRefusesNothingNew() {
        Gate gate = gate(access -> access.permission() == Permission.CALL
                ? Authorizer.Decision.allow("calls")
                : Authorizer.Decision.deny("all else"));

        assertEquals(Optional.empty(), gate.admit(List.of(ORDERS), PAUSE));
    }

    @Test
    void theAuditModeAllowsAndLogs() {
        Gate gate = gate(new PolicyAuthorizer(teams(2).build(), PolicyAuthorizer.Mode.AUDIT));

        assertEquals(Optional.empty(), gate.admit(List.of(ORDERS), PAUSE));
        assertTrue(record.warnings().getFirst().contains("would be refused"), record.all()::toString);
    }

    @Test
    void aUserOfTheConsoleNeedsARuleOnTheNodesOnlyUnderAVersion() {
        assertEquals(List.of(STRANGER, CONSOLE), gate(teams(2)).behind(STRANGER, List.of(CONSOLE), PAUSE));
        assertEquals(List.of(PAYROLL, CONSOLE), gate(teams(1)).behind(PAYROLL, List.of(CONSOLE), PAUSE));
        assertEquals(List.of(), record.all());

        assertEquals(List.of(CONSOLE), gate(teams(1)).behind(STRANGER, List.of(CONSOLE), PAUSE));
        assertTrue(record.all().getFirst().startsWith(STRANGER + " (through"), record.all()::toString);
    }

    @Test
    void aNameCannotForgeALine() {
        var _ = gate(teams(2)).admit(List.of(ORDERS), Action.change("cancel", "'a\n\u001b[31mb'"));

        assertEquals(List.of(ORDERS + " asks to cancel 'a??[31mb': allowed"), record.all());
    }

    @Test
    void aProgramWithoutAPolicyLogsNothingAboutItself() {
        assertEquals(Optional.empty(), gate(Authorizer.ALLOW_ALL).admit(List.of(), PAUSE));
        assertEquals(List.of(), record.all());
    }
}
