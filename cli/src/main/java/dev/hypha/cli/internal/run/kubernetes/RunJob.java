package dev.hypha.cli.internal.run.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.workers.OwnSession;
import dev.hypha.cli.internal.support.DisplayText;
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
/// - A shell on this machine deletes it when its input ends, so also after `kill -9`.
/// - Its deadline is a lease, which this class renews. Without that, Kubernetes ends all pods, also pending ones, and
///   deletes it.
///
/// Thread safe.
public final class RunJob implements AutoCloseable {
    private static final Duration RENEWAL = Duration.ofSeconds(15);

    /// What the lease has beyond the grace: a renewal, the silence after which workers end, and time to come back.
    private static final Duration BEYOND_GRACE = Duration.ofSeconds(60);

    private static final Duration DELETING_MAX = Duration.ofSeconds(10);
    private static final String DELETE_AT_END_OF_INPUT = "trap '' HUP INT QUIT TERM; cat >/dev/null; exec \"$@\"";

    /// A Job replaces each pod that ends until so many have.
    private static final int ENDLESS = 1_000_000;

    private final String name;
    private final int pods;
    private final PodTemplate template;
    private final Duration lease;
    private final Messages messages;
    private final BackgroundLoop renewals =
            new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-run-lease"), this::renew);
    private volatile Kubectl kubectl;
    private volatile Optional<Process> deleter = Optional.empty();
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
            kubectl = kubectl.pinned();
            try {
                create();
            } catch (LaunchException e) {
                refusal = Optional.of(LaunchException.finalOf(e)); // each worker would wait for the same answer
                throw refusal.get();
            }
            exists = true;
            renewals.start();
        }
        return kubectl;
    }

    private void create() throws IOException, InterruptedException {
        String manifest = JsonOutput.of(manifest(template.build()));
        if (deleter.isEmpty() && OwnSession.hasShell()) {
            deleter = Optional.of(OwnSession.shell(DELETE_AT_END_OF_INPUT, deletion())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start());
        }
        createdNanos = System.nanoTime();
        createdAt = Instant.now();
        // Validating takes a large download, and only a template can have a wrong field.
        Json made = kubectl.json(manifest, "create", "--filename=-", "--output=json", "--validate=" + template.yaml().isPresent());
        kubectl = kubectl.in(made.object("metadata").text("namespace"));
    }

    private List<String> deletion() {
        List<String> command = kubectl.command("delete", "job", name, "--ignore-not-found", "--wait=false");
        kubectl.context().ifPresent(_ -> command.add("--request-timeout=30s"));
        return command;
    }

    /// With a policy for failures, a pod is replaced only when it has ended, so that its successor fits the quota.
    private Map<String, Object> manifest(Json pod) {
        Map<String, Object> disruptions =
                Map.of("action", "Ignore", "onPodConditions", List.of(Map.of("type", "DisruptionTarget")));
        return Map.of(
                "apiVersion", "batch/v1",
                "kind", "Job",
                "metadata", Map.of("name", name, "labels", pod.object("metadata").object("labels").fields()),
                "spec", Map.of(
                        "parallelism", pods,
                        "completions", ENDLESS,
                        "backoffLimit", ENDLESS,
                        "podFailurePolicy", Map.of("rules", List.of(disruptions)),
                        "activeDeadlineSeconds", lease.toSeconds(),
                        "ttlSecondsAfterFinished", 0,
                        "template", pod.fields()));
    }

    private Duration renew() throws IOException, InterruptedException {
        long age = Math.max(
                Duration.ofNanos(System.nanoTime() - createdNanos).toSeconds(),
                Duration.between(createdAt, Instant.now()).toSeconds());
        String patch = "{\"spec\":{\"activeDeadlineSeconds\":" + (age + 1 + lease.toSeconds()) + "}}";
        Tool.Result result = kubectl.run("", "patch", "job", name, "--type=merge", "--patch=" + patch);
        try {
            if (Kubectl.isNotFound(result) && !isClosed) {
                create();
                messages.say("the Job " + name + " was deleted, or this machine was away for too long; it starts again");
            } else if (!result.isSuccess()) {
                throw Kubectl.explain(result.exitCode(), result.errors());
            }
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

    /// Deletes the Job, and does not wait for its pods.
    @Override
    public void close() {
        isClosed = true;
        renewals.close();
        try {
            Optional<String> problem = deleter.isPresent() ? deleteBy(deleter.get()) : delete();
            if (exists && problem.isPresent()) {
                messages.say("the Job " + name + " is not deleted yet (" + problem.get()
                        + "); Kubernetes does that within " + Durations.text(lease));
            }
        } catch (IOException e) {
            // The lease ends it.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Optional<String> deleteBy(Process shell) throws IOException, InterruptedException {
        shell.getOutputStream().close();
        if (!shell.waitFor(DELETING_MAX)) {
            return Optional.of("Kubernetes does not answer");
        }
        return shell.exitValue() == 0
                ? Optional.empty()
                : Optional.of(DisplayText.line(new String(shell.getErrorStream().readAllBytes(), UTF_8).strip()));
    }

    private Optional<String> delete() throws InterruptedException {
        Tool.Result result = Tool.run(deletion(), "", DELETING_MAX);
        return result.isSuccess() ? Optional.empty() : Optional.of(result.errors());
    }
}
