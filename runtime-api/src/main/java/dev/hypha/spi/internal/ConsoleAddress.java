package dev.hypha.spi.internal;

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

    /// The first page, with a token that signs its user in. Without a last slash, it would look for its files one
    /// level too high.
    public static String withToken(URI url, String token) {
        return url.getScheme() + "://" + url.getRawAuthority()
                + url.getRawPath().replaceFirst("/$", "") + "/#token=" + token;
    }
}
