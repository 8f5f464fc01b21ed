package dev.hypha.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import org.junit.jupiter.api.Test;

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
}
