package dev.hypha.cli.internal.run.ssh;

import dev.hypha.cli.internal.run.hosts.RemoteShell;
import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.report.LaunchException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The configuration of `ssh` for one host, as `ssh -G` prints it.
///
/// @param arguments those that choose the host
record SshConfig(List<String> arguments, Map<String, String> settings) {
    private static final String NO_MASTER = "-oControlMaster=no";

    /// `ssh` finds no circle of jump hosts by itself.
    private static final int HOPS_MAX = 8;

    static SshConfig of(List<String> arguments) throws InterruptedException {
        return new SshConfig(arguments, read(join(List.of("ssh", "-G"), arguments)));
    }

    private static Map<String, String> read(List<String> command) throws InterruptedException {
        Tool.Result result = Tool.run(command, "", RemoteShell.LOGIN_MAX);
        if (result.exitCode() == Tool.NOT_FOUND) {
            throw LaunchException.ofLogin(
                    "ssh cannot be started (" + result.errors() + "); install the client of OpenSSH");
        }
        Map<String, String> settings = new HashMap<>();
        result.output()
                .lines()
                .map(line -> line.split(" ", 2))
                .forEach(words -> settings.put(words[0], words[words.length - 1]));
        return settings;
    }

    Optional<String> get(String name) {
        return Optional.ofNullable(settings.get(name));
    }

    /// The jump host or the command that a login meets first.
    Optional<String> proxy() {
        return get("proxyjump").map(jumps -> jumps.split(",", -1)[0]).or(() -> get("proxycommand"));
    }

    /// The options that keep the `ssh` to a jump host from becoming the master of the user's other logins there,
    /// which would end with the run. `ssh` passes none of its own options on. Empty if none would become one.
    List<String> optionsForProxy() throws InterruptedException {
        return optionsForProxy(HOPS_MAX);
    }

    private List<String> optionsForProxy(int hopsLeft) throws InterruptedException {
        Optional<String> command = get("proxyjump").isPresent() && hopsLeft > 0
                ? commandForJump(get("proxyjump").orElseThrow(), hopsLeft)
                : ownCommand();
        return command.map(it -> "-oProxyCommand=" + it).stream().toList();
    }

    /// It has the words with which `ssh` would start that proxy.
    private Optional<String> commandForJump(String jumps, int hopsLeft) throws InterruptedException {
        int comma = jumps.lastIndexOf(',');
        List<String> file = arguments.getFirst().equals("-F") ? arguments.subList(0, 2) : List.of();
        List<String> earlier = comma < 0 ? List.of() : List.of("-J", jumps.substring(0, comma));
        List<String> host = List.of("ssh://" + jumps.substring(comma + 1).replaceFirst("^ssh://", ""));
        SshConfig jump = of(join(join(file, earlier), host));
        List<String> ownProxy = jump.optionsForProxy(hopsLeft - 1);
        if (!endsAsMaster(jump.settings) && ownProxy.isEmpty()) {
            return Optional.empty();
        }
        List<String> words = new ArrayList<>(file);
        words.addAll(endsAsMaster(jump.settings) ? List.of(NO_MASTER) : List.of());
        words.addAll(ownProxy.isEmpty() ? earlier : ownProxy);
        words.addAll(host);
        return Optional.of(
                "ssh -W '[%h]:%p' " + words.stream().map(SshConfig::quoted).collect(Collectors.joining(" ")));
    }

    /// For a `ProxyCommand` that is an `ssh` itself.
    private Optional<String> ownCommand() throws InterruptedException {
        Optional<String> rest = get("proxycommand")
                .filter(command -> command.matches("ssh [^;&|`$<>]*"))
                .map(command -> command.substring("ssh ".length()));
        if (rest.isEmpty()) {
            return Optional.empty();
        }
        String example = rest.get().replace("%p", "22").replaceAll("%[hnr]", "x");
        return endsAsMaster(read(List.of("sh", "-c", "ssh -G " + example)))
                ? Optional.of("ssh " + NO_MASTER + " " + rest.get())
                : Optional.empty();
    }

    /// With `ControlPersist`, the master is a process of its own, which no run ends.
    private static boolean endsAsMaster(Map<String, String> settings) {
        return !settings.getOrDefault("controlmaster", "false").equals("false")
                && settings.containsKey("controlpath")
                && settings.getOrDefault("controlpersist", "no").equals("no");
    }

    /// For the shell that runs a `ProxyCommand`, after `ssh` has replaced its tokens.
    private static String quoted(String word) {
        return "'" + word.replace("%", "%%").replace("'", "'\\''") + "'";
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
