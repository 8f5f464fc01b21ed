package dev.hypha.testkit.cluster;

/// The direction of bytes between two nodes, regardless of which of them opened the connection.
///
/// @param from the node that writes them
/// @param to the node that reads them
record LinkDirection(String from, String to) {
    LinkDirection reversed() {
        return new LinkDirection(to, from);
    }
}
