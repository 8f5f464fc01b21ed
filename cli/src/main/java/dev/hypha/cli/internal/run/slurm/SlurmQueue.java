package dev.hypha.cli.internal.run.slurm;

import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.workers.Carrier;
import dev.hypha.cli.internal.run.workers.Scheduler;
import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// Asks Slurm's controller on behalf of all workers of a run, and tells the user why some wait. Thread safe.
public final class SlurmQueue implements Scheduler {
    private static final Pattern QUEUED = Pattern.compile("job (\\d+) queued");
    private static final Pattern KILL_WAIT = Pattern.compile("(?m)^KillWait\\s*=\\s*(\\d{1,5})");
    private static final Duration USUAL_KILL_WAIT = Duration.ofSeconds(30);
    private static final Duration ANSWER_MAX = Duration.ofSeconds(30);
    private static final Duration PAUSE_FIRST = Duration.ofSeconds(2);

    /// A step that fits starts sooner. One that does not is in no queue, and `srun` says so only after minutes.
    private static final Duration STEP_START_MAX = Duration.ofSeconds(5);

    /// All users of a cluster share its controller.
    private static final Duration PAUSE_MAX = Duration.ofMinutes(1);

    private final Srun srun;
    private final int workers;
    private final Messages messages;

    /// With the time at which each was started.
    private final Map<Carrier, Long> waiting = new ConcurrentHashMap<>();

    private final BackgroundLoop loop =
            new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-run-queue"), this::look);
    private Optional<Duration> killWait = Optional.empty();
    private volatile boolean hasQueuedAll;

    // Used only by the loop.
    private final Set<String> reported = new HashSet<>();
    private Duration pause = PAUSE_FIRST;

    public SlurmQueue(Srun srun, Messages messages) {
        this.srun = srun;
        this.workers = srun.request().workers();
        this.messages = messages;
        loop.startAfter(PAUSE_FIRST);
    }

    void add(Carrier pending) {
        waiting.put(pending, System.nanoTime());
    }

    void remove(Carrier pending) {
        waiting.remove(pending);
    }

    /// How long a job has between SIGTERM and SIGKILL.
    synchronized Duration killWait() throws InterruptedException {
        if (killWait.isEmpty()) {
            String config = Tool.run(List.of("scontrol", "show", "config"), "", ANSWER_MAX)
                    .output();
            killWait = Optional.of(KILL_WAIT
                    .matcher(config)
                    .results()
                    .map(found -> Duration.ofSeconds(Long.parseLong(found.group(1))))
                    .findAny()
                    .orElse(USUAL_KILL_WAIT));
        }
        return killWait.get();
    }

    private Duration look() throws InterruptedException {
        List<String> jobs = waiting.keySet().stream()
                .flatMap(each -> QUEUED.matcher(String.join("\n", each.errors()))
                        .results()
                        .limit(1))
                .map(found -> found.group(1))
                .toList();
        long steps = waiting.values().stream()
                .filter(since -> srun.allocation().isPresent() && System.nanoTime() - since > STEP_START_MAX.toNanos())
                .count();
        if (steps > 0 && reported.add("steps")) {
            say(
                    steps,
                    "job " + srun.allocation().orElseThrow().job()
                            + " has no free processors or memory; ask for fewer or"
                            + " smaller workers, or add --slurm-option=--overlap if this program runs in a step that holds them");
        }
        if (jobs.isEmpty()) {
            pause = PAUSE_FIRST;
            return pause;
        }
        explain(jobs);
        pause = Collections.min(List.of(pause.multipliedBy(2), PAUSE_MAX));
        return pause;
    }

    private void explain(List<String> jobs) throws InterruptedException {
        List<String> all = Tool.run(
                        List.of(
                                "squeue",
                                "--noheader",
                                "--states=PENDING",
                                "--format=%r",
                                "--jobs=" + String.join(",", jobs)),
                        "",
                        ANSWER_MAX)
                .output()
                .lines()
                .map(String::strip)
                .toList();
        List<String> reasons = all.stream()
                .filter(each -> !each.equals("None")) // the scheduler has not looked at that job yet
                .distinct()
                .sorted()
                .toList();
        hasQueuedAll = all.size() >= workers && !reasons.isEmpty();
        if (reported.addAll(reasons)) {
            boolean isLimit = reasons.stream().anyMatch(each -> each.matches("(Assoc|QOS|Partition|Max).*"));
            say(
                    all.size(),
                    String.join(", ", reasons)
                            + (isLimit
                                    ? "; that is a limit of your account or the partition, so ask for fewer, smaller or shorter workers"
                                    : "; they join when they start"));
        }
    }

    private void say(long count, String reason) {
        messages.say("HYP-LAUNCH-009 " + count + " of " + workers + " workers wait for Slurm: " + reason);
    }

    @Override
    public boolean hasQueuedAll() {
        return hasQueuedAll;
    }

    @Override
    public Optional<String> request() {
        List<String> words = srun.words();
        return Optional.of(Messages.count(workers, srun.allocation().isPresent() ? "step" : "job")
                + " of Slurm, each by: " + String.join(" ", words.subList(0, words.indexOf("/bin/sh") + 1)));
    }

    @Override
    public void close() {
        loop.close();
        waiting.keySet().forEach(Carrier::kill);
    }
}
