package dev.hypha.spring.internal;

import dev.hypha.spring.HyphaRuntime;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs when the node stops being ready and when it recovers, because Actuator hides details by default. It runs until
/// its thread is interrupted.
record ReadinessLog(HyphaRuntime runtime) implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(HyphaRuntime.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);

    @Override
    public void run() {
        boolean wasReady = true;
        try {
            while (true) {
                Thread.sleep(PERIOD);
                Optional<String> reason = runtime.whyNotReady();
                if (wasReady && reason.isPresent()) {
                    LOG.warn("HYP-BOOT-004 not ready: {}", reason.get());
                } else if (!wasReady && reason.isEmpty()) {
                    LOG.info("node {} is ready", runtime.self().id());
                }
                wasReady = reason.isEmpty();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the application stops
        }
    }
}
