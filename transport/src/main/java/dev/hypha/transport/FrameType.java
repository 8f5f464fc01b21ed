package dev.hypha.transport;

/// The types of frames, as `docs/protocol.md` lists them.
public final class FrameType {
    /// The first frame of each side: its identity and its protocol versions.
    public static final byte HELLO = 1;
    /// The accepting side agrees: the protocol version that both use from here on.
    public static final byte WELCOME = 2;
    /// The handshake failed; a code and a reason. The connection closes.
    public static final byte REFUSED = 3;
    /// Checks whether the peer is alive. The peer answers with [#PONG].
    public static final byte PING = 4;
    /// The answer to [#PING], with its id.
    public static final byte PONG = 5;
    /// Allows a number of further bytes on the data lane.
    public static final byte CREDIT = 6;
    /// Asks for no new calls and channels, with a code and a reason. Existing ones continue.
    public static final byte GOAWAY = 7;
    /// Last frame: the connection closes; a code and a reason.
    public static final byte CLOSE = 8;
    /// The accepting side asks for another connection to replace this one. This one continues until the calls and
    /// channels on it have ended.
    public static final byte RENEW = 9;
    /// Its id is the number of bytes that the sender has received on this connection.
    public static final byte ACK = 10;

    /// Requests the run of a function.
    public static final byte SPAWN = 16;
    /// The call waits in the callee's queue, and will not start before [#PROCEED].
    public static final byte QUEUED = 17;
    /// The call is about to start, or has started.
    public static final byte STARTED = 18;
    /// The caller knows that the queued call starts now.
    public static final byte PROCEED = 19;
    /// The outcome of the call.
    public static final byte OUTCOME = 20;
    /// Requests to stop the call.
    public static final byte CANCEL = 21;
    /// The progress of the call.
    public static final byte PROGRESS = 22;
    /// A checkpoint, from which a later attempt of the call continues.
    public static final byte CHECKPOINT = 23;

    /// The callee's labels and taints have changed.
    public static final byte FACTS = 24;
    /// The functions that the callee can run.
    public static final byte FUNCTIONS = 25;
    /// The callee has a free slot again, after calls were [#QUEUED].
    public static final byte ROOM = 26;
    /// The functions for which the caller avoids the callee.
    public static final byte AVOIDED = 27;

    /// A version of a unit of code that the callee offers, or no longer offers.
    public static final byte UNIT = 28;

    /// The records that the sender can read in a fixed form.
    public static final byte FORMS = 29;
    /// Calls that a call has spawned outlast its outcome, or have ended.
    public static final byte NESTED = 30;
    /// Calls of one kind are to wait at their caller, or may be sent again.
    public static final byte BACKLOG = 31;

    /// Connect a sender to the receiver of a name.
    public static final byte CHANNEL_OPEN = 32;
    /// Bytes of a channel.
    public static final byte CHANNEL_DATA = 33;
    /// Allows a number of further bytes on a channel.
    public static final byte CHANNEL_CREDIT = 34;
    /// One side of a channel has ended, regularly or with an error.
    public static final byte CHANNEL_CLOSE = 35;

    /// A packet of the membership protocol, in either direction.
    public static final byte GOSSIP = 48;

    /// A piece of a message between the services of two nodes, in either direction.
    public static final byte MESSAGE = 49;

    /// Asks which side of another connection may take over its detached calls, or answers that.
    public static final byte VOTE = 50;

    /// How many calls wait at the caller for room at the callee.
    public static final byte UNSENT = 51;

    /// A message about the files of calls, in either direction.
    public static final byte FILE = 52;

    /// The programs that a call has started.
    public static final byte PROGRAMS = 53;

    private FrameType() {}
}
