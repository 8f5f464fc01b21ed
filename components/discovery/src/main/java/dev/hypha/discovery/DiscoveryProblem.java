package dev.hypha.discovery;

/// A problem that prevents a discovery from finding or announcing nodes.
///
/// @param kind the kind of problem, with its stable code
/// @param source the discovery, such as `consul:http://127.0.0.1:8500/hypha`
/// @param detail the event, with the offending value
/// @param remedy what to do about it
public record DiscoveryProblem(Kind kind, String source, String detail, String remedy) {
    /// The kinds, each with a page in `docs/errors`.
    public enum Kind {
        /// The source does not answer, or does not exist.
        UNREACHABLE("HYP-DISC-001"),
        /// The source refuses the requests or the announcement of this node.
        REFUSED("HYP-DISC-002"),
        /// The source contains entries that are not valid nodes.
        UNREADABLE("HYP-DISC-003"),
        /// The source does not know the name.
        UNKNOWN_NAME("HYP-DISC-004"),
        /// The source knows only nodes of other clusters.
        OTHER_CLUSTER("HYP-DISC-005"),
        /// The source knows another node under this node's name.
        DUPLICATE_NODE("HYP-DISC-006");

        private final String code;

        Kind(String code) {
            this.code = code;
        }

        /// The code, which never changes.
        ///
        /// @return for example `HYP-DISC-001`
        public String code() {
            return code;
        }
    }

    /// Returns one line for a log: `HYP-DISC-001 file:/etc/hypha/nodes: is not there; create it, or correct the
    /// path`.
    ///
    /// @return code, source, detail and remedy
    @Override
    public String toString() {
        return kind.code() + " " + source + ": " + detail + "; " + remedy;
    }
}
