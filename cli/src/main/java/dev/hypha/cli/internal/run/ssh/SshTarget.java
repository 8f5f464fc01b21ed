package dev.hypha.cli.internal.run.ssh;

import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.workers.Carrier;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A host of `--ssh`, and how the system's `ssh` is called for it.
///
/// @param name that of its worker
/// @param arguments those of `ssh` that choose the host
public record SshTarget(String name, List<String> arguments) {
    /// A configuration may hand both names to a shell, as in a ProxyCommand.
    private static final Pattern FORM = Pattern.compile(
            "(?:ssh://)?(?<user>\\w[\\w.@+-]*@)?(?:(?<host>\\w[\\w.-]*)|\\[(?<ipv6>[\\p{XDigit}:.]+)])(?::(?<port>\\d{1,5}))?");

    private static final int NAME_LENGTH_MAX = 100;

    /// Hosts start in parallel and again in the background, so `ssh` cannot ask questions. A link that hangs ends after
    /// about 20 seconds. As a master, it would take the user's other logins with it when it ends.
    private static final List<String> OPTIONS = List.of(
            "-T",
            "-oBatchMode=yes",
            "-oConnectTimeout=10",
            "-oServerAliveInterval=5",
            "-oServerAliveCountMax=3",
            "-oControlMaster=no",
            "-oRemoteCommand=none",
            "-oClearAllForwardings=yes");

    /// Reads a list with commas. The second worker of a host `big` is `big-2`.
    public static List<SshTarget> parse(String hosts, Optional<Path> config) {
        Map<String, SshTarget> targets = new LinkedHashMap<>();
        for (String each : hosts.split(",", -1)) {
            Matcher parts = FORM.matcher(each.strip());
            if (!parts.matches()) {
                throw new IllegalArgumentException("'" + each
                        + "' is no host for --ssh; write big-1, ann@big-2 or big-3:2222, with commas between them");
            }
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

    private static String freeName(String host, Set<String> taken) {
        String first =
                host.substring(0, Math.min(host.length(), NAME_LENGTH_MAX)).replace(':', '_');
        String name = first;
        for (int number = 2; taken.contains(name); number++) {
            name = first + "-" + number;
        }
        return name;
    }

    /// Starts `sh` on the host. These words mean the same in every login shell.
    Carrier startShell() {
        try {
            return Carrier.startWithFarewell(ssh(OPTIONS, List.of("exec sh")));
        } catch (IOException e) {
            throw noClient(String.valueOf(e.getMessage()));
        }
    }

    /// The address at which this machine reaches the host. Behind NAT, the host does not know it.
    ///
    /// @param own the address at which the host has taken the SSH connection
    String address(String own) throws IOException {
        Map<String, String> settings = new HashMap<>();
        try (BufferedReader lines = new ProcessBuilder(ssh(List.of("-G"), List.of()))
                .redirectErrorStream(true)
                .start()
                .inputReader()) {
            lines.lines()
                    .map(line -> line.split(" ", 2))
                    .forEach(words -> settings.put(words[0], words[words.length - 1]));
        }
        if (settings.containsKey("proxyjump") || settings.containsKey("proxycommand")) {
            return own;
        }
        List<InetAddress> dialled = List.of(InetAddress.getAllByName(settings.getOrDefault("hostname", own)));
        return dialled.contains(InetAddress.getByName(own))
                ? own
                : dialled.getFirst().getHostAddress();
    }

    private List<String> ssh(List<String> options, List<String> remoteCommand) {
        return Stream.of(List.of("ssh"), options, arguments, remoteCommand)
                .flatMap(List::stream)
                .toList();
    }

    static LaunchException noClient(String cause) {
        return LaunchException.ofLogin("ssh cannot be started (" + cause + "); install the client of OpenSSH");
    }

    /// Explains why `ssh` has ended.
    LaunchException failure(String said) {
        String login = "'ssh " + String.join(" ", arguments) + "'";
        if (said.contains("Host key verification failed")) {
            return LaunchException.ofLogin(
                    "its host key is unknown or has changed; run " + login + " once, and check the key");
        } else if (said.contains("Permission denied") || said.contains("authentication failures")) {
            return LaunchException.ofLogin("the login is refused (" + said + "); " + login
                    + " must work without a question, so use ssh-copy-id or ssh-add");
        }
        return LaunchException.ofSilentHost("SSH has failed (" + said + "); try " + login);
    }
}
