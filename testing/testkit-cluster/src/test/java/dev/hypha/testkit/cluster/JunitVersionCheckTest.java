package dev.hypha.testkit.cluster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.LauncherSessionListener;

class JunitVersionCheckTest {
    @Test
    void partsOfOneVersionAreFine() {
        assertDoesNotThrow(() -> JunitVersionCheck.check(Map.of()));
        assertDoesNotThrow(
                () -> JunitVersionCheck.check(Map.of("junit-jupiter-api", "6.1.3", "junit-platform-commons", "6.1.3")));
        assertDoesNotThrow(() ->
                JunitVersionCheck.check(Map.of("junit-jupiter-api", "5.14.4", "junit-platform-commons", "1.14.4")));
    }

    @Test
    void theEngineOfJunit5BesideTheApiOfJunit6IsNamedWithTheRemedy() {
        String message = assertThrows(
                        IllegalStateException.class,
                        () -> JunitVersionCheck.check(
                                Map.of("junit-jupiter-api", "6.1.3", "junit-jupiter-engine", "5.14.4")))
                .getMessage();
        assertTrue(message.startsWith("HYP-TEST-001 "), message);
        assertTrue(message.contains("junit-jupiter-engine 5.14.4"), message);
        assertTrue(message.contains("import org.junit:junit-bom"), message);
    }

    @Test
    void junitFindsIt() {
        List<?> found = ServiceLoader.load(LauncherSessionListener.class).stream()
                .map(ServiceLoader.Provider::type)
                .filter(JunitVersionCheck.class::equals)
                .toList();
        assertEquals(List.of(JunitVersionCheck.class), found);
    }
}
