package dev.hypha.cli.internal.run.worker;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Lets only the first client report a break to a worker, and its end. A run may have several, as with `--console`.
final class BreakFilter extends Filter<ILoggingEvent> {
    static final String LOGGER = "dev.hypha.core.LinkBreak";

    private static final Pattern LINE =
            Pattern.compile("connection of (?<client>\\S+) to (?<worker>\\S+) (?<end>has resumed)?");

    private final Map<String, String> reporters = new ConcurrentHashMap<>();

    @Override
    public FilterReply decide(ILoggingEvent event) {
        return event.getLoggerName().equals(LOGGER) && repeats(event.getFormattedMessage())
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }

    private boolean repeats(String message) {
        Matcher line = LINE.matcher(message);
        if (!line.find()) {
            return false;
        }
        String client = line.group("client");
        return line.group("end") == null
                ? !reporters.computeIfAbsent(line.group("worker"), _ -> client).equals(client)
                : !reporters.remove(line.group("worker"), client);
    }
}
