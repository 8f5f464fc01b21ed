package dev.hypha.cli.internal.run.kubernetes;

import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.support.JsonOutput;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.Durations;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The Job that keeps a run's pods. It ends in one of two ways:
///
/// - A [JobDeleter] deletes it when the program has ended.
/// - Its deadline is a lease, which this class renews. Without that, Kubernetes ends all pods, also pending ones, and
///   deletes it.
///
/// Thread safe.
public final class RunJob implements AutoCloseable {
    private static final Duration RENEWAL = Duration.ofSeconds(15);

    /// What the lease has beyond the grace: a renewal, the silence after which workers end, and time to come back.
    private static final Duration BEYOND_GRACE = Duration.ofSeconds(60);

    /// A Job replaces each pod that ends until so many have.
    private static final int ENDLESS = 1_000_000;

    private final String name;
    private final int pods;
    private final PodTemplate template;
    private final Duration lease;
    private final Messages messages;
    private final BackgroundLoop renewals =
            new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-run-lease"), this::keep);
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
        this.pods = pods;
        this.template = template;
        this.kubectl = kubectl;
        this.lease = grace.plus(BEYOND_GRACE);
        this.messages = messages;
    }

    String name() {
        return name;
    }

    int pods() {
        return pods;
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
        String manifest = JsonOutput.of(manifest(template.build()).fields());
        createdNanos = System.nanoTime();
        createdAt = Instant.now();
        // Validating takes a large download, and only a template can have a wrong field.
        String validation = "--validate=" + template.yaml().isPresent();
        Json made = kubectl.json(manifest, "create", "--filename=-", "--output=json", validation);
        kubectl = kubectl.in(made.object("metadata").text("namespace"));
    }

    /// With a policy for failures, a pod is replaced only when it has ended, so that its successor fits the quota.
    private Json manifest(Json pod) {
        Map<String, Object> disruptions =
                Map.of("action", "Ignore", "onPodConditions", List.of(Map.of("type", "DisruptionTarget")));
        Json job = Json.empty().set("apiVersion", "batch/v1").set("kind", "Job");
        job.object("metadata")
                .set("name", name)
                .set("labels", pod.object("metadata").object("labels").fields());
        job.object("spec")
                .set("parallelism", pods)
                .set("completions", ENDLESS)
                .set("backoffLimit", ENDLESS)
                .set("podFailurePolicy", Map.of("rules", List.of(disruptions)))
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
                messages.sayOnce(String.valueOf(e.getMessage()));
            }
            return RENEWAL.dividedBy(3);
        }
    }

    private void renew() throws InterruptedException {
        long age = Math.max(
                Duration.ofNanos(System.nanoTime() - createdNanos).toSeconds(),
                Duration.between(createdAt, Instant.now()).toSeconds());
        String patch = "{\"spec\":{\"activeDeadlineSeconds\":" + (age + 1 + lease.toSeconds()) + "}}";
        Tool.Result result = kubectl.run("", "patch", "job", name, "--type=merge", "--patch=" + patch);
        if (Kubectl.isNotFound(result) && !isClosed) {
            create();
            messages.say("the Job " + name + " was deleted, or this machine was away for too long; it starts again");
        } else if (!result.isSuccess()) {
            throw Kubectl.explain(result.exitCode(), result.errors());
        }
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
                                + "); Kubernetes does that within " + Durations.text(lease)));
            }
        } catch (IOException e) {
            // The lease ends it.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
