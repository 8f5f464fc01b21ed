package dev.hypha.spring.internal;

import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spring.HyphaRuntime;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs when the node stops being ready and when it recovers, because Actuator hides details by default. It runs until
/// its thread is interrupted.
final class ReadinessLog {
    private static final Logger LOG = LoggerFactory.getLogger(HyphaRuntime.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final HyphaRuntime runtime;
    private boolean wasReady = true;

    private ReadinessLog(HyphaRuntime runtime) {
        this.runtime = runtime;
    }

    static BackgroundLoop start(HyphaRuntime runtime, Thread.Builder thread) {
        return new BackgroundLoop(thread, new ReadinessLog(runtime)::look).startAfter(PERIOD);
    }

    private Duration look() {
        Optional<String> reason = runtime.whyNotReady();
        if (wasReady && reason.isPresent()) {
            LOG.warn("HYP-BOOT-004 not ready: {}", reason.get());
        } else if (!wasReady && reason.isEmpty()) {
            LOG.info("node {} is ready", runtime.self().id());
        }
        wasReady = reason.isEmpty();
        return PERIOD;
    }
}
