package dev.hypha.blobs.internal.files;

import dev.hypha.NodeId;
import dev.hypha.spi.internal.NodeLog;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/// Says once for each connection and kind of files why they travel, although the user has declared a common place.
/// Thread safe.
final class TravelWarnings {
    private static final Logger LOG = NodeLog.of(TravelWarnings.class);

    private final NodeId node;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    TravelWarnings(NodeId node) {
        this.node = node;
    }

    /// @param files such as "arguments"
    /// @param trouble continues a sentence about the node
    void warnOnce(String files, String trouble) {
        if (warned.add(files)) {
            LOG.warn("HYP-FILE-007 node {} {}; so such {} travel", node, printable(trouble), files);
        }
    }

    static String printable(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }
}
