package dev.hypha.coordination.ratis;

import dev.hypha.coordination.spi.ConsensusEngine;
import dev.hypha.coordination.spi.EngineContext;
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
        SerialFilter.install();
        if (GRPC.getLevel() == null) {
            GRPC.setLevel(java.util.logging.Level.SEVERE);
        }
        keepJvmAlive();
        return new RatisEngine(context);
    }

    /// Ratis would end the JVM if its port is taken, and also for an uncaught exception in any thread of the
    /// program.
    private static synchronized void keepJvmAlive() {
        var own = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        Thread.setDefaultUncaughtExceptionHandler(own);
    }
}
