package dev.hypha.core.internal.caller;

/// The state of a spawned call as one `long`, and its transitions as a pure function. A thread applies an event by one
/// compare-and-set, and acts only if it has won.
///
/// The word has the number of the attempt, its [Phase], the bits *cancelled*, *may have run* and *ended*, and the
/// number
/// of attempts whose nested calls still run. Here each way to a node counts as an attempt, also if it uses up no retry.
///
/// | event | from | to | refused if |
/// |---|---|---|---|
/// | `SEND` | placing | unwritten | |
/// | `PLACE_HERE` | placing | queued | |
/// | `WRITE` | unwritten | sent | |
/// | `QUEUE` | sent | queued | |
/// | `QUEUE_AGAIN` | sent, started | queued | |
/// | `TAKE_BACK` | queued | taken back | cancelled, ended |
/// | `START` | sent, queued, started | started | cancelled, ended |
/// | `NOT_RUN` | all but placing and over | over | |
/// | `RUN` | sent, queued, taken back, started | over, *may have run* | |
/// | `PLACE_AGAIN` | over | placing, with the next number; if cancelled: *ended* | ended |
/// | `CANCEL` | all | *cancelled*; from placing and unwritten also over, *ended* | cancelled, ended |
/// | `EXPIRE` | all | *ended*; from placing and unwritten also over | ended |
/// | `CLOSE_NODE` | placing | over, *ended* | |
/// | `END` | all | over, *ended* | it is both |
/// | `NESTED_REMAIN` | sent, queued, taken back, started | one more attempt with nested calls | |
/// | `NESTED_END` | all | one less | there is none |
///
/// The thread that sets *ended* gives the call its outcome. After a deadline the attempt goes on, until its node
/// reports
/// that the function has stopped.
public final class CallerState {
    /// How far the current attempt is.
    public enum Phase {
        /// It looks or waits for a node.
        PLACING,
        /// It waits in a connection of this node.
        UNWRITTEN,
        /// Its callee may start it without asking.
        SENT,
        /// It waits on this node or another one, and starts only if `START` wins.
        QUEUED,
        /// It has waited, and its callee is asked to give it back.
        TAKEN_BACK,
        STARTED,
        /// The thread that has ended it decides what follows.
        OVER
    }

    /// What can happen to a call.
    public enum Event {
        SEND,
        PLACE_HERE,
        WRITE,
        QUEUE,
        QUEUE_AGAIN,
        TAKE_BACK,
        START,
        NOT_RUN,
        RUN,
        PLACE_AGAIN,
        CANCEL,
        EXPIRE,
        CLOSE_NODE,
        END,
        NESTED_REMAIN,
        NESTED_END
    }

    /// The state of a new call.
    public static final long NEW = 0;

    /// No state: the event does not apply.
    public static final long REFUSED = -1;

    /// The number of an event that concerns the call, whichever attempt it has.
    public static final int ANY_ATTEMPT = -1;

    private static final Phase[] PHASES = Phase.values();
    private static final long PHASE = 0b111;
    private static final long CANCELLED = 1 << 3;
    private static final long MAY_HAVE_RUN = 1 << 4;
    private static final long ENDED = 1 << 5;
    private static final long ONE_NESTED = 1 << 8;
    private static final long ONE_ATTEMPT = 1L << 32;
    private static final long NESTED = ONE_ATTEMPT - ONE_NESTED;

    private CallerState() {}

    /// Returns the state after an event, or [#REFUSED].
    ///
    /// @param attempt the attempt that the event is about
    public static long next(long state, int attempt, Event event) {
        if (attempt != ANY_ATTEMPT && attempt != attempt(state)) {
            return REFUSED;
        }
        Phase phase = phase(state);
        boolean goesOn = (state & (CANCELLED | ENDED)) == 0;
        return switch (event) {
            case SEND -> when(phase == Phase.PLACING, in(state, Phase.UNWRITTEN));
            case PLACE_HERE -> when(phase == Phase.PLACING, in(state, Phase.QUEUED));
            case WRITE -> when(phase == Phase.UNWRITTEN, in(state, Phase.SENT));
            case QUEUE -> when(phase == Phase.SENT, in(state, Phase.QUEUED));
            case QUEUE_AGAIN -> when(mayRun(state), in(state, Phase.QUEUED));
            case TAKE_BACK -> when(goesOn && phase == Phase.QUEUED, in(state, Phase.TAKEN_BACK));
            case START -> when(goesOn && (mayRun(state) || phase == Phase.QUEUED), in(state, Phase.STARTED));
            case NOT_RUN -> when(isAtNode(state) || phase == Phase.UNWRITTEN, in(state, Phase.OVER));
            case RUN -> when(isAtNode(state), in(state, Phase.OVER) | MAY_HAVE_RUN);
            case PLACE_AGAIN -> when(phase == Phase.OVER && !hasEnded(state), goesOn ? nextAttempt(state) : end(state));
            case CANCEL -> when(goesOn, endIfUnsent(state) | CANCELLED);
            case EXPIRE -> when(!hasEnded(state), endIfUnsent(state) | ENDED);
            case CLOSE_NODE -> when(phase == Phase.PLACING, end(state));
            case END -> when(state != end(state), end(state));
            case NESTED_REMAIN -> when(isAtNode(state), state + ONE_NESTED);
            case NESTED_END -> when((state & NESTED) != 0, state - ONE_NESTED);
        };
    }

    private static long when(boolean applies, long next) {
        return applies ? next : REFUSED;
    }

    @SuppressWarnings("EnumOrdinal") // the word never leaves this process
    private static long in(long state, Phase phase) {
        return (state & ~PHASE) | phase.ordinal();
    }

    private static long nextAttempt(long state) {
        return (in(state, Phase.PLACING) + ONE_ATTEMPT) & Long.MAX_VALUE;
    }

    private static long end(long state) {
        return in(state, Phase.OVER) | ENDED;
    }

    private static long endIfUnsent(long state) {
        return phase(state) == Phase.PLACING || phase(state) == Phase.UNWRITTEN ? end(state) : state;
    }

    // ---- reading

    public static Phase phase(long state) {
        return PHASES[(int) (state & PHASE)];
    }

    public static int attempt(long state) {
        return (int) (state / ONE_ATTEMPT);
    }

    public static boolean isCancelled(long state) {
        return (state & CANCELLED) != 0;
    }

    public static boolean hasEnded(long state) {
        return (state & ENDED) != 0;
    }

    /// Whether the function of the current attempt may run now.
    public static boolean mayRun(long state) {
        return phase(state) == Phase.SENT || phase(state) == Phase.STARTED;
    }

    /// Whether the function may have started, in this attempt or an earlier one.
    public static boolean mayHaveRun(long state) {
        return (state & MAY_HAVE_RUN) != 0 || mayRun(state);
    }

    /// Whether a node has the current attempt, and has certainly not started it.
    public static boolean isQueued(long state) {
        return phase(state) == Phase.QUEUED || phase(state) == Phase.TAKEN_BACK;
    }

    /// Whether a node has the current attempt, and will report its end.
    public static boolean isAtNode(long state) {
        return mayRun(state) || isQueued(state);
    }

    /// Whether the call has ended, and neither its function nor a nested one is known to run. No event applies then.
    public static boolean isSettled(long state) {
        return state == end(state) && (state & NESTED) == 0;
    }
}
