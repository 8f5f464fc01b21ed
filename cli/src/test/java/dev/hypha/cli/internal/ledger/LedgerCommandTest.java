package dev.hypha.cli.internal.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.cli.Terminal;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Write;
import dev.hypha.ledger.SpaceRules;
import dev.hypha.ledger.host.MemoryLedger;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The commands of the member `a`, whose partners vote through the API.
@Timeout(120)
class LedgerCommandTest {
    private static final List<String> NAMES = List.of("a", "b", "c", "d");

    @TempDir
    Path folder;

    private final MemoryLedger all = MemoryLedger.found(
            "partners", NAMES, List.of(SpaceRules.open("prices"), SpaceRules.approvedBy("releases", 3)));
    private final ClusterRuntime node = ClusterRuntime.builder()
            .label("ledger", "partners")
            .listen("tcp://127.0.0.1:0")
            .start();
    private Terminal terminal;

    @BeforeEach
    void start() throws IOException {
        terminal = new Terminal(folder);
        all.serve("a", node);
        Files.writeString(folder.resolve("partners.json"), all.founding().toJson());
    }

    @AfterEach
    void stop() {
        node.close();
        all.close();
    }

    private String online(String command) {
        return command + " --peer " + node.endpoint().orElseThrow();
    }

    private String ask(String command) {
        return terminal.succeed("ledger " + online(command)).strip();
    }

    private JsonNode json(String command) throws IOException {
        return new ObjectMapper().readTree(ask(command + " -o json"));
    }

    private void assertFails(int code, String part, String command) {
        StringWriter said = new StringWriter();
        assertEquals(code, terminal.run("ledger " + command, said, said), said::toString);
        assertTrue(said.toString().contains(part), said::toString);
    }

    private void pass(String motion) throws Exception {
        long id = json("propose " + motion).get("id").asLong();
        all.member("b").approve(id);
        all.member("c").approve(id);
        assertEquals(
                "committed", json("show " + id + " --wait 1m").get("status").asText());
    }

    @Test
    void foundersPrepareTheirFoldersWithoutAnEngine() {
        NAMES.forEach(name ->
                terminal.succeed("ledger init " + name + " --name " + name + " --address " + name + ".invalid:1"));
        String founders = "a/member.json b/member.json c/member.json";
        assertFails(1, "a ledger has 4 to 32 members, not 3", "found shop " + founders);
        assertFails(2, "such as releases=3", "found shop " + founders + " d/member.json --space releases=three");
        String id = terminal.succeed("ledger found shop " + founders + " d/member.json --space releases=3")
                .strip();
        assertTrue(terminal.succeed("ledger join a --founding founding.json").contains(id));
        assertFails(1, "may found another ledger", "found shop " + founders + " d/member.json");
        assertFails(1, "is not a founding file", "join b --founding a/member.json");
        assertFails(2, "give --listen", "run a");
        assertFails(1, "which is an add-on", "run a --listen tcp://127.0.0.1:0");
    }

    @Test
    void releaseIsApprovedAndItsReceiptVerified() throws Exception {
        assertFails(1, "needs 3 approvals", online("put releases/v7 1.10"));
        pass("put releases/v7 1.10 --if-revision 0");
        assertEquals("1.10", ask("get releases/v7"));
        ask("receipt releases/v7 --out v7.json");
        assertTrue(terminal.succeed("ledger verify v7.json --founding partners.json")
                .startsWith("verified: releases/v7 = 1.10"));
        assertFails(1, "true, but of releases/v7", "verify v7.json --founding partners.json --register releases/v8");
        assertFails(1, "not by 1 or later", "verify v7.json --founding partners.json --min-roster 1");
        Files.writeString(
                folder.resolve("v7.json"),
                Files.readString(folder.resolve("v7.json")).replace("1.10", "1.11"));
        assertFails(
                1,
                "HYP-LEDGER-002 the receipt is refused: a has not signed",
                "verify v7.json --founding partners.json");

        long id = all.member("d")
                .propose(List.of(new Write("releases", "v8 = 1\nput x\u001b[2J", Optional.of("2"), Condition.always())))
                .id();
        assertTrue(ask("proposals").contains("put releases/\"v8 = 1\\nput x\\u001B[2J\" = 2"));
        assertEquals("[\"d\",\"a\"]", json("approve " + id).get("approvals").toString());
        assertEquals("[\"a\"]", json("reject " + id).get("rejections").toString());
        assertFails(1, "is waiting", online("show " + id + " --wait 1ms"));
    }

    @Test
    void registersLocksTokensAndRostersChange() throws Exception {
        long revision = json("put prices/tea 3").get("revision").asLong();
        assertFails(1, "HYP-COORD-002", online("put prices/cake 4 --require tea=" + (revision + 1)));
        assertEquals(3, json("ls prices/t").at("/0/value").asInt());
        ask("delete prices/tea --if-revision " + revision);
        assertEquals("1", ask("lock prices/review --for 1ms"));
        assertEquals("no locks", ask("locks"));
        pass("space prices --writer a,b");
        pass("space prices --approvals 2");
        assertEquals("[\"a\",\"b\"]", json("status").at("/spaces/0/writers").toString());

        pass("issue a 100");
        for (String each : List.of("b", "c", "d")) {
            ask("transfer " + each + " 20 --id for-" + each);
            ask("transfer " + each + " 20 --id for-" + each);
            assertEquals(
                    1,
                    ask("history " + each)
                            .lines()
                            .filter(line -> line.contains("transfer"))
                            .count());
            all.member(each).bond(20);
        }
        assertFails(1, "[a] have bonded nothing", online("propose roster --by-stake"));
        ask("bond 25");
        pass("roster --by-stake");
        assertTrue(ask("balances").matches("(?s).*\na +40 +25 +25 +15\n.*"));
        assertTrue(ask("status").matches("(?s).*\na +25 +29% .*"));
        assertFails(1, "less than a third", online("propose roster --weight a=30"));
        assertFails(2, "there is no member 'x'", online("propose roster --remove x"));
    }

    @Test
    void tokensGoToAnotherLedgerAndItsRegistersComeHere() throws Exception {
        try (MemoryLedger bank = MemoryLedger.found("bank", NAMES, List.of(SpaceRules.open("rates")))) {
            Files.writeString(folder.resolve("bank.json"), bank.founding().toJson());
            bank.member("a").registers("rates", Long.class).put("eur", 2L);
            Files.writeString(
                    folder.resolve("eur.json"),
                    bank.member("a").receipt("rates", "eur").toJson());
        }
        pass("trust bank.json --space prices");
        assertEquals("imported as @bank/rates/eur", ask("import eur.json"));
        pass("issue a 9");
        String register = json("send b 5 --to-ledger bank.json").get("register").asText();
        assertEquals(5, json("get " + register).at("/value/amount").asInt());
    }
}
