package dev.hypha.coordination.ratis.internal;

import dev.hypha.spi.internal.EngineLibrary;
import java.util.List;

/// What the algorithm `raft` needs of a node.
public final class RatisLibrary implements EngineLibrary {
    /// For [java.util.ServiceLoader].
    public RatisLibrary() {}

    @Override
    public String algorithm() {
        return "raft";
    }

    @Override
    public boolean needsFolder() {
        return true;
    }

    @Override
    public boolean needsMembers() {
        return true;
    }

    /// Ratis logs each setting and each failed heartbeat. Coordination reports what needs attention itself.
    @Override
    public List<String> quietLoggers() {
        return List.of("org.apache.ratis");
    }
}
