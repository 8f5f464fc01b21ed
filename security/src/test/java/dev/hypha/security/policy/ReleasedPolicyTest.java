package dev.hypha.security.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.NodeId;
import dev.hypha.security.Access;
import dev.hypha.security.AccessDetails;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.testkit.internal.Fixtures;
import dev.hypha.testkit.internal.TeamsGuide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The policy that users have copied from the guide of a release allows what it allowed there, and nothing else.
class ReleasedPolicyTest {
    private static final String POLICY = "teams-policy.yaml";
    private static final String DECISIONS = "teams-decisions.tsv";
    private static final List<String> CLIENTS = List.of("orders", "payroll", "finance", "reader", "operator", "other");
    private static final Access.Target NODE = new Access.Target(new NodeId("a"), Map.of());
    private static final Map<String, AccessDetails> DETAILS = new TreeMap<>(Map.of(
            "plain", AccessDetails.NONE,
            "owned by orders", AccessDetails.NONE.ownedBy(List.of(client("orders"))),
            "approval", AccessDetails.NONE.ownedBy(List.of(client("orders"))).withSignal("approval"),
            "another signal",
                    AccessDetails.NONE.ownedBy(List.of(client("orders"))).withSignal("note"),
            "step of a refund", AccessDetails.NONE.asStepOf("shop.Orders.refund"),
            "file of orders", AccessDetails.NONE.withPath("/data/orders/today.csv")));

    /// Writes the fixtures into a folder.
    public static void main(String[] arguments) throws IOException {
        Path policy = Files.writeString(Path.of(arguments[0], POLICY), TeamsGuide.policy());
        Files.write(policy.resolveSibling(DECISIONS), decisions(PolicyFile.read(policy)));
    }

    private static Identity client(String name) {
        return new Identity("spiffe://shop/client/" + name);
    }

    /// One line for each request, with the clients that may make it.
    private static List<String> decisions(Policy policy) {
        return Stream.of("shop.Orders.refund", "shop.Bank.payBack", "shop.Payroll.run")
                .flatMap(function -> Stream.of(Permission.CALL, Permission.CANCEL, Permission.READ_STATE)
                        .flatMap(permission ->
                                DETAILS.keySet().stream().map(details -> line(policy, function, permission, details))))
                .toList();
    }

    private static String line(Policy policy, String function, Permission permission, String details) {
        String allowed = CLIENTS.stream()
                .filter(name -> policy.decide(
                                new Access(permission, client(name), function, NODE), DETAILS.get(details))
                        .allowed())
                .collect(Collectors.joining(", ", "[", "]"));
        return String.join("\t", function, permission.text(), details, allowed);
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(POLICY);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void eachRequestIsDecidedAsByTheRelease(Path fixture) throws IOException {
        Policy policy = PolicyFile.read(fixture);

        assertEquals(2, policy.version());
        assertEquals(Files.readAllLines(fixture.resolveSibling(DECISIONS)), decisions(policy));
    }
}
