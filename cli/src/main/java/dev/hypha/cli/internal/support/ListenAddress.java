package dev.hypha.cli.internal.support;

import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the option `--listen` of servers.
public final class ListenAddress {
    private static final Pattern FORM = Pattern.compile("\\[?([^/]+?)]?:(\\d{1,5})");
    private static final int PORT_MAX = 65_535;

    private ListenAddress() {}

    /// Reads `HOST:PORT`.
    ///
    /// @param command reports a wrong text
    /// @param usualPort for the example in that report
    public static InetSocketAddress parse(String text, Subcommand command, int usualPort) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > PORT_MAX) {
            throw command.wrong("'" + text + "' is not HOST:PORT; write an address such as 0.0.0.0:" + usualPort);
        }
        return new InetSocketAddress(parts.group(1), Integer.parseInt(parts.group(2)));
    }
}
