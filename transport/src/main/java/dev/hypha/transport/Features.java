package dev.hypha.transport;

/// The optional parts of the protocol, as bits of the `features` in a handshake: a connection uses those
/// that both sides offer.
public final class Features {
    /// A SPAWN frame may contain the position of a call in a trace.
    public static final long TRACE_CONTEXT = 1;

    /// A callee sends the list of its functions, and reports when it has room again after it was full.
    public static final long OFFERS = 1 << 1;

    /// A SPAWN frame may contain the name that the caller gave the call.
    public static final long NAMES = 1 << 2;

    /// An OUTCOME frame contains the classes of the thrown exceptions, and whether another attempt is useful.
    public static final long KINDS = 1 << 3;

    /// The services of nodes exchange MESSAGE frames.
    public static final long MESSAGES = 1 << 4;

    /// A caller reports to a callee that it avoids it.
    public static final long AVOIDANCE = 1 << 5;

    /// A SPAWN frame may contain entries of the caller's log context.
    public static final long LOG_CONTEXT = 1 << 6;

    /// Both sides follow the rules for detached calls that wait when their connection ends.
    public static final long ORPHANS = 1 << 7;

    /// A draining callee announces that it cuts its calls off.
    public static final long CUT_OFF = 1 << 8;

    /// The node's coordination knows the second format of its requests, log entries and snapshots.
    public static final long COORDINATION_2 = 1 << 9;

    /// A callee reports its units of code, and a SPAWN frame may name one.
    public static final long UNITS = 1 << 10;

    /// A callee reports calls that wait for a processor, also after it has accepted them, and its idle processors.
    public static final long PROCESSORS = 1 << 11;

    /// A THREW has the fields of its exception, after its kinds.
    public static final long FIELDS = 1 << 12;

    /// Both sides say which records they can read in a fixed form.
    public static final long FIXED_FORMS = 1 << 13;

    /// The workers of a graph job can read their file together.
    public static final long EDGE_EXCHANGE = 1 << 14;

    /// A callee sends NESTED and BACKLOG.
    public static final long NESTED_AND_BACKLOG = 1 << 15;

    /// A callee answers VOTE.
    public static final long VOTES = 1 << 16;

    /// A SPAWN frame may contain a time limit, and an OUTCOME may say that it was exceeded.
    public static final long TIME_LIMITS = 1 << 17;

    /// A caller reports the calls that it has not sent yet.
    public static final long UNSENT = 1 << 18;

    /// The workers of a graph job can compare what they have loaded.
    public static final long GRAPH_FINGERPRINTS = 1 << 19;

    /// QUEUED, STARTED and PROCEED may name a range of calls.
    public static final long CALL_RANGES = 1 << 20;

    /// Both sides send ACK, and the handshake says whether the connection resumes after a break.
    public static final long RESUMPTION = 1 << 21;

    /// A worker that dials repeats its requests for votes, and then says that it is no stranger.
    public static final long STRANGERS = 1 << 22;

    /// Both sides may send FILE.
    public static final long FILES = 1 << 23;

    /// The callers of a SPAWN or a CHANNEL_OPEN may include owners for which only rules that deny count.
    public static final long LENIENT_OWNERS = 1 << 24;

    /// A SPAWN frame may contain the place of a call in its tree.
    public static final long TREES = 1 << 25;

    /// A callee sends PROGRAMS.
    public static final long PROGRAMS = 1 << 26;

    /// A FILE may be about a file in a common folder.
    public static final long COMMON_FOLDERS = 1 << 27;

    /// A FILE may be about an object that its callee reads or writes at a signed address.
    public static final long SIGNED_ADDRESSES = 1 << 28;

    /// The log context of a SPAWN frame may be followed by the values of context propagators.
    public static final long PROPAGATED = 1 << 29;

    /// Coordination reads long answers in pages, renews many claims in one request, and drops empty spaces.
    public static final long COORDINATION_3 = 1 << 30;

    /// Workers of graph jobs check their sink together, and shorten the chains of labels in `wcc`.
    public static final long GRAPH_ROUNDS = 1L << 31;

    /// All features that this version supports.
    public static final long ALL = TRACE_CONTEXT
            | OFFERS
            | NAMES
            | CALL_RANGES
            | KINDS
            | MESSAGES
            | AVOIDANCE
            | LOG_CONTEXT
            | ORPHANS
            | CUT_OFF
            | COORDINATION_2
            | UNITS
            | PROCESSORS
            | FIELDS
            | TIME_LIMITS
            | VOTES
            | UNSENT
            | NESTED_AND_BACKLOG
            | FIXED_FORMS
            | EDGE_EXCHANGE
            | RESUMPTION
            | STRANGERS
            | FILES
            | LENIENT_OWNERS
            | TREES
            | PROGRAMS
            | COMMON_FOLDERS
            | SIGNED_ADDRESSES
            | PROPAGATED
            | COORDINATION_3
            | GRAPH_ROUNDS
            | GRAPH_FINGERPRINTS;

    private Features() {}
}
