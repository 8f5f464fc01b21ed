package dev.hypha.spi.internal;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;

/// An address under which users reach a console. Commands check it before they start anything.
public final class ConsoleAddress {
    private ConsoleAddress() {}

    /// Checks the value of `--url`.
    ///
    /// @throws IllegalArgumentException `HYP-API-009` if a browser could not open it
    public static void check(URI url) {
        if (url.getHost() == null || !String.valueOf(url.getScheme()).matches("(?i)https?")) {
            throw new IllegalArgumentException(
                    "HYP-API-009 an address looks like https://tools.example.org/hypha/, was '" + url + "'");
        }
    }

    /// The message for an address that cannot be bound.
    public static String cannotListen(InetSocketAddress address, IOException cause) {
        return "HYP-API-009 the console cannot listen at "
                + address.getAddress().getHostAddress() + ":" + address.getPort() + " (" + cause.getMessage()
                + "); choose another port, or 0 for any free one";
    }

    /// The first page, with a token that signs its user in. Without a last slash, it would look for its files one
    /// level too high.
    public static String withToken(URI url, String token) {
        return url.getScheme() + "://" + url.getRawAuthority()
                + url.getRawPath().replaceFirst("/$", "") + "/#token=" + token;
    }
}
