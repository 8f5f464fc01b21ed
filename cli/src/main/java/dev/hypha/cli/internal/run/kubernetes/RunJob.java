package dev.hypha.cli.internal.run.kubernetes;

import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.worker.PodExit;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.JsonObject;
import dev.hypha.cli.internal.support.JsonOutput;
import dev.hypha.spi.internal.BackgroundLoop;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The Job that keeps a run's pods. It ends in one of three ways:
///
/// - A [JobDeleter] deletes it when the program has ended.
/// - A worker that the run has deserted ends it by the exit code of its pod: see [PodExit].
/// - Its deadline is a lease, which this class renews. That is short until a worker runs, and then long enough for
///   the workers to outlast a sign-in of kubectl that expires in the night.
///
/// In each, Kubernetes ends all pods, also pending ones, and deletes the Job.
///
/// Thread safe.
public final class RunJob implements AutoCloseable {
    private static final Duration RENEWAL = Duration.ofSeconds(15);

    /// What the lease has beyond the grace: a renewal, the silence after which workers end, and time to come back.
    private static final Duration BEYOND_GRACE = Duration.ofSeconds(60);

    private static final Duration LONG_LEASE = Duration.ofHours(24);

    /// A Job replaces each pod that ends until so many have.
    private static final int ENDLESS = 1_000_000;

    private final String name;
    private final PodTemplate template;
    private final Duration grace;
    private final Messages messages;
    private final BackgroundLoop renewals =
            new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-run-lease"), this::keep);
    private volatile int parallelism;
    private volatile Duration lease;
    private volatile String container = "";
    private volatile Optional<String> image = Optional.empty();
    private volatile Kubectl kubectl;
    private volatile Optional<JobDeleter> deleter = Optional.empty();
    private volatile Optional<LaunchException> refusal = Optional.empty();
    private volatile boolean exists;
    private volatile boolean isClosed;

    // A laptop's monotonic clock stands still while it sleeps, and its other one may be set back.
    private volatile long createdNanos;
    private volatile Instant createdAt = Instant.MIN;

    /// Describes the Job, and does not create it yet.
    public RunJob(String name, int pods, PodTemplate template, Kubectl kubectl, Duration grace, Messages messages) {
        this.name = name;
        this.parallelism = pods;
        this.grace = grace;
        this.template = template;
        this.kubectl = kubectl;
        this.lease = grace.plus(BEYOND_GRACE);
        this.messages = messages;
    }

    String name() {
        return name;
    }

    /// The name of the worker's container, once the Job exists.
    String container() {
        return container;
    }

    /// The image that the user has chosen, once the Job exists or is described.
    Optional<String> image() {
        return image;
    }

    int parallelism() {
        return parallelism;
    }

    /// Changes the number of its pods. It then deletes those first that have not started.
    void setParallelism(int pods) throws InterruptedException {
        if (patch("parallelism", pods).isSuccess()) {
            parallelism = pods;
        }
    }

    /// Records that a worker runs. Without a grace, it would end at a break and could not tell that from the end.
    void hasWorker() {
        if (grace.isPositive() && lease.compareTo(LONG_LEASE) < 0) {
            lease = LONG_LEASE;
            renewals.wake();
        }
    }

    /// The manifest with which it would be created.
    String describe() throws InterruptedException {
        JsonObject pod = template.build();
        container = PodTemplate.containerOf(pod);
        image = PodTemplate.imageOf(pod);
        return JsonOutput.of(manifest(pod).fields());
    }

    /// Creates the Job at the first call.
    ///
    /// @return the kubectl for its namespace
    /// @throws LaunchException if it cannot be created or renewed
    synchronized Kubectl open() throws IOException, InterruptedException {
        if (refusal.isPresent()) {
            throw refusal.get();
        } else if (!exists) {
            try {
                begin();
            } catch (LaunchException e) {
                refusal = Optional.of(LaunchException.finalOf(e)); // each worker would wait for the same answer
                throw refusal.get();
            }
        }
        return kubectl;
    }

