package dev.hypha.coordination.ratis;

import static dev.hypha.testkit.coordination.Eventually.await;
import static dev.hypha.testkit.internal.Trial.size;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.coordination.Change;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.internal.client.CoordinationView;
import dev.hypha.coordination.internal.client.Router;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.testkit.internal.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Logs grow, and disks and replicas fail.
@Tag("trial")
@Tag("long")
@Tag("timed")
class StorageFaultsTrialTest extends ThreeProcesses {

    @Test
    void coldStartKeepsWritesAndTokens() throws Exception {
        Registers<Integer> numbers = client.registers("cold", Integer.class);
        Hold before = client.lock("cold", MINUTE, MINUTE);
        before.close();
        String unusedLeader = leader();
        Threads.inParallel(300, 8, i -> numbers.put("key-" + i, i));
        nodes.kill("a", "b", "c");
        nodes.start("a");
        nodes.awaitLog("a", "waits for a majority of the 3 members of group 0; it misses [b, c]");
        nodes.start("b", "c");
        assertEquals(300, numbers.list("key-").all().size());
        try (Hold after = client.lock("cold", MINUTE, MINUTE)) {
            assertTrue(after.token() > before.token());
        }
    }

    @Test
    void wipedVoterDoesNotVote() throws Exception {
        awaitAgreement();
        nodes.kill("c");
        client.registers("wiped", String.class).put("key", "only on a and b");
        nodes.kill("a", "b");
        FileUtils.deleteFully(nodes.folderOf("b"));
        nodes.start("b", "c");
        await(client::topology, topology -> topology.problems().toString().contains("node b has lost its folder"));
        assertThrows(
                CoordinationException.class,
                () -> client.within(Duration.ofSeconds(size(3, 20)))
                        .registers("wiped", String.class)
                        .get("key"));
        assertEquals(Optional.empty(), client.topology().leader());
        nodes.start("a");
        assertEquals(
                "only on a and b",
                client.registers("wiped", String.class).get("key").orElseThrow().value());
        String unusedLeader = leader();
        awaitAgreement();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void fullDiskMovesLeadershipAndHeals() throws Exception {
        awaitAgreement();
        String leader = leader();
        nodes.run(leader, "prlimit", "--fsize=0:", "--pid");
        Trial.within(
                10,
                "another node leads",
                () -> await(
                        () -> {
                            write();
                            return client.topology()
                                    .leader()
                                    .filter(other -> !other.name().equals(leader))
                                    .isPresent();
                        },
                        moved -> moved));
        nodes.awaitLog(leader, "cannot be written: File too large");
        nodes.run(leader, "prlimit", "--fsize=unlimited:", "--pid");
        Trial.within(60, "the node has recovered", this::awaitAgreement);
    }

    @Test
    void logStaysBounded() throws Exception {
        String leader = leader();
        Router router = (Router) ((CoordinationView) client).requester().router();
        Command.Claim claim = new Command.Claim("renewed/with-a-name-of-usual-length", 1);
        router.propose(
                        new Command.Acquire(
                                claim, MINUTE, new Command.Owner(new NodeId("test"), Optional.empty()), false),
                        false,
                        MINUTE)
                .get();
        Threads.inParallel(
                size(20_000, 500_000),
                size(256, 16),
                _ -> assertInstanceOf(
                        Result.Granted.class,
                        ((Reply.Decided) router.propose(new Command.Renew(claim), false, MINUTE)
                                        .get())
                                .result()));
        await(() -> bytes(leader, "log_"), bytes -> bytes < size(500_000, 20_000_000));
        Trial.limit("MB in the folder", bytes(leader, "") / 1e6, 100);
        nodes.kill(leader);
        Trial.within(10, "a restarted node agrees", () -> {
            nodes.start(leader);
            return awaitAgreement();
        });
    }

    private long bytes(String node, String prefix) {
        return files(node, prefix).stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    @Test
    void sleepingFollowerCatchesUpBySnapshot() throws Exception {
        List<String> followers = followers();
        String leader = leader();
        nodes.pause(followers.getFirst());
        Threads.inParallel(
                size(2_000, 100_000),
                64,
                i -> client.registers("slept", Integer.class).put("key-" + i, i));
        purge(leader);
        nodes.resume(followers.getFirst());
        Trial.within(30, "the sleeper agrees", this::awaitAgreement);
    }

    @ParameterizedTest
    @ValueSource(strings = {"emptied", "damaged"})
    void followerWithoutUsableFilesReloadsOnAnIdleCluster(String fault) throws Exception {
        String follower = followers().getFirst();
        purge(follower);
        nodes.kill(follower);
        if (fault.equals("emptied")) {
            FileUtils.deleteFully(files(follower, follower + "~").getFirst());
        }
        for (Path snapshot : files(follower, "snapshot.")) {
            if (!snapshot.toString().endsWith(".md5")) {
                Files.writeString(snapshot, "damage", StandardOpenOption.WRITE);
            }
        }
        nodes.start(follower);
        nodes.awaitLog(follower, "HYP-COORD-007");
        Trial.within(30, "the " + fault + " follower agrees", () -> {
            String unusedLeader = leader(); // this writes nothing
            return awaitAgreement();
        });
    }

    @Test
    void watchBehindThePurgeGetsOneResetAndNoGap() throws Exception {
        Registers<String> texts = client.registers("watched", String.class);
        BlockingQueue<Change<String>> seen = new LinkedBlockingQueue<>();
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        try (Subscription _ = texts.watch("", texts.list("").revision(), change -> {
            seen.add(change);
            resumed.join();
        })) {
            texts.put("first", "");
            assertInstanceOf(Change.Put.class, seen.take());
            Threads.inParallel(60, 4, i -> texts.put("key-" + i % 3, "x".repeat(20_000)));
            purge(leader());
            resumed.complete(true);
            assertEquals(
                    texts.list("").all(),
                    assertInstanceOf(Change.Reset.class, seen.take()).all());
            for (int i = 0; i < 20; i++) {
                assertEquals(
                        new Change.Put<>(
                                "next", "" + i, texts.put("next", "" + i).revision()),
                        seen.take());
                if (i == 10) {
                    replaceLeader();
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"follower", "leader"})
    void divergedReplicaIsNamedAndReloads(String role) throws Exception {
        Registers<String> texts = client.registers("diverged", String.class);
        texts.put("key", "precious-" + role);
        awaitAgreement();
        String victim = role.equals("leader") ? leader() : followers().getFirst();
        assertEquals("true", nodes.ask(victim, "flip precious-" + role));
        Trial.within(62, "the diverged " + role + " is found", () -> {
            nodes.awaitLog(victim, "on node " + victim + " differs from the majority");
            return true;
        });
        awaitAgreement();
        assertEquals("precious-" + role, texts.get("key").orElseThrow().value());
    }
}
