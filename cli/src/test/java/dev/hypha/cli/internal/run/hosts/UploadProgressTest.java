package dev.hypha.cli.internal.run.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cli.internal.run.report.Messages;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class UploadProgressTest {
    @Test
    void onlySlowUploadsGetLinesAndAFailedOneNoLongerCounts() {
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        AtomicLong seconds = new AtomicLong();
        UploadProgress progress = new UploadProgress(
                new Messages(new PrintStream(shown, true, UTF_8)), () -> TimeUnit.SECONDS.toNanos(seconds.get()));

        try (UploadProgress.Upload good = progress.begin(10_000_000)) {
            try (UploadProgress.Upload failing = progress.begin(10_000_000)) {
                good.accept(1_000_000);
                seconds.set(3);
                failing.accept(2_000_000);
                good.accept(1_000_000);
            }
            seconds.set(6);
            good.accept(1_000_000);
        }

        assertEquals(
                List.of("hypha: sent 3.0 of 20.0 MB; 2 hosts to go", "hypha: sent 5.0 of 12.0 MB; 1 host to go"),
                shown.toString(UTF_8).lines().toList());
    }
}