    private void begin() throws IOException, InterruptedException {
        kubectl = kubectl.pinned();
        JobDeleter atEnd = new JobDeleter(kubectl, name);
        deleter = Optional.of(atEnd);
        try {
            create();
        } finally {
            atEnd.creationHasEnded();
        }
        exists = true;
        renew(); // a run without this right would lose its pods after some minutes
        renewals.startAfter(RENEWAL);
    }

    private void create() throws InterruptedException {
        String manifest = describe();
        createdNanos = System.nanoTime();
        createdAt = Instant.now();
        // Validating takes a large download, and only a template can have a wrong field.
        String validation = "--validate=" + template.yaml().isPresent();
        JsonObject made = kubectl.json(manifest, "create", "--filename=-", "--output=json", validation);
        kubectl = kubectl.in(made.object("metadata").text("namespace"));
    }

    /// With a policy for failures, a pod is replaced only when it has ended, so that its successor fits the quota.
    private JsonObject manifest(JsonObject pod) {
        Map<String, Object> disruptions =
                Map.of("action", "Ignore", "onPodConditions", List.of(Map.of("type", "DisruptionTarget")));
        Map<String, Object> desertion = Map.of(
                "action",
                "FailJob",
                "onExitCodes",
                Map.of(
                        "containerName", PodTemplate.containerOf(pod),
                        "operator", "In",
                        "values", List.of(PodExit.RUN_IS_OVER)));
        JsonObject job = JsonObject.empty().set("apiVersion", "batch/v1").set("kind", "Job");
        job.object("metadata")
                .set("name", name)
                .set("labels", pod.object("metadata").object("labels").fields());
        job.object("spec")
                .set("parallelism", parallelism)
                .set("completions", ENDLESS)
                .set("backoffLimit", ENDLESS)
                .set("podFailurePolicy", Map.of("rules", List.of(disruptions, desertion)))
                .set("activeDeadlineSeconds", lease.toSeconds())
                .set("ttlSecondsAfterFinished", 0)
                .set("template", pod.fields());
        return job;
    }

    private Duration keep() throws InterruptedException {
        try {
            renew();
            refusal = Optional.empty();
            return RENEWAL;
        } catch (LaunchException e) {
            if (!e.mayPass() && refusal.isEmpty()) {
                refusal = Optional.of(e);
                messages.say(e.getMessage() + ". Until then no worker can be replaced, and the pods end in "
                        + DisplayText.duration(lease));
            }
            return RENEWAL.dividedBy(3);
        }
    }

    private void renew() throws InterruptedException {
        long age = Math.max(
                Duration.ofNanos(System.nanoTime() - createdNanos).toSeconds(),
                Duration.between(createdAt, Instant.now()).toSeconds());
        Tool.Result result = patch("activeDeadlineSeconds", age + 1 + lease.toSeconds());
        if (Kubectl.isNotFound(result) && !isClosed) {
            create();
            messages.say("the Job " + name + " was deleted, or this machine was away for too long; it starts again");
        } else if (!result.isSuccess()) {
            throw Kubectl.explain(result.exitCode(), result.errors());
        }
    }

    private Tool.Result patch(String field, long value) throws InterruptedException {
        return kubectl.run(
                "", "patch", "job", name, "--type=merge", "--patch={\"spec\":{\"" + field + "\":" + value + "}}");
    }

    /// Deletes the Job, and does not wait for its pods.
    @Override
    public void close() {
        isClosed = true;
        renewals.close();
        try {
            if (exists) { // otherwise the deleter makes sure after this JVM
                deleter.orElseThrow()
                        .delete()
                        .ifPresent(problem -> messages.say("the Job " + name + " is not deleted yet (" + problem
                                + "); it ends with its workers, or else within " + DisplayText.duration(lease)));
            }
        } catch (IOException e) {
            // The lease ends it.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
