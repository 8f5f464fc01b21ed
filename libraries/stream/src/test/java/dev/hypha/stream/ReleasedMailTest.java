package dev.hypha.stream;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import dev.hypha.stream.internal.plan.InputRules;
import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.internal.plan.Step;
import dev.hypha.stream.internal.simulation.MemorySink;
import dev.hypha.stream.internal.simulation.MemorySource;
import dev.hypha.stream.internal.state.MemoryState;
import dev.hypha.stream.internal.state.Resumption;
import dev.hypha.stream.internal.worker.Launch;
import dev.hypha.stream.internal.worker.Round;
import dev.hypha.stream.internal.worker.Worker;
import dev.hypha.stream.internal.worker.WorkerContext;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Workers send each other the same bytes for [LaterOperators] as those of a release, so one job can have both.
class ReleasedMailTest {
    private static final String FIXTURE = "stream-mail.tsv";
    private static final Instant START = Instant.parse("2026-03-01T00:00:00Z");

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws IOException {
        Files.write(Path.of(arguments[0], FIXTURE), mail());
    }

    /// The fingerprint of the plan, and what the first of two workers sends to each in a round that closes all windows.
    private static List<String> mail() throws IOException {
        Plan plan = Programs.plan(new LaterOperators(Instant.MAX));
        plan.sources().put("views", source(i -> new View("/" + i, i, START.plusSeconds(i))));
        plan.sources().put("prices", source(i -> new EveryOperator.Price("/" + i, i, START.plusSeconds(i))));
        plan.sinks().put("results", new MemorySink());
        plan.inputs().forEach(InputRules::simulate);
        Job job = new Job(
                "mail",
                plan,
                Delivery.AT_LEAST_ONCE,
                Optional.empty(),
                Duration.ZERO,
                MemoryState::new,
                Optional.empty(),
                Job.Resume.PLAIN);
        Launch launch = new Launch("launch", plan.fingerprint(), new Resumption(job).choose(0));
        List<Step> stages = plan.steps().stream()
                .filter(step -> step.work() instanceof Step.Keep)
                .toList();

        List<String> lines = new ArrayList<>(List.of("fingerprint\t" + plan.fingerprint()));
        try (Worker worker = Worker.open(new WorkerContext(job, launch, 0, 2, _ -> {}, () -> 0))) {
            worker.read(new Round(1, 0, Long.MAX_VALUE, Long.MIN_VALUE, new Round.Pace(50, true, false), 0, 0));
            for (int stage = 0; stage < stages.size(); stage++) {
                List<byte[]> sent = worker.send(stage);
                lines.add(stages.get(stage).label() + "\t"
                        + sent.stream().map(HexFormat.of()::formatHex).collect(Collectors.joining("\t")));
                worker.receive(stage, sent.subList(0, 1));
            }
        }
        return lines;
    }

    private static MemorySource source(IntFunction<Object> events) {
        MemorySource source = new MemorySource(new Random(1));
        IntStream.range(0, 3).forEach(i -> source.send(0, events.apply(i)));
        return source;
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(FIXTURE);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void eachStepSendsTheSameBytes(Path fixture) throws IOException {
        assertIterableEquals(Files.readAllLines(fixture), mail());
    }
}
