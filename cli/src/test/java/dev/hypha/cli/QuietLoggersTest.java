package dev.hypha.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.jobs.internal.JobCheck;
import dev.hypha.jobs.internal.MasterClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class QuietLoggersTest {
    @Test
    void theLoggersThatLibrariesDeclareShowOnlyErrors() {
        LoggerContext context = new LoggerContext();
        LogSetup setup = new LogSetup();
        setup.setContext(context);
        setup.configure(context);
        assertEquals(Level.ERROR, context.getLogger("org.apache.ratis.server").getEffectiveLevel());
        assertEquals(Level.ERROR, context.getLogger("org.apache.kafka.clients").getEffectiveLevel());
        assertEquals(Level.INFO, context.getLogger("dev.hypha").getEffectiveLevel());
    }

    @Test
    void commandsOfJobsStillReportASlowCheck(@TempDir Path folder) {
        try (ClusterRuntime node = ClusterRuntime.builder()
                .cluster("shop")
                .listen("tcp://127.0.0.1:0")
                .start()) {
            new Terminal(folder)
                    .succeed("job ls --cluster shop --peer " + node.endpoint().orElseThrow());
        }
        assertTrue(LoggerFactory.getLogger(JobCheck.class).isWarnEnabled());
        assertFalse(LoggerFactory.getLogger(MasterClient.class).isWarnEnabled());
    }
}
