package dev.hypha.cli.internal.classpath;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class WindowsStartTest {
    @Test
    void theOptionsForTheClassPathBecomeProperties() {
        Properties properties = new Properties();

        List<String> others = WindowsStart.withoutClassPath(
                List.of(
                        "node",
                        "--class-path",
                        "a",
                        "--label=x=y",
                        "--class-path=b",
                        "--class-path-first",
                        "c",
                        "--",
                        "--class-path=d"),
                properties);

        assertEquals(List.of("node", "--label=x=y", "--", "--class-path=d"), others);
        assertEquals(
                Map.of(ClassPathCheck.GIVEN, "a" + File.pathSeparator + "b", ClassPathCheck.FIRST, "c"), properties);
    }
}
