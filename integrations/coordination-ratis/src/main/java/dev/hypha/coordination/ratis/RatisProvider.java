package dev.hypha.coordination.ratis;

import dev.hypha.coordination.spi.ConsensusEngine;
import dev.hypha.coordination.spi.EngineContext;
import dev.hypha.coordination.spi.Replica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.util.ExitUtils;

/// Provides the engine for `coordination.algorithm: raft`.
public final class RatisProvider implements ConsensusEngine.Provider {
    /// gRPC logs routine events past SLF4J. The JDK forgets the level of a logger that nothing refers to.
    private static final java.util.logging.Logger GRPC =
            java.util.logging.Logger.getLogger("org.apache.ratis.thirdparty.io.grpc");

    /// For [java.util.ServiceLoader].
    public RatisProvider() {}

    @Override
    public String algorithm() {
        return "raft";
    }

    @Override
    public ConsensusEngine start(EngineContext context) {
        requireUnsafe();
        SerialFilter.install();
        if (GRPC.getLevel() == null) {
            GRPC.setLevel(java.util.logging.Level.SEVERE);
        }
        keepJvmAlive();
        return new RatisEngine(context);
    }

    @Override
    public <C> Optional<ConsensusEngine.Replayed> replay(Path folder, String group, Replica<C, ?> replica)
            throws IOException {
        Path files = RatisDivision.folderOf(folder, group);
        if (Files.notExists(files.resolve("current"))) {
            return Optional.empty();
        }
        requireUnsafe();
        return Optional.of(StoredGroup.replay(files, replica));
    }

    /// Ratis' protobuf would otherwise fail at the first entry of a log, which looks like a damaged replica.
    private static void requireUnsafe() {
        try {
            var _ = CodedOutputStream.computeBoolSizeNoTag(true);
        } catch (ExceptionInInitializerError | NoClassDefFoundError e) {
            throw new IllegalStateException(
                    "HYP-COORD-009 Raft cannot start, because this JVM denies sun.misc.Unsafe; start Java with"
                            + " --sun-misc-unsafe-memory-access=allow (--add-opens is not enough for Raft)",
                    e);
        }
    }

    /// Ratis would end the JVM if its port is taken, and also for an uncaught exception in any thread of the
    /// program.
    private static synchronized void keepJvmAlive() {
        var own = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        Thread.setDefaultUncaughtExceptionHandler(own);
    }
}
