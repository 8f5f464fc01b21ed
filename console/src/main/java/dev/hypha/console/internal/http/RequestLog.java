package dev.hypha.console.internal.http;

import com.sun.net.httpserver.HttpExchange;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.User;
import dev.hypha.spi.internal.BugRecord;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs who changed something, and who was refused. It never logs tokens, queries or bodies.
final class RequestLog {
    private static final Logger LOG = LoggerFactory.getLogger(RequestLog.class);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int CHARS_MAX = 1_000;

    private long lastNanos = System.nanoTime() - PAUSE_NANOS;
    private long omitted;

    void served(HttpExchange exchange, User user) {
        if (isChange(exchange)) {
            LOG.info(line(exchange, user.identity().uri(), "200"));
        }
    }

    /// Logs every failed change of a user. Anyone can cause other refusals, and a page repeats them each second, so
    /// only one of those is logged in ten seconds.
    void failed(HttpExchange exchange, Optional<User> user, ApiException problem) {
        int status = problem.kind().status();
        boolean refused = status == HttpURLConnection.HTTP_FORBIDDEN;
        String who = user.map(it -> it.identity().uri()).orElse("an unknown user");
        // the messages of other errors may quote the body
        String line = line(
                exchange,
                who,
                status + " " + (refused ? problem.getMessage() : problem.kind().code()));
        if (user.isPresent() && isChange(exchange)) {
            LOG.warn(line);
        } else if (refused) {
            rarely(line);
        }
    }

    void crashed(HttpExchange exchange, RuntimeException bug) {
        BugRecord.caught("a request to the console", bug);
        LOG.error(line(exchange, "a user", ApiException.Kind.INTERNAL.code()), bug);
    }

    private synchronized void rarely(String line) {
        if (System.nanoTime() - lastNanos < PAUSE_NANOS) {
            omitted++;
            return;
        }
        LOG.warn("{}{}", line, omitted == 0 ? "" : " (" + omitted + " earlier refusals were not logged)");
        lastNanos = System.nanoTime();
        omitted = 0;
    }

    private static boolean isChange(HttpExchange exchange) {
        return exchange.getRequestMethod().equals("POST");
    }

    private static String line(HttpExchange exchange, String who, String result) {
        String line = who + " at " + exchange.getRemoteAddress().getAddress().getHostAddress() + ": "
                + exchange.getRequestMethod() + " " + exchange.getRequestURI().getRawPath() + ": " + result;
        return line.substring(0, Math.min(line.length(), CHARS_MAX)).replaceAll("\\p{Cc}", " ");
    }
}
