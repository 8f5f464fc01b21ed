package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.storage.s3.LocalS3;
import dev.hypha.storage.s3.S3Storage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Drawn inputs give the results that the last two releases give for them: see [SeedSeries].
@Tag("process")
@Tag("trial")
class ReleasedSeedsTest {
    private static final List<AutoCloseable> STARTED = new ArrayList<>();

    private static SeedSeries series;

    @BeforeAll
    static void start(@TempDir Path objects) throws Exception {
        assumeTrue(LocalS3.isInstalled(), LocalS3.MISSING);
        FutureTask<LocalS3> starting = new FutureTask<>(() -> LocalS3.start(objects));
        Thread.startVirtualThread(starting); // it mostly waits
        series = new SeedSeries(ReleasedSeedsTest.class, "seeds", () -> {
            LocalS3 server = starting.get();
            STARTED.add(server);
            S3Storage.configure(server.settings());
            return server.settings();
        });
        STARTED.addFirst(series);
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable each : STARTED) {
            each.close();
        }
    }

    @Test
    void releasesAgreeOnTables() throws IOException {
        series.compare(SeedKind.TABLES);
    }

    @Test
    void releasesAgreeOnTexts() throws IOException {
        series.compare(SeedKind.TEXTS);
    }

    @Test
    void releasesAgreeOnPartitions() throws IOException {
        series.compare(SeedKind.PARTITIONS);
    }

    @Test
    void releasesAgreeOnQueries() throws IOException {
        series.compare(SeedKind.QUERIES);
    }

    @Test
    void releasesAgreeOnStreams() throws IOException {
        series.compare(SeedKind.STREAMS);
    }

    @Test
    void releasesAgreeOnWorkflows() throws IOException {
        series.compare(SeedKind.WORKFLOWS);
    }

    @Test
    void releasesAgreeOnContinuations() throws IOException {
        series.compare(SeedKind.CONTINUATIONS);
    }

    @Test
    void releasesAgreeOnBatches() throws IOException {
        series.compare(SeedKind.BATCHES);
    }

    @Test
    void releasesAgreeOnQueues() throws IOException {
        series.compare(SeedKind.QUEUES);
    }

    @Test
    void releasesAgreeOnPolicies() throws IOException {
        series.compare(SeedKind.POLICIES);
    }

    @Test
    void releasesAgreeOnStores() throws IOException {
        series.compare(SeedKind.STORES);
    }
}
