package dev.hypha.coordination.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Registers;
import dev.hypha.testkit.ReleasedCheckpoints;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.coordination.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A member starts with the folder that a release has left when it was killed. It has two groups. One has a snapshot
/// with registers and a lock, and each has a log with further commands.
@Timeout(180)
class ReleasedMemberTest {
    private static final List<String> SPACES = List.of("shop", "depot", "office", "yard");
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    Path folder;

    record Order(String item, long pieces, Instant at, Optional<String> note) {
        static Order of(long pieces) {
            return new Order("tea ü😀", pieces, Instant.ofEpochSecond(pieces), Optional.empty());
        }
    }

    /// Writes the fixture into a folder. `testing/compatibility/write-fixtures` runs this with the jars of a release.
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        try (JvmCluster cluster = new JvmCluster(folder, new ClusterSetup.None())) {
            Coordination coordination = start(cluster);
            Registers<Order> shop = coordination.registers("shop", Order.class);
            Hold early = coordination.lock("shop/early", DAY, DAY);
            shop.put("early", Order.of(1), early.condition());
            shop.put("deleted", Order.of(2));
            Registers<String> filler = coordination.registers("shop", String.class);
            filler.put("filler", "x".repeat(100_000));
            filler.delete("filler", Condition.always());
            Eventually.await(() -> hasSnapshot(folder));

            coordination.lock("shop/released", DAY, DAY).close();
            Hold late = coordination.lock("shop/late", DAY, DAY);
            coordination.commit(List.of(
                    shop.deleting("deleted", shop.get("deleted").orElseThrow().unchanged()),
                    shop.putting("late", Order.of(3), late.condition().and(Condition.absent()))));
            for (String space : SPACES) {
                coordination.registers(space, Order.class).put("open/17", Order.of(space.length()));
            }
            Files.write(folder.resolve("expected.txt"), content(coordination));
            Runtime.getRuntime().halt(0); // closing would release the locks
        }
    }

    private static boolean hasSnapshot(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.anyMatch(each -> each.getFileName().toString().matches("snapshot\\.\\d+_\\d+"));
        }
    }

    private static Coordination start(JvmCluster cluster) {
        return Coordination.of(cluster.start("a", "expect", "1", "groups", "2", "snapshot-bytes", "100000"));
    }

    /// All registers with their revisions, and all locks with their tokens.
    private static List<String> content(Coordination coordination) throws InterruptedException {
        List<String> lines = new ArrayList<>();
        for (String space : SPACES) {
            new TreeMap<>(coordination.registers(space, Order.class).list("").all())
                    .forEach((key, order) ->
                            lines.add(space + "/" + key + " " + order.revision() + " " + order.value()));
        }
        coordination.locks().stream()
                .map(lock ->
                        lock.name() + " " + lock.token() + " " + lock.holder().node())
                .sorted()
                .forEach(lines::add);
        return lines;
    }

    static List<String> releases() throws IOException {
        try (Stream<Path> folders = Files.list(Path.of("src/test/resources/released"))) {
            return folders.map(each -> each.getFileName().toString()).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void allRegistersAndLocksAreThereAndTokensStillGrow(String release) throws Exception {
        ReleasedCheckpoints.unpack(getClass(), release + "/member.zip", folder);
        assertTrue(hasSnapshot(folder));
        try (JvmCluster cluster = new JvmCluster(folder, new ClusterSetup.None())) {
            Coordination coordination = start(cluster);
            assertEquals(Files.readAllLines(folder.resolve("expected.txt")), content(coordination));

            Registers<Order> shop = coordination.registers("shop", Order.class);
            long revision = shop.list("").revision();
            for (var lock : coordination.locks()) {
                assertEquals(Optional.empty(), coordination.tryLock(lock.name(), DAY));
                assertTrue(shop.put("next", Order.of(4), new Condition.Held(lock.name(), lock.token()))
                                .revision()
                        > revision);
                try (Hold fresh = coordination.lock("shop/released", DAY, DAY)) {
                    assertTrue(fresh.token() > lock.token());
                }
            }
        }
    }
}
