package dev.hypha.console.internal.access;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import dev.hypha.console.spi.ApiException;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The addresses under which a console is reached. Refuses requests that a page of another site makes a browser send,
/// also if that site's name resolves to the console's address (DNS rebinding).
public final class Sites {
    private static final Pattern HOST = Pattern.compile("(\\[[0-9a-f:.]+]|[a-z0-9._-]+)(:\\d{1,5})?");

    private final List<URI> urls;

    /// @param urls the addresses that users type, in addition to loopback and the console's own IP address
    public Sites(List<URI> urls) {
        this.urls = List.copyOf(urls);
    }

    /// Checks the header `Host`.
    public void checkHost(HttpExchange exchange) {
        String host = header(exchange, "Host");
        Matcher parts = HOST.matcher(host);
        if (!parts.matches()
                || !isOwn(parts.group(1), exchange.getLocalAddress().getAddress())) {
            throw foreign("is for the host '" + host + "'");
        }
    }

    /// Checks the header `Origin`.
    public void checkOrigin(HttpExchange exchange) {
        String origin = header(exchange, "Origin");
        String same = (exchange instanceof HttpsExchange ? "https://" : "http://") + header(exchange, "Host");
        if (!origin.isEmpty()
                && !origin.equals(same)
                && urls.stream().map(Sites::origin).noneMatch(origin::equals)) {
            throw foreign("comes from a page at '" + origin + "'");
        }
    }

    /// Removes the path of a public address, for proxies that pass it on.
    public String withoutPrefix(String path) {
        return urls.stream()
                .map(url -> url.getRawPath().replaceFirst("/$", ""))
                .filter(prefix -> !prefix.isEmpty() && (path + "/").startsWith(prefix + "/"))
                .map(prefix -> path.substring(prefix.length()))
                .findFirst()
                .orElse(path);
    }

    private boolean isOwn(String host, InetAddress local) {
        if (host.equals("localhost") || urls.stream().anyMatch(url -> host.equalsIgnoreCase(url.getHost()))) {
            return true;
        }
        try {
            InetAddress address = InetAddress.ofLiteral(host);
            return address.isLoopbackAddress() || address.equals(local);
        } catch (IllegalArgumentException e) {
            return false; // a name, which its owner can point at any address
        }
    }

    private static String origin(URI url) {
        boolean usualPort =
                url.getPort() < 0 || url.getPort() == (url.getScheme().equalsIgnoreCase("https") ? 443 : 80);
        return (url.getScheme() + "://" + url.getHost() + (usualPort ? "" : ":" + url.getPort()))
                .toLowerCase(Locale.ROOT);
    }

    private static String header(HttpExchange exchange, String name) {
        return String.join(",", exchange.getRequestHeaders().getOrDefault(name, List.of()))
                .toLowerCase(Locale.ROOT);
    }

    private static ApiException foreign(String what) {
        return ApiException.Kind.FOREIGN.because(
                "the request " + what + "; if users reach the console at that address, name it with --url");
    }
}
