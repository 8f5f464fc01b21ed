package dev.hypha.cli.internal.run.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A host of `--ssh`.
///
/// @param name that of its worker
/// @param arguments those of `ssh` that choose the host
public record SshTarget(String name, List<String> arguments) {
    /// A configuration may hand both names to a shell, as in a ProxyCommand.
    private static final Pattern FORM = Pattern.compile(
            "(?:ssh://)?(?<user>\\w[\\w.@+-]*@)?(?:(?<host>\\w[\\w.-]*)|\\[(?<ipv6>[\\p{XDigit}:.]+)])(?::(?<port>\\d{1,5}))?");

    private static final int NAME_LENGTH_MAX = 100;

    /// Reads a list with commas, in which `@FILE` stands for the hosts of a file. The second worker of a host `big` is
    /// `big-2`.
    ///
    /// @throws IllegalArgumentException if a host is malformed, or a file cannot be read
    public static List<SshTarget> parse(String hosts, Optional<Path> config) {
        Map<String, SshTarget> targets = new LinkedHashMap<>();
        for (Matcher parts : Stream.of(hosts.split(",", -1))
                .map(String::strip)
                .flatMap(each -> each.startsWith("@") ? read(each.substring(1)) : Stream.of(match(each, "")))
                .toList()) {
            String host = parts.group("host") != null ? parts.group("host") : parts.group("ipv6");
            List<String> arguments = new ArrayList<>();
            config.ifPresent(file -> arguments.addAll(List.of("-F", file.toString())));
            if (parts.group("port") != null) {
                arguments.addAll(List.of("-p", parts.group("port")));
            }
            arguments.add(Objects.toString(parts.group("user"), "") + host);
            String name = freeName(host, targets.keySet());
            targets.put(name, new SshTarget(name, arguments));
        }
        return List.copyOf(targets.values());
    }

    /// Reads the one host of `--on`.
    ///
    /// @throws IllegalArgumentException if it is malformed
    public static SshTarget ofOn(String host, Optional<Path> config) {
        if (!FORM.matcher(host).matches()) {
            throw new IllegalArgumentException(
                    "--on needs one host, as in login, ann@login or login:2222, was '" + DisplayText.line(host) + "'");
        }
        return parse(host, config).getFirst();
    }

    private static Matcher match(String host, String place) {
        Matcher parts = FORM.matcher(host);
        if (!parts.matches()) {
            throw new IllegalArgumentException(place + "'" + DisplayText.line(host)
                    + "' is no host for --ssh; write big-1, ann@big-2 or big-3:2222, with commas between them");
        }
        return parts;
    }

    /// A line has one host, or several with commas. Spaces separate nothing, because the lists of other tools have
    /// addresses and numbers of slots behind them.
    private static Stream<Matcher> read(String file) {
        List<Matcher> hosts = new ArrayList<>();
        List<String> lines = lines(file);
        for (int line = 0; line < lines.size(); line++) {
            for (String each : lines.get(line).replaceFirst("#.*", "").split(",", -1)) {
                if (!each.isBlank()) {
                    hosts.add(match(each.strip(), file + ", line " + (line + 1) + ": "));
                }
            }
        }
        if (hosts.isEmpty()) {
            throw new IllegalArgumentException(file + " names no host; write one on each line");
        }
        return hosts.stream();
    }

    private static List<String> lines(String file) {
        try {
            Path path =
                    Path.of(file.replaceFirst("^~(?=/)", Matcher.quoteReplacement(System.getProperty("user.home"))));
            return new String(TextFiles.utf8(Files.readAllBytes(path)), UTF_8)
                    .replace('\u00a0', ' ')
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "the list of hosts " + file + " cannot be read (" + FileTrouble.of(e) + ")", e);
        }
    }

    private static String freeName(String host, Set<String> taken) {
        String first =
                host.substring(0, Math.min(host.length(), NAME_LENGTH_MAX)).replace(':', '_');
        String name = first;
        for (int number = 2; taken.contains(name); number++) {
            name = first + "-" + number;
        }
        return name;
    }
}
