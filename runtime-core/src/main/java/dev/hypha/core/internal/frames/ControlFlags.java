package dev.hypha.core.internal.frames;

/// The flags of [ControlFrame]s. The name of each begins with the type of its frame.
public final class ControlFlags {
    /// The callee does not run the call until it receives PROCEED.
    public static final int STARTED_AWAITS_PROCEED = 1;

    /// The call waits for a processor. It has not started, even if it has received a PROCEED.
    public static final int QUEUED_FOR_PROCESSOR = 1;

    /// The call has lost its slot, and waits for one. It has not started, even if it has received a PROCEED.
    public static final int QUEUED_AGAIN = 1 << 1;

    /// A processor is idle.
    public static final int ROOM_PROCESSOR = 1;

    /// Abandoned calls hold all processors.
    public static final int ROOM_STUCK = 1 << 1;

    /// Abandoned calls no longer hold all processors.
    public static final int ROOM_RECOVERED = 1 << 2;

    /// The caller takes the call back if it has not started, to run it elsewhere. A running call continues.
    public static final int CANCEL_TAKES_BACK = 1;

    /// The deadline of the call has passed.
    public static final int CANCEL_EXPIRED = 1 << 1;

    /// Further calls of the kind are to wait at their caller.
    public static final int BACKLOG_HOLDS = 1;

    /// The outcomes of all calls that the callee has received on the connection are sent, and no further call starts.
    public static final int GOAWAY_SETTLED = 1;

    /// The time of the drain is over, and the callee cancels the calls that are left.
    public static final int GOAWAY_CUTS_OFF = 1 << 1;

    /// The node that asks for a vote was the callee of the broken connection.
    public static final int VOTE_AS_CALLEE = 1;

    /// The node that has asked gets the vote.
    public static final int VOTE_GRANTED = 1 << 1;

    /// In an answer: the lost node has not dialled the witness, and so would not ask it. From the side that has
    /// dialled: no request, but the end of those that it repeats.
    public static final int VOTE_OF_STRANGER = 1 << 2;

    private ControlFlags() {}
}
