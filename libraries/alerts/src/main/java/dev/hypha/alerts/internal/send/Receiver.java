package dev.hypha.alerts.internal.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.console.spi.Finding;
import java.net.URI;
import java.util.Locale;
import java.util.UUID;

/// Where alerts are sent.
///
/// @param url may contain a secret, so messages use [#name]
/// @param least the least severity that it wants
public record Receiver(Kind kind, URI url, ReceiverAccess access, Finding.Severity least) {
    /// The protocol.
    public enum Kind {
        WEBHOOK,
        /// Gets only the text, because some chat services refuse other fields.
        CHAT,
        ALERTMANAGER
    }

    /// A name without secrets, which is the same in all consoles.
    public String name() {
        return kind.name().toLowerCase(Locale.ROOT) + " " + url.getHost() + " ("
                + UUID.nameUUIDFromBytes(url.toString().getBytes(UTF_8))
                        .toString()
                        .substring(0, 8) + ")";
    }

    @Override
    public String toString() {
        return name();
    }
}
