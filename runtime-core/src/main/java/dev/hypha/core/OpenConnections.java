package dev.hypha.core;

import dev.hypha.transport.Connection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Finds the open connections of a node, for operators and metrics.
record OpenConnections(NodeParts parts) {
    List<Connection> all() {
        return Stream.concat(dialled(), accepted()).toList();
    }

    List<ConnectionInfo> describe() {
        return Stream.concat(
                        dialled().map(each -> ConnectionInfo.of(each, true)),
                        accepted().map(each -> ConnectionInfo.of(each, false)))
                .sorted(Comparator.comparing(ConnectionInfo::peer))
                .toList();
    }

    private Stream<Connection> dialled() {
        return parts.peers().links().map(CallerLink::connection);
    }

    private Stream<Connection> accepted() {
        return parts.executions().sessions().stream()
                .filter(each -> !each.isClosed())
                .map(CalleeSession::connection);
    }
}
