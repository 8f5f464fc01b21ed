package dev.hypha.security.policy;

import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;

/// A policy in a YAML file. The file is watched: changes take effect without a restart.
///
/// The file is read every few seconds, through symbolic links, so every way of replacing it is noticed, including
/// mounted volumes of Kubernetes. A change takes effect when two successive reads find the same content. If the file
/// is missing or invalid, the last valid policy stays in force and a warning is logged (`HYP-AUTH-004`).
public final class PolicyFile implements AutoCloseable {
    /// How often the file is read.
    public static final Duration DEFAULT_PERIOD = Duration.ofSeconds(2);

    private static final Duration SETTLING = Duration.ofMillis(100);
    private static final Logger LOG = NodeLog.of(PolicyFile.class);

    private final Path file;
    private final Duration period;
    private final PolicyAuthorizer authorizer;
    private final Thread thread;
    private String inForce;
    private Instant since = Instant.now();
    private String lastProblem = "";

    private PolicyFile(Path file, PolicyAuthorizer.Mode mode, Duration period) {
        this.file = file;
        this.period = period;
        this.inForce = text(file);
        this.authorizer = new PolicyAuthorizer(PolicyReader.read(name(file), inForce, LOG::warn), mode);
        this.thread = Thread.ofVirtual()
                .name("hypha-policy")
                .unstarted(ErrorGuard.restarting("the watch of the policy", this::follow));
    }

    /// Reads a policy once, and logs its warnings.
    ///
    /// @param file a YAML file
    /// @return the policy
    /// @throws PolicyException if it is not valid, with all problems (`HYP-AUTH-003`)
    public static Policy read(Path file) {
        return read(file, LOG::warn);
    }

    /// Reads a policy once.
    ///
    /// @param file a YAML file
    /// @param warnings receives a line for each part of a rule that may be a typing error (`HYP-AUTH-008`)
    /// @return the policy
    /// @throws PolicyException if it is not valid, with all problems (`HYP-AUTH-003`)
    public static Policy read(Path file, Consumer<String> warnings) {
        return PolicyReader.read(name(file), text(file), warnings);
    }

    /// Reads a policy and watches the file until the returned object is closed.
    ///
    /// @param file a YAML file
    /// @param mode what happens if the policy denies access
    /// @return the policy in force
    /// @throws PolicyException if it is not valid, with all problems (`HYP-AUTH-003`)
    public static PolicyFile open(Path file, PolicyAuthorizer.Mode mode) {
        return open(file, mode, DEFAULT_PERIOD);
    }

    /// Reads a policy and watches the file until the returned object is closed.
    ///
    /// @param file a YAML file
    /// @param mode what happens if the policy denies access
    /// @param period how often to read the file
    /// @return the policy in force
    /// @throws PolicyException if it is not valid, with all problems (`HYP-AUTH-003`)
    public static PolicyFile open(Path file, PolicyAuthorizer.Mode mode, Duration period) {
        PolicyFile opened = new PolicyFile(file, mode, period);
        opened.thread.start();
        LOG.info("the policy in {} is in force; {} rules", file, opened.rules());
        if (mode == PolicyAuthorizer.Mode.AUDIT) {
            LOG.warn("the policy in {} is in audit mode: access that it would deny is logged and allowed", file);
        }
        return opened;
    }

    /// The authorizer that uses the policy in the file.
    ///
    /// @return always the same object
    public PolicyAuthorizer authorizer() {
        return authorizer;
    }

    private int rules() {
        return authorizer.policy().rules().size();
    }

    private void follow() {
        try {
            while (true) {
                Thread.sleep(period);
                try {
                    look();
                } catch (RuntimeException e) {
                    LOG.error("a listener for changes of the policy in {} failed", file, e);
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("the policy in {} is no longer watched", file);
        }
    }

    private void look() throws InterruptedException {
        try {
            String now = text(file);
            if (now.equals(inForce)) {
                lastProblem = "";
                return;
            }
            Thread.sleep(SETTLING);
            if (!text(file).equals(now)) {
                return; // the file is still being written
            }
            List<String> warnings = new ArrayList<>(); // a file with errors is read again and again
            authorizer.replace(PolicyReader.read(name(file), now, warnings::add));
            warnings.forEach(LOG::warn);
            inForce = now;
            since = Instant.now();
            lastProblem = "";
            LOG.info("the policy in {} has changed and is in force; {} rules", file, rules());
        } catch (PolicyException e) {
            warn(String.valueOf(e.getMessage()));
        }
    }

    private void warn(String problem) {
        if (!problem.equals(lastProblem)) {
            lastProblem = problem;
            LOG.warn(
                    "HYP-AUTH-004 the changed policy is not used; the one of {} stays in force here, but no node would"
                            + " start with this file, so correct it before any restart:\n{}",
                    since,
                    problem);
        }
    }

    private static String text(Path file) {
        try {
            return TextFiles.read(file);
        } catch (IOException e) {
            throw new PolicyException(List.of("HYP-AUTH-003 " + file + " cannot be read: " + FileTrouble.of(e)));
        }
    }

    private static String name(Path file) {
        return file.getFileName() == null ? file.toString() : file.getFileName().toString();
    }

    /// Stops watching the file. The last policy stays in force.
    @Override
    public void close() {
        thread.interrupt();
    }
}
