package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.ChildJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The options of a call with a progress timeout stay readable for a worker that does not know it.
@Tag("process")
@Timeout(300)
class MixedProgressTimeoutTest extends WithWorkers {
    /// Runs a worker until it is terminated.
    static final class Released {
        private Released() {}

        public static void main(String[] keys) throws InterruptedException {
            ReleasedJvm.work(keys, new Scripts(), _ -> {});
        }
    }

    @Test
    void aWorkerOfTheFifthReleaseRunsSuchACall() throws Exception {
        try (ChildJvm released = ReleasedJvm.start("21c5e9d", Released.class, database)) {
            start(0, _ -> {});
            durable.submit("id", once("id"), Start.NOW.progressTimeout(ofSeconds(1)));
            assertEquals("id done", join("id"));
            released.terminateAndWait();
        }
    }
}
