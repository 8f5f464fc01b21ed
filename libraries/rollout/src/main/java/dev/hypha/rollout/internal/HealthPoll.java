package dev.hypha.rollout.internal;

import dev.hypha.rollout.spi.HealthCheck;
import dev.hypha.rollout.spi.Step;
import dev.hypha.rollout.spi.StepContext;
import dev.hypha.text.Options;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Polls a fixed set of instances until all are healthy in the same poll. An instance that hangs counts as unhealthy,
/// and does not delay the next poll.
public record HealthPoll(Terms terms, HealthCheck check) implements Step {
    /// The type under which a poll is also a step.
    public static final String STEP = "wait-for-health";

    private static final int NAMED_MAX = 3;

    /// The options that all kinds of checks have.
    ///
    /// @param tries how many polls may fail
    /// @param successes how many polls in a row must pass
    public record Terms(List<String> instances, Duration interval, int tries, int successes, Duration timeout) {

        static Terms of(Options options) {
            if (options.value("instances").isEmpty()) {
                options.problem(
                        "instances",
                        "is missing; list the instances that must be healthy, or write 'health: none' in the stage");
            }
            // Checks of any type inherit these.
            Stream.of("version", "version-key", "path", "expect", "token-file").forEach(options::value);
            Duration interval = options.duration("interval", Duration.ofSeconds(3));
            return new Terms(
                    options.texts("instances").stream().distinct().toList(),
                    interval,
                    options.number("tries", 1, 100_000, 10),
                    options.number("successes", 1, 100_000, 1),
                    options.duration("timeout", interval));
        }
    }

    @Override
    public void run(StepContext context) throws InterruptedException {
        context.progress(await(context::progress));
    }

    /// Returns a sentence about the poll that passed, or throws one about the last poll.
    public String await(Consumer<String> progress) throws InterruptedException {
        int expected = terms.instances().size();
        if (expected == 0) {
            throw new IllegalStateException("health.instances is empty, so nothing shows that the change works");
        }
        int failures = 0;
        int inARow = 0;
        for (int poll = 1; ; poll++) {
            long begun = System.nanoTime();
            List<String> problems = pollOnce();
            inARow = problems.isEmpty() ? inARow + 1 : 0;
            failures += problems.isEmpty() ? 0 : 1;
            String summary = Secrets.hideInAddresses((expected - problems.size()) + " of " + expected
                    + " healthy at poll " + poll
                    + (terms.successes() == 1
                            ? " of " + terms.tries()
                            : ", " + inARow + " of " + terms.successes() + " times in a row")
                    + problems.stream()
                            .limit(NAMED_MAX)
                            .map(each -> "; " + each)
                            .collect(Collectors.joining()));
            if (inARow == terms.successes()) {
                return summary;
            } else if (failures == terms.tries()) {
                throw new IllegalStateException(summary);
            }
            progress.accept(summary);
            Thread.sleep(terms.interval().minusNanos(System.nanoTime() - begun));
        }
    }

    private List<String> pollOnce() throws InterruptedException {
        List<Callable<Optional<String>>> questions = new ArrayList<>();
        terms.instances().forEach(instance -> questions.add(() -> check.problem(instance)));
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            Iterator<Future<Optional<String>>> answers = threads.invokeAll(
                            questions, terms.timeout().toNanos(), TimeUnit.NANOSECONDS)
                    .iterator();
            List<String> problems = new ArrayList<>();
            terms.instances()
                    .forEach(instance -> problem(answers.next()).ifPresent(why -> problems.add(instance + ": " + why)));
            return problems;
        } finally {
            threads.shutdownNow(); // closing would wait for a check that hangs
        }
    }

    private Optional<String> problem(Future<Optional<String>> answer) {
        return switch (answer.state()) {
            case SUCCESS -> answer.resultNow();
            case FAILED -> Optional.of(Texts.of(answer.exceptionNow()));
            case RUNNING, CANCELLED ->
                Optional.of("no answer within " + terms.timeout().toMillis() + " ms");
        };
    }

    /// Describes the check for a dry run.
    public String describe() {
        return String.join(", ", terms.instances().isEmpty() ? List.of("no instance, which fails") : terms.instances())
                + (check instanceof HttpHealth http ? http.expected().describe() : "")
                + (terms.successes() > 1 ? ", " + terms.successes() + " times in a row" : "")
                + "; up to " + terms.tries() + " polls, " + terms.interval().toMillis() + " ms apart";
    }

    void review(Review review) {
        if (check instanceof HttpHealth http) {
            http.addresses().values().forEach(address -> Http.review(address, review));
        }
    }
}
