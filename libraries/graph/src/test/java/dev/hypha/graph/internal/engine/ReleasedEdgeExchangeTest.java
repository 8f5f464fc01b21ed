package dev.hypha.graph.internal.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.graph.Direction;
import dev.hypha.graph.EdgeListSource;
import dev.hypha.graph.internal.Links;
import dev.hypha.graph.internal.edges.Needs;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A worker of today loads a file together with the recorded bytes of a released one, in either role.
@Timeout(60)
class ReleasedEdgeExchangeTest {
    private static final String FIXTURE = "edge-exchange.tsv";
    private static final String PAIRS = "1 2\n2 3\n3 4\n4 1\n5 1\n2 6\n2 3\n7 7\n9000000000 8\n";

    private enum Case {
        RANGES(PAIRS, new Needs(Direction.FORWARD, true, false, false, false)),
        BOTH_ENDS(PAIRS, new Needs(Direction.BOTH, true, true, false, false)),
        /// The workers compare checksums, as their files have different times.
        COPIES(PAIRS, new Needs(Direction.FORWARD, true, false, false, true)),
        /// The first worker reads all.
        WEIGHTS(PAIRS.replace("\n", " 0.1\n"), new Needs(Direction.FORWARD, false, true, true, false));

        private final String edges;

        @SuppressWarnings("ImmutableEnumChecker") // a record of constants
        private final Needs needs;

        Case(String edges, Needs needs) {
            this.edges = edges;
            this.needs = needs;
        }

        /// Returns the vertices that a worker has loaded, each with its degree.
        String load(Path folder, int worker, Optional<Links> links) throws IOException {
            Path file = Files.writeString(folder.resolve(name() + worker), edges);
            Files.setLastModifiedTime(file, FileTime.fromMillis(this == COPIES ? 2_000L * worker : 4_000));
            return new Loading(new EdgeListSource(Optional.empty(), file, true, needs.weights()), needs)
                    .load(worker, links);
        }
    }

    /// Writes the fixture into a folder: for each case its name, and the batches of either worker.
    public static void main(String[] arguments) throws Exception {
        Path folder = Fixtures.scratch();
        List<String> lines = new ArrayList<>();
        for (Case each : Case.values()) {
            BlockingQueue<String> toFirst = new LinkedBlockingQueue<>();
            BlockingQueue<String> toSecond = new LinkedBlockingQueue<>();
            RecordedLinks first = new RecordedLinks(0, toFirst, toSecond::add);
            RecordedLinks second = new RecordedLinks(1, toSecond, toFirst::add);
            FutureTask<String> other = new FutureTask<>(() -> each.load(folder, 1, Optional.of(second)));
            Thread.startVirtualThread(other);
            each.load(folder, 0, Optional.of(first));
            other.get();
            lines.add(each + "\t" + String.join(" ", first.sent) + "\t" + String.join(" ", second.sent));
        }
        Files.write(Path.of(arguments[0], FIXTURE), lines);
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(FIXTURE);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void itLoadsItsPartAndSendsWhatAReleasedWorkerSent(Path fixture, @TempDir Path folder) throws IOException {
        for (String line : Files.readAllLines(fixture)) {
            String[] cells = line.split("\t", 3);
            Case each = Case.valueOf(cells[0]);
            for (int worker = 0; worker < 2; worker++) {
                BlockingQueue<String> own = RecordedLinks.batches(cells[1 + worker]);
                Links links = new RecordedLinks(
                        worker,
                        RecordedLinks.batches(cells[2 - worker]),
                        batch -> assertEquals(own.poll(), batch, cells[0]));

                assertEquals(
                        each.load(folder, worker, Optional.empty()), each.load(folder, worker, Optional.of(links)));
                assertEquals(List.of(), List.copyOf(own), cells[0]);
            }
        }
    }
}
