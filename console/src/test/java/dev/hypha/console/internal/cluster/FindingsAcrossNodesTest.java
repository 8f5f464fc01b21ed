package dev.hypha.console.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.ClusterNode;
import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.cluster.ApplicationVersion;
import dev.hypha.cluster.HyphaRelease;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.KeyedFinding;
import dev.hypha.core.EndedTask;
import dev.hypha.core.FunctionActivity;
import dev.hypha.core.FunctionLoad;
import dev.hypha.core.FunctionWaits;
import dev.hypha.core.NodeActivity;
import dev.hypha.core.NodeLoad;
import dev.hypha.core.TaskInfo;
import dev.hypha.spi.OutcomeKind;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The findings that follow from the reports of several workers together.
class FindingsAcrossNodesTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Test
    void aHungCallWithTwoParentsIsOneFinding() {
        List<Finding> findings = findings(
                new Worker("a").waits("checkout", "ship"),
                new Worker("b").waits("ship", "reserve"),
                new Worker("c").runs("reserve"));

        assertEquals(List.of("reserve is slow"), titles(findings));
        assertTrue(findings.getFirst().reason().endsWith(" It holds up checkout, ship."), findings::toString);
    }

    @Test
    void aParentThatIsAlsoSlowByItselfKeepsItsFinding() {
        List<String> both = List.of("reserve is slow", "ship is slow");

        assertEquals(
                both,
                titles(findings(
                        new Worker("a").waits("ship", "reserve").runs("reserve"), new Worker("b").runs("ship"))));
        assertEquals(
                both,
                titles(findings(
                        new Worker("a").waits("ship", "reserve").runs("reserve").runs("ship"))));
    }

    @Test
    void aParentOfHealthyCallsIsTheCause() {
        assertEquals(
                List.of("report is slow"),
                titles(findings(new Worker("a").waits("nightly", "report").waits("report", "sum"))));
    }

    @Test
    void functionsThatWaitForEachOtherOrThemselvesAreStillFound() {
        assertEquals(List.of("sort is slow"), titles(findings(new Worker("a").waits("sort", "sort"))));
        assertEquals(
                List.of("pong is slow"),
                titles(findings(new Worker("a").waits("ping", "pong").waits("pong", "ping"))));
    }

    @Test
    void failuresAreCountedByNode() {
        String one = findings(new Worker("a"), new Worker("b").fails("charge", 7))
                .getFirst()
                .reason();
        String two = findings(new Worker("a").fails("charge", 1), new Worker("b").fails("charge", 7))
                .getFirst()
                .reason();

        assertTrue(one.startsWith("7 attempts failed in the last 5 min, on b. "), one);
        assertTrue(two.startsWith("8 attempts failed in the last 5 min: 7 on b, 1 on a. "), two);
    }

    @Test
    void onlyNodesWithTheSameFunctionsMustRunTheSameCode() {
        assertEquals(
                List.of(), findings(new Worker("a").has(1, "5f"), new Worker("b").has(1, "5f"), new Worker("older")));
        assertEquals(List.of(), findings(new Worker("a").has(1, "5f"), new Worker("b").has(2, "c3")));
        assertEquals(
                List.of("Nodes run different code of the application"),
                titles(findings(new Worker("a").has(1, "5f"), new Worker("b").has(1, "c3"))));
    }

    @Test
    void releasesDifferOnlyByTheirNumbers() {
        Worker one = new Worker("a").isOfRelease(10, "aaaaaaa");
        Worker rebuilt = new Worker("b").isOfRelease(10, "bbbbbbb");

        assertEquals(List.of(), findings(one, rebuilt, new Worker("not-asked-yet")));
        assertEquals(
                "They run release 9 (ccccccc) and release 10 (aaaaaaa) or 10 (bbbbbbb).",
                findings(one, rebuilt, new Worker("c").isOfRelease(9, "ccccccc"))
                        .getFirst()
                        .reason());
    }

    private static List<Finding> findings(Worker... workers) {
        return Diagnosis.keyed(Stream.of(workers).map(Worker::state).toList(), Instant.EPOCH).stream()
                .map(KeyedFinding::finding)
                .toList();
    }

    private static List<String> titles(List<Finding> findings) {
        return findings.stream().map(Finding::title).toList();
    }

    /// Its tasks have run for a minute, and usually take a second.
    private static final class Worker {
        private final NodeId id;
        private final Map<String, FunctionActivity> functions = new HashMap<>();
        private final Map<String, FunctionWaits> waits = new HashMap<>();
        private Optional<ApplicationVersion> application = Optional.empty();
        private Optional<HyphaRelease> release = Optional.empty();
        private long fingerprint;

        Worker(String name) {
            id = new NodeId(name);
        }

        Worker runs(String function) {
            FunctionActivity.Ended ended =
                    new FunctionActivity.Ended(Optional.of(Duration.ofSeconds(1)), 0, 0, Optional.empty());
            functions.put(function, new FunctionActivity(FunctionLoad.NONE, MINUTE, Duration.ZERO, ended));
            waits.computeIfPresent(function, (_, before) -> new FunctionWaits(before.awaited(), MINUTE));
            return this;
        }

        Worker waits(String function, String awaited) {
            runs(function).waits.put(function, new FunctionWaits(List.of(awaited), Duration.ZERO));
            return this;
        }

        Worker fails(String function, int times) {
            EndedTask last = new EndedTask(
                    new TaskId(1, 1),
                    function,
                    Optional.empty(),
                    1,
                    new TaskInfo.Place(id, id),
                    new TaskInfo.Times(Duration.ZERO, Duration.ZERO),
                    new EndedTask.Ending(Instant.EPOCH, OutcomeKind.THREW, Optional.of("declined")));
            FunctionActivity.Ended ended =
                    new FunctionActivity.Ended(Optional.empty(), times, times, Optional.of(last));
            functions.put(function, new FunctionActivity(FunctionLoad.NONE, Duration.ZERO, Duration.ZERO, ended));
            return this;
        }

        Worker has(long ofFunctions, String code) {
            fingerprint = ofFunctions;
            application = Optional.of(new ApplicationVersion(Optional.empty(), Optional.of(code)));
            return this;
        }

        Worker isOfRelease(int number, String commit) {
            release = Optional.of(new HyphaRelease(number, Optional.of(commit)));
            return this;
        }

        WorkerState state() {
            NodeFacts facts = new NodeFacts(Map.of(), List.of(), Map.of(), 0, fingerprint, "", true);
            NodeActivity activity = new NodeActivity(
                    new NodeLoad.Slots(1, 1, 0, 0),
                    new NodeLoad.Machine(0, 2, 1, 100, Duration.ZERO),
                    Optional.empty(),
                    0,
                    functions);
            return new WorkerState(
                    new ClusterNode(id, 1, List.of(), facts, ClusterNode.State.ACTIVE),
                    Optional.of(activity),
                    Optional.empty(),
                    new WorkerDetails(release, application, waits, List.of(), Optional.empty(), List.of(), Map.of()));
        }
    }
}
