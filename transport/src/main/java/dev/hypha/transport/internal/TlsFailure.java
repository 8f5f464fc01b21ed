package dev.hypha.transport.internal;

import dev.hypha.security.SecurityRefusal;
import dev.hypha.transport.TransportException;
import dev.hypha.transport.TransportException.Code;
import hypha.shaded.io.netty.handler.ssl.NotSslRecordException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Describes why TLS failed, in the same way for all libraries and both sides.
///
/// @param text a code, the event, and the remedy
/// @param kind the kind of failure
record TlsFailure(String text, Kind kind) {
    /// The kinds of failures.
    enum Kind {
        /// This side refuses the other. Further attempts fail until a setting or a certificate is changed.
        REFUSED,
        /// The other side refuses this one.
        REFUSED_BY_PEER,
        /// The other side has closed the connection. Another attempt may succeed.
        GONE,
        /// Something else.
        UNCLEAR
    }

    private static final int CAUSES_MAX = 16;
    private static final int TEXT_LENGTH_MAX = 300;
    private static final Pattern ALERT = Pattern.compile("alert:?[_ ]+([a-z_]+)", Pattern.CASE_INSENSITIVE);
    /// The alerts of a peer that requires another certificate (RFC 8446, section 6.2).
    private static final Set<String> ABOUT_CERTIFICATES = Set.of(
            "bad_certificate",
            "unsupported_certificate",
            "certificate_revoked",
            "certificate_expired",
            "certificate_unknown",
            "unknown_ca",
            "access_denied",
            "certificate_required");

    /// Explains a failure.
    ///
    /// @param thrown the exception; null if the link was only closed
    static TlsFailure explain(@Nullable Throwable thrown) {
        @Nullable Throwable each = thrown;
        Kind kind = thrown == null ? Kind.GONE : Kind.UNCLEAR;
        String text = thrown == null ? "the connection closed" : Causes.describe(thrown);
        for (int i = 0; i < CAUSES_MAX && each != null; i++) {
            if (each instanceof SecurityRefusal) {
                return new TlsFailure(String.valueOf(each.getMessage()), Kind.REFUSED);
            }
            if (each instanceof NotSslRecordException) {
                return new TlsFailure(
                        "HYP-SEC-014 what the other side sends is not TLS" + Stranger.namedIn(each)
                                + ": configure a certificate there too, or the right port",
                        Kind.REFUSED);
            }
            if (each instanceof IOException && !(each instanceof SSLException)) {
                kind = Kind.GONE;
            }
            if (each instanceof ClosedChannelException) {
                text = "the other side closed the connection during the handshake";
            }
            String message = String.valueOf(each.getMessage());
            Matcher alert = ALERT.matcher(message);
            if (alert.find()) {
                String name = alert.group(1).toLowerCase(Locale.ROOT);
                if (ABOUT_CERTIFICATES.contains(name)) {
                    return new TlsFailure(
                            "HYP-SEC-013 the other side refuses this node's certificate (TLS alert " + name
                                    + (name.equals("certificate_expired")
                                            ? ": by its clock it has ended, or is not valid yet"
                                            : "")
                                    + "); its log says why, and 'hypha cert status' shows the certificate",
                            Kind.REFUSED_BY_PEER);
                }
            }
            each = each.getCause();
        }
        return new TlsFailure(
                "HYP-SEC-014 the TLS handshake failed; both sides need TLS 1.3 and a certificate: " + shortened(text),
                kind);
    }

    private static String shortened(String text) {
        String printable = text.replaceAll("[^\\x20-\\x7e]", "?");
        return printable.length() > TEXT_LENGTH_MAX ? printable.substring(0, TEXT_LENGTH_MAX) + "..." : printable;
    }

    TransportException asException(String endpoint, @Nullable Throwable cause) {
        return switch (kind()) {
            case REFUSED -> new TransportException(Code.NOT_AUTHENTICATED, endpoint, text(), cause);
            case REFUSED_BY_PEER -> TransportException.byPeer(Code.NOT_AUTHENTICATED, endpoint, text(), cause);
            case GONE -> new TransportException(Code.UNREACHABLE, endpoint, text(), cause);
            case UNCLEAR -> TransportException.passing(Code.NOT_AUTHENTICATED, endpoint, text(), cause);
        };
    }
}
