package dev.hypha.transport.internal;

import dev.hypha.transport.CloseReason;
import java.net.NoRouteToHostException;
import java.nio.channels.ClosedChannelException;
import org.jspecify.annotations.Nullable;

/// Describes the exceptions of sockets, some of which have no message.
final class Causes {
    private Causes() {}

    static String describe(Throwable cause) {
        @Nullable String message = cause.getMessage();
        if (message != null) {
            // Netty appends the address to the message of this exception, which has none with epoll.
            return cause instanceof NoRouteToHostException
                    ? message.replaceFirst("^null", "No route to host")
                    : message;
        }
        return cause instanceof ClosedChannelException ? "the socket was closed" : cause.toString();
    }

    /// The reason for a socket that has ended without a farewell.
    static CloseReason ofBreak(@Nullable Throwable cause) {
        return new CloseReason(CloseReason.Kind.BROKEN, cause == null ? "the peer is gone" : describe(cause));
    }
}
