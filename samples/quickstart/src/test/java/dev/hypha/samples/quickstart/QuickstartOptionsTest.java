package dev.hypha.samples.quickstart;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuickstartOptionsTest {
    @Test
    void aJdkWithoutSourcesCountsTheManual(@TempDir Path jdk) throws IOException {
        assertTrue(Files.isSameFile(
                Checkout.file("docs"),
                QuickstartOptions.parse(jdk.resolve("src.zip")).input()));
    }
}
