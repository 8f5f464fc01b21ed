package dev.hypha.console.internal.http;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.hypha.console.internal.access.Sites;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.Page;
import dev.hypha.console.spi.Route;
import dev.hypha.console.spi.User;
import dev.hypha.spi.internal.RequestThreads;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Serves one request: checks its site, then its user, then the user's permission, and calls the route.
public final class ConsoleHandler implements HttpHandler {
    private static final String OPEN_API = Router.PREFIX + "/openapi.json";

    /// How much of a refused body is read, so that its sender gets the answer and not a reset connection.
    private static final int SKIPPED_BYTES_MAX = 16 * ReceivedRequest.BODY_BYTES_MAX;

    private static final int BLOCK_BYTES = 8_192;

    private final Sites sites;
    private final Function<HttpExchange, User> users;
    private final Router router;
    private final WebFiles files;
    private final Content openApi;
    private final RequestLog log = new RequestLog();

    /// @param users returns the sender of a request, or throws an [ApiException]
    public ConsoleHandler(Sites sites, Function<HttpExchange, User> users, List<Route> routes, List<Page> pages) {
        this.sites = sites;
        this.users = users;
        this.router = new Router(routes);
        this.files = new WebFiles(pages);
        this.openApi = Content.json(OpenApi.of(routes));
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        headers.set("Content-Security-Policy", files.securityPolicy());
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Cross-Origin-Resource-Policy", "same-origin");
        headers.set("Referrer-Policy", "same-origin");
        headers.set("Cache-Control", "no-store");
        Optional<User> user = Optional.empty();
        try {
            sites.checkHost(exchange);
            String path = sites.withoutPrefix(exchange.getRequestURI().getRawPath());
            if (!method(exchange).equals("GET") || !sendFile(exchange, path)) {
                sites.checkOrigin(exchange); // not for files, so that a page behind a proxy can show the refusal
                try (RequestThreads.Work _ = RequestThreads.working()) {
                    user = Optional.of(users.apply(exchange));
                }
                Content answer = answer(exchange, path, user.get());
                log.served(exchange, user.get());
                answer.send(exchange, HttpURLConnection.HTTP_OK);
            }
        } catch (ApiException e) {
            log.failed(exchange, user, e);
            refuse(exchange, e);
        } catch (InterruptedException e) {
            refuse(exchange, ApiException.Kind.UNAVAILABLE.because("the console is stopping"));
        } catch (RuntimeException e) {
            log.crashed(exchange, e);
            refuse(exchange, ApiException.Kind.INTERNAL.because("the console failed; its log has the stack trace"));
        } finally {
            exchange.close();
        }
    }

    private static String method(HttpExchange exchange) {
        return exchange.getRequestMethod().equals("HEAD") ? "GET" : exchange.getRequestMethod();
    }

    private boolean sendFile(HttpExchange exchange, String path) throws IOException {
        if (path.isEmpty()) { // the relative addresses in the page need the slash
            exchange.getResponseHeaders()
                    .set("Location", exchange.getRequestURI().getRawPath() + "/");
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_MOVED_TEMP, -1);
            return true;
        }
        Optional<Content> file = files.at(path);
        if (file.isPresent()) {
            file.get().send(exchange, HttpURLConnection.HTTP_OK);
        }
        return file.isPresent();
    }

    private Content answer(HttpExchange exchange, String path, User user) throws IOException, InterruptedException {
        if (path.equals(OPEN_API) && method(exchange).equals("GET")) {
            return openApi;
        }
        List<Router.Match> matches = router.find(path);
        for (Router.Match match : matches) {
            if (match.route().method().equals(method(exchange))) {
                match.route().guard().accept(user);
                ReceivedRequest request = new ReceivedRequest(exchange, router, user, match);
                try (RequestThreads.Work _ = RequestThreads.working()) {
                    return Content.json(match.route().handler().handle(request));
                }
            }
        }
        if (matches.isEmpty()) {
            throw ApiException.Kind.NOT_FOUND.because("there is no route " + path + "; GET " + OPEN_API + " lists all");
        }
        String allowed =
                matches.stream().map(match -> match.route().method()).distinct().collect(Collectors.joining(", "));
        exchange.getResponseHeaders().set("Allow", allowed);
        throw ApiException.Kind.WRONG_METHOD.because(
                path + " takes " + allowed + ", not " + exchange.getRequestMethod());
    }

    private static void refuse(HttpExchange exchange, ApiException problem) throws IOException {
        int skipped = 0;
        while (skipped < SKIPPED_BYTES_MAX && exchange.getRequestBody().readNBytes(BLOCK_BYTES).length > 0) {
            skipped += BLOCK_BYTES;
        }
        Content.json(new Problem(problem.kind().code(), String.valueOf(problem.getMessage())))
                .send(exchange, problem.kind().status());
    }
}
