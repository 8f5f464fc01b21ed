package dev.hypha.samples.processes;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.processes.ProcessEndedException;
import dev.hypha.processes.ProcessEndedException.Reason;
import dev.hypha.samples.workers.WorkerProcess;
import dev.hypha.samples.workers.Workers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Parses 200 documents on two workers. One crashes the parser, one makes it loop, and one makes it leak. Look at the
/// annotation of [FragileParser]: nothing here knows of its processes.
public final class ProcessesSample {
    private static final int DOCUMENTS = 200;
    private static final Map<Integer, String> BAD =
            Map.of(20, FragileParser.CRASH, 60, FragileParser.LOOP, 120, FragileParser.LEAK);

    private ProcessesSample() {}

    /// Runs the sample, and exits with 1 unless exactly the bad documents fail, and no worker is lost.
    ///
    /// @param arguments none
    public static void main(String[] arguments) throws IOException, InterruptedException {
        boolean isRight;
        try (Workers workers = Workers.start("processes", 2);
                ClusterRuntime cluster = ClusterRuntime.builder()
                        .cluster("processes")
                        .client()
                        .peers(workers.endpoints())
                        .connectTimeout(Duration.ofMinutes(1))
                        .start()) {
            workers.awaitKnownTo(cluster);
            isRight = parseAll(cluster) && workers.processes().stream().allMatch(WorkerProcess::isAlive);
        }
        System.out.println(
                isRight
                        ? "RIGHT: 197 documents were parsed, 3 failed with their causes, and both workers live"
                        : "WRONG");
        System.exit(isRight ? 0 : 1);
    }

    private static boolean parseAll(DistributedRuntime cluster) throws InterruptedException {
        List<JoinHandle<Integer>> calls = IntStream.range(0, DOCUMENTS)
                .mapToObj(number -> cluster.spawn(parse(document(number))))
                .toList();
        boolean isRight = true;
        for (int number = 0; number < DOCUMENTS; number++) {
            try {
                isRight &= calls.get(number).join() == number + 1;
            } catch (CallFailedException e) {
                System.out.println("document " + number + ": " + e.failure().message());
                isRight &= hasItsCause(document(number), e);
            }
        }
        return isRight;
    }

    private static String document(int number) {
        return BAD.getOrDefault(number, "word ".repeat(number) + "end");
    }

    /// The loop gets a shorter limit only so that the sample ends soon.
    private static Call<Integer> parse(String document) {
        Call<Integer> call = FragileParserCalls.words(document);
        return document.equals(FragileParser.LOOP) ? call.timeLimit(Duration.ofSeconds(1)) : call;
    }

    private static boolean hasItsCause(String document, CallFailedException failed) {
        Optional<Reason> death = failed.thrown(ProcessEndedException.class).map(ProcessEndedException::reason);
        return switch (document) {
            case FragileParser.CRASH -> death.equals(Optional.of(Reason.CRASHED));
            case FragileParser.LEAK -> death.equals(Optional.of(Reason.OUT_OF_MEMORY));
            case FragileParser.LOOP -> failed.failure() instanceof Failure.TimedOut late && late.exceededTimeLimit();
            default -> false;
        };
    }
}
