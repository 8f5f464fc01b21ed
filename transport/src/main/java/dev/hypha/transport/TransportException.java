package dev.hypha.transport;

import java.io.FileNotFoundException;
import java.net.ConnectException;
import org.jspecify.annotations.Nullable;

/// Reports that a listener or a connection could not be opened. The message starts with the stable code and names the
/// endpoint.
public final class TransportException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Code code;
    private final String endpoint;
    private final boolean lasting;
    private final boolean byPeer;

    /// Creates an exception.
    ///
    /// @param code the kind of failure
    /// @param endpoint the endpoint
    /// @param message the event and the remedy; it may begin with the code
    /// @param cause the original exception
    public TransportException(Code code, String endpoint, String message, @Nullable Throwable cause) {
        this(code, endpoint, message, cause, code.lasts, false);
    }

    private TransportException(
            Code code, String endpoint, String message, @Nullable Throwable cause, boolean lasting, boolean byPeer) {
        super(code.text() + " " + endpoint + ": " + without(code, message), cause);
        this.code = code;
        this.endpoint = endpoint;
        this.lasting = lasting;
        this.byPeer = byPeer;
    }

    /// Creates an exception for a refusal by the other side.
    ///
    /// @param code the kind of failure
    /// @param endpoint the endpoint
    /// @param message the event and the remedy
    /// @param cause the original exception
    /// @return an exception for which [#isRefusal] is true
    public static TransportException byPeer(Code code, String endpoint, String message, @Nullable Throwable cause) {
        return new TransportException(code, endpoint, message, cause, code.lasts, true);
    }

    /// Creates an exception for a failure that may be temporary, although failures with this code are usually
    /// permanent.
    ///
    /// @param code the kind of failure
    /// @param endpoint the endpoint
    /// @param message the event and the remedy
    /// @param cause the original exception
    /// @return an exception for which [#isFinal] is false
    public static TransportException passing(Code code, String endpoint, String message, @Nullable Throwable cause) {
        return new TransportException(code, endpoint, message, cause, false, false);
    }

    private static String without(Code code, String message) {
        String text = code.text() + " ";
        return message.startsWith(text) ? message.substring(text.length()) : message;
    }

    /// The kind of failure.
    ///
    /// @return the code
    public Code code() {
        return code;
    }

    /// The endpoint of the failure.
    ///
    /// @return an [Endpoint] as text
    public String endpoint() {
        return endpoint;
    }

    /// Whether further attempts fail until someone changes a setting, a certificate or a program on one of the two
    /// sides: the other node belongs to another cluster, has no trusted certificate, or the port belongs to another
    /// program. It is useless to wait for such a connection.
    ///
    /// @return false for failures that may be temporary, such as a node that is not started yet
    public boolean isFinal() {
        return lasting;
    }

    /// Whether the other side is a node that refuses this one, because of its cluster, name or certificate.
    ///
    /// @return false also if this side refuses the other
    public boolean isRefusal() {
        return byPeer;
    }

    /// Whether the host has answered that nothing listens at the endpoint.
    ///
    /// @return false if the host or its network could not be reached
    public boolean isRefusedByHost() {
        // An unreachable network gives the same class of exception.
        return getCause() instanceof FileNotFoundException
                || (getCause() instanceof ConnectException failed
                        && String.valueOf(failed.getMessage()).matches("(?s).*(refused|error\\(-111\\)).*"));
    }

    /// The message without the endpoint.
    ///
    /// @return a text that begins with the most specific code
    public String reason() {
        String message = String.valueOf(getMessage());
        String said = message.substring(code.text().length() + endpoint.length() + ": ".length() + 1);
        return said.startsWith("HYP-") ? said : code.text() + " " + said;
    }

    /// The kinds of failure. The number never changes, and is sent in the frames `REFUSED` and `CLOSE`.
    public enum Code {
        /// The endpoint cannot be bound.
        CANNOT_BIND(1),
        /// Nothing answers at the endpoint.
        UNREACHABLE(2),
        /// The program that answers is not a Hypha node, or sends invalid data.
        NOT_HYPHA(3, true),
        /// The two nodes have no protocol version in common.
        NO_COMMON_VERSION(4, true),
        /// The other node belongs to another cluster.
        WRONG_CLUSTER(5, true),
        /// The endpoint belongs to this node itself.
        SELF(6, true),
        /// The other node, or another one that is connected to it, has the same name.
        DUPLICATE_NODE(7),
        /// The handshake took too long.
        HANDSHAKE_TIMEOUT(8),
        /// The security settings of one side refuse the other.
        NOT_AUTHENTICATED(9, true),
        /// The peer broke the protocol.
        PROTOCOL_ERROR(10),
        /// A message is larger than the receiver accepts.
        TOO_LARGE(11),
        /// This transport does not serve this kind of endpoint.
        UNSUPPORTED(12, true),
        /// The transport is closed.
        CLOSED(13),
        /// The connection is closed regularly.
        GOODBYE(14),
        /// The peer was silent for too long.
        SILENT(15),
        /// The membership of the sender's cluster has declared the receiver dead.
        DECLARED_DEAD(16);

        private static final Code[] VALUES = values();

        private final int number;
        private final boolean lasts;

        Code(int number) {
            this(number, false);
        }

        Code(int number, boolean lasts) {
            this.number = number;
            this.lasts = lasts;
        }

        /// The number on the wire.
        ///
        /// @return 1 and up
        public int number() {
            return number;
        }

        /// The stable code.
        ///
        /// @return for example `HYP-NET-001`
        public String text() {
            return "HYP-NET-%03d".formatted(number);
        }

        /// Returns the code with a number.
        ///
        /// @param number the number in a frame
        /// @return the code; [#PROTOCOL_ERROR] for a number that only newer versions define
        public static Code of(int number) {
            return number >= 1 && number <= VALUES.length ? VALUES[number - 1] : PROTOCOL_ERROR;
        }
    }
}
