package dev.hypha.coordination.spi;

import dev.hypha.NodeId;
import dev.hypha.security.SecurityProvider;
import dev.hypha.transport.Endpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/// What a node gives to its [ConsensusEngine].
public interface EngineContext {

    /// Returns the node of a member.
    ///
    /// @param member a member's id
    /// @return the part before `~`
    static NodeId nodeOf(String member) {
        int mark = member.indexOf('~');
        return new NodeId(mark < 0 ? member : member.substring(0, mark));
    }

    /// The id of this member. A node that has lost its folder gets a new one, so it cannot vote as the old member.
    ///
    /// @return the node's name, `~`, and a random text
    String member();

    /// The folder for the engine's files.
    ///
    /// @return a folder that only this member uses
    /// @throws IllegalStateException if the engine has declared that it needs none, and none is configured
    Path folder();

    /// Where the engine listens.
    ///
    /// @return port 0 stands for any free port
    Endpoint.Tcp listen();

    /// Where other nodes reach the engine.
    ///
    /// @return port 0 stands for the port that was bound
    Endpoint.Tcp advertise();

    /// The security of the node, which also applies to the engine's connections.
    ///
    /// @return the provider
    SecurityProvider security();

    /// The time without a leader after which an election may begin.
    ///
    /// @return `coordination.election-timeout`
    Duration electionTimeout();

    /// The largest number of commands in one log entry.
    ///
    /// @return `coordination.batch-size`
    int batchSize();

    /// The growth of a group's log after which a snapshot replaces it.
    ///
    /// @return `coordination.snapshot-bytes`
    long snapshotBytes();

    /// The values of the engine's own keys, `coordination.ALGORITHM.*`. They are checked and include the defaults;
    /// durations are in ISO 8601.
    ///
    /// @return by the rest of their keys: `x` for `coordination.raft.x`
    default Map<String, String> settings() {
        return Map.of();
    }

    /// Asks another member for its [Group#term], over the node's own connections.
    ///
    /// @param member the member's id
    /// @param group the group's name
    /// @return empty if the member does not answer
    CompletableFuture<OptionalLong> termOf(String member, String group);
}
