package dev.hypha.ledger.hiero;

import static dev.hypha.ledger.Steps.LONG;
import static dev.hypha.ledger.Steps.assertRefused;
import static dev.hypha.ledger.Steps.carry;
import static dev.hypha.ledger.Steps.weighted;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.coordination.Condition;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.Registers;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.Members;
import dev.hypha.ledger.Motion;
import dev.hypha.ledger.Receipt;
import dev.hypha.ledger.Steps;
import dev.hypha.testkit.coordination.RegisterLoad;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.TcpRelay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// The faults that only processes can have.
@Tag("long")
@Timeout(900)
class HieroFaultsTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private HieroMembers members;
    private final List<TcpRelay> relays = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        members.close();
        for (TcpRelay each : relays) {
            each.close();
        }
    }

    private Registers<Long> numbers(String member) {
        return members.of(member).registers("numbers", Long.class);
    }

    private int relayTo(String member) throws IOException {
        relays.add(new TcpRelay(members.member(member).port()));
        return relays.getLast().port();
    }

    private void signal(String name, String member) throws IOException, InterruptedException {
        assertEquals(
                0,
                new ProcessBuilder("kill", "-" + name, Long.toString(members.pid(member)))
                        .start()
                        .waitFor());
    }

    private static void awaitProgress(RegisterLoad load) {
        long before = load.operations();
        Await.until(() -> load.operations() > before + 20);
    }

    @Test
    void historiesAreLinearizableAcrossAPauseAndASplitThatHealsUnaided() throws Exception {
        members = new HieroMembers(folder, "partners");
        for (String each : List.of("a", "b")) {
            members.redirect(each, Map.of("c", relayTo("c"), "d", relayTo("d")));
        }
        for (String each : List.of("c", "d")) {
            members.redirect(each, Map.of("a", relayTo("a"), "b", relayTo("b")));
        }
        members.started();
        numbers("a").put("ready", 1L);
        RegisterLoad load =
                new RegisterLoad(Members.FOUNDERS.stream().map(this::numbers).toList(), Reads.LINEARIZABLE, 1);
        awaitProgress(load);
        signal("STOP", "b");
        awaitProgress(load);
        signal("CONT", "b");
        numbers("b").put("ready", 2L);

        for (TcpRelay each : relays) {
            each.cut(true);
        }
        for (String each : List.of("a", "c")) {
            assertRefused(
                    "HYP-COORD-001",
                    () -> members.of(each)
                            .within(Duration.ofSeconds(6))
                            .registers("numbers", Long.class)
                            .put("split", 1L));
            Await.value(members.of(each)::status, status -> !status.serving());
        }
        for (TcpRelay each : relays) {
            each.cut(false);
        }
        for (String each : Members.FOUNDERS) {
            numbers(each).put("healed", 1L);
        }
        awaitProgress(load);
        assertEquals(List.of(), load.stopAndCheck());
    }

    @Test
    void twinsWithOneKeyGetNoConflictingReceipts() throws Exception {
        members = new HieroMembers(folder, "partners");
        int twin = members.twin("d", "twin");
        int nowhere = relayTo("a");
        relays.getLast().cut(true);
        members.redirect("c", Map.of("d", twin));
        members.redirect("d", Map.of("c", nowhere));
        members.redirect("twin", Map.of("a", nowhere, "b", nowhere));
        // Their first events already contradict each other. Once the others have seen that, they shun both.
        lieAsTwins("k0");
        members.started().start("twin");
        numbers("a").put("ready", 1L);
        List<String> all = List.of("a", "b", "c", "d", "twin");
        Map<String, Set<String>> proven = new ConcurrentHashMap<>();
        for (int round = 0; round < 10; round++) {
            String key = "k" + round;
            lieAsTwins(key);
            numbers("a").put("ready", 1L);
            members.lie("b", List.of(Steps.command(Steps.put("numbers", key, "\"b\"", Condition.absent()))));
            Await.until(() ->
                    members.of("c").registers("numbers", String.class).get(key).isPresent());
            Steps.race(all.stream()
                    .<Callable<Boolean>>map(each -> () -> {
                        boolean honest = all.indexOf(each) < 3;
                        try {
                            Receipt receipt = members.of(each)
                                    .within(honest ? LONG : Duration.ofSeconds(2))
                                    .receipt("numbers", key);
                            receipt.verify(members.founding());
                            return proven.computeIfAbsent(key, _ -> ConcurrentHashMap.newKeySet())
                                    .add(receipt.revision() + receipt.value());
                        } catch (CoordinationException e) {
                            assertFalse(honest, e::toString);
                            return false;
                        }
                    })
                    .toList());
        }
        assertEquals(
                Collections.nCopies(10, 1),
                proven.values().stream().map(Set::size).toList());
        assertNotEquals(List.of(), members.contradictions(), "no member has seen the events of both twins");
    }

    private void lieAsTwins(String key) {
        for (String each : List.of("d", "twin")) {
            members.lie(each, List.of(Steps.command(Steps.put("numbers", key, '"' + each + '"', Condition.absent()))));
        }
    }

    @Test
    void clocksOfAMinorityJumpADayAheadAndBack() throws Exception {
        // Half of the members can move Hiero's time, whatever their weight.
        members = new HieroMembers(folder, "partners", 3, 3, 3, 1, 1, 1);
        Ledger a = members.started().of("a");
        for (String each : members.founding().roster().names()) {
            numbers(each).put("ready", 1L);
        }
        try (Hold hold = a.lock("numbers/kept", Duration.ofHours(1), LONG)) {
            for (String seconds : List.of("86400", "0")) {
                List.of("d", "e", "f").forEach(each -> members.order(each, "ahead", seconds));
                numbers("a").putFor("brief", 1L, Duration.ofSeconds(3), Condition.always());
                Await.until(() -> numbers("b").get("brief").isEmpty());
                numbers("a").put("fenced", 1L, hold.condition());
            }
        }
        long stopped = a.status().round();
        for (int patience = 0; lastSnapshot("a") <= stopped; patience++) {
            assertTrue(patience < 1000, "no state is saved, so the log grows");
            numbers("a").put("ready", 2L);
        }
        carry(members, new Motion.ChangeRoster(weighted(a.roster(), 4, 4, 4, 1, 1, 1), false));
    }

    private long lastSnapshot(String member) throws IOException {
        Path saved = members.folder(member)
                .resolve("engine/saved/hypha/" + members.member(member).number() + "/hypha");
        try (Stream<Path> rounds = Files.list(saved)) {
            return rounds.mapToLong(each -> Long.parseLong(each.getFileName().toString()))
                    .max()
                    .orElse(0);
        }
    }

    @Test
    void noMemberContradictsItselfAcrossAChangeOfTheRoster() throws Exception {
        members = new HieroMembers(folder, "partners").started();
        carry(members, new Motion.ChangeRoster(weighted(members.founding().roster(), 3, 3, 3, 2), false));
        for (String each : Members.FOUNDERS) {
            numbers(each).put("after", 1L);
        }
        assertEquals(List.of(), members.contradictions());
    }

    @Test
    void divergedMemberHeals() throws Exception {
        members = new HieroMembers(folder, "partners").started();
        long revision = numbers("d").put("before", 1L).revision();
        members.order("d", "diverge", "");
        Await.until(() -> members.hasLogged("d", "differs from that of the others"));
        numbers("a").put("after", 2L);
        assertEquals(revision, numbers("d").get("before").orElseThrow().revision());
        assertEquals("2", members.of("d").receipt("numbers", "after").value());
        assertTrue(Files.exists(members.folder("d").resolve("engine.old")));
    }
}
