package dev.hypha.blobs;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.hypha.DataFile;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.core.NodeOptions;
import dev.hypha.local.LocalRuntime;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.TraceContext;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("large")
class LocalFilesTest extends CopiedFilesContract {
    private static final LocalRuntime RUNTIME = LocalRuntime.start();

    @Override
    DistributedRuntime runtime() {
        return RUNTIME;
    }

    @AfterAll
    static void stop() {
        RUNTIME.close();
    }

    @Test
    void aResultWithoutAScopeGoesWithTheRuntime() throws Exception {
        DataFile result;
        try (LocalRuntime own = LocalRuntime.start()) {
            result = own.spawn(StudioCalls.upper(text("a", "tea"))).join();
        }
        assertFalse(Files.exists(result.path().getParent().getParent()));
    }

    @Test
    void aCallEndsThatWasBeingPlacedWhileItsRuntimeClosed() throws Exception {
        AtomicReference<Runnable> whenPlaced = new AtomicReference<>();
        RuntimeListener closing = new RuntimeListener() {
            @Override
            public CallListener callSpawned(NodeId node, JoinHandle<?> call) {
                return new CallListener() {
                    @Override
                    public Optional<TraceContext> placed(NodeId where, int attempt) {
                        whenPlaced.get().run();
                        return Optional.empty();
                    }
                };
            }
        };
        try (LocalRuntime own = LocalRuntime.builder()
                .options(NodeOptions.DEFAULT.withDrainTimeout(Duration.ZERO))
                .listener(closing)
                .start()) {
            whenPlaced.set(() -> {});
            assertNotNull(own.spawn(StudioCalls.upper(text("first", "tea"))).join());

            whenPlaced.set(own::close);
            var outcome = own.spawn(StudioCalls.upper(text("second", "coffee"))).outcome();
            assertFalse(
                    assertInstanceOf(Outcome.Failed.class, outcome).failure().mayHaveRun());
        }
    }
}
