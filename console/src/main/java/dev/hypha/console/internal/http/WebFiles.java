package dev.hypha.console.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.console.internal.access.Secrets;
import dev.hypha.console.spi.Page;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The pages, scripts and styles of the web console. They contain no data of the cluster, so anyone may load them.
final class WebFiles {
    private static final String FOLDER = "/dev/hypha/console/web";
    private static final String PAGES = "/pages/";
    private static final Pattern NAME = Pattern.compile("(?:/[a-z]+)?/[a-z-]+\\.([a-z]+)");
    private static final Pattern IMPORT_MAP =
            Pattern.compile("<script type=\"importmap\">(.*?)</script>", Pattern.DOTALL);
    private static final Map<String, String> TYPES = Map.of(
            "html",
            "text/html",
            "js",
            "text/javascript",
            "css",
            "text/css",
            "svg",
            "image/svg+xml",
            "txt",
            "text/plain");

    private final Map<String, URL> scripts;
    private final String securityPolicy;

    WebFiles(List<Page> pages) {
        scripts = pages.stream().collect(Collectors.toMap(page -> PAGES + page.name() + ".js", Page::script));
        String importMap = IMPORT_MAP
                .matcher(read(find("/index.html").orElseThrow()))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        securityPolicy = "default-src 'none'; script-src 'self' 'sha256-"
                + Base64.getEncoder().encodeToString(Secrets.sha256(importMap.replace("\r", "")))
                + "'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    }

    /// The Content Security Policy: nothing from other sites, no `eval`, and no inline script except the import map.
    String securityPolicy() {
        return securityPolicy;
    }

    Optional<Content> at(String path) {
        Matcher name = NAME.matcher(path.equals("/") ? "/index.html" : path);
        @Nullable String type = name.matches() ? TYPES.get(name.group(1)) : null;
        return type == null ? Optional.empty() : find(name.group()).map(file -> new Content(type, read(file)));
    }

    private Optional<URL> find(String path) {
        return Optional.ofNullable(scripts.getOrDefault(path, WebFiles.class.getResource(FOLDER + path)))
                .or(() -> partOfAPage(path));
    }

    /// The script `stock.js` of a page can import `./stock-list.js`, which lies beside it.
    private Optional<URL> partOfAPage(String path) {
        return scripts.entrySet().stream()
                .filter(page ->
                        path.endsWith(".js") && path.startsWith(page.getKey().replace(".js", "-")))
                .flatMap(page -> beside(page.getValue(), path.substring(PAGES.length())).stream())
                .findFirst();
    }

    private static Optional<URL> beside(URL script, String name) {
        String address = script.toExternalForm();
        try {
            URL file = new URI(address.substring(0, address.lastIndexOf('/') + 1) + name).toURL();
            file.openStream().close();
            return Optional.of(file);
        } catch (IOException | URISyntaxException missing) {
            return Optional.empty();
        }
    }

    private static String read(URL file) {
        try (InputStream in = file.openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
