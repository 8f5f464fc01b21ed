package dev.hypha.blobs.internal.files;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The servers at which a worker uses the addresses of its callers. Without such a list, any caller could make it read
/// from a server that only the worker reaches.
///
/// @param allowed such as `https://s3.example.org`, which includes the hosts below it; or `*`
public record StoreServers(List<String> allowed) {
    private static final String ANY = "*";

    /// Whether a text can be in the list.
    public static boolean isServer(String text) {
        return text.equals(ANY)
                || parse(text).filter(uri -> uri.getRawPath().matches("/?")).isPresent();
    }

    static Optional<URI> parse(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(uri -> uri.getHost() != null && uri.getRawUserInfo() == null)
                    .filter(uri -> String.valueOf(uri.getScheme()).matches("https?"));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /// The part of an address that is no secret.
    static String serverOf(URI address) {
        return address.getScheme() + "://" + address.getRawAuthority();
    }

    boolean include(URI address) {
        return allowed.contains(ANY)
                || allowed.stream().flatMap(each -> parse(each).stream()).anyMatch(each -> includes(each, address));
    }

    private static boolean includes(URI server, URI address) {
        return server.getScheme().equals(address.getScheme())
                && portOf(server) == portOf(address)
                && dotted(address).endsWith(dotted(server));
    }

    private static String dotted(URI uri) {
        return "." + uri.getHost().toLowerCase(Locale.ROOT);
    }

    private static int portOf(URI uri) {
        return uri.getPort() >= 0 ? uri.getPort() : uri.getScheme().equals("https") ? 443 : 80;
    }
}
