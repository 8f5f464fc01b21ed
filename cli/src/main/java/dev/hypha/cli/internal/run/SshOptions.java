package dev.hypha.cli.internal.run;

import dev.hypha.cli.internal.run.hosts.HostSetup;
import dev.hypha.cli.internal.run.ssh.SshMachine;
import dev.hypha.cli.internal.run.ssh.SshTarget;
import dev.hypha.cli.internal.run.workers.HostGroup;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options for workers on SSH hosts.
final class SshOptions implements HostOptions {
    @Option(
            names = "--ssh",
            paramLabel = "HOSTS",
            description = "One on each of these hosts, as in big-1,ann@big-2:2222; @FILE reads a list.")
    private List<String> hosts = List.of();

    @Option(names = "--ssh-config", paramLabel = "FILE", description = "Use this file instead of ~/.ssh/config.")
    private @Nullable Path config;

    @Override
    public String option() {
        return "--ssh";
    }

    @Override
    public HostGroup hosts(HostSetup setup) {
        if (hosts.isEmpty()) {
            throw new IllegalArgumentException("--ssh-config needs --ssh with the hosts");
        }
        List<SshTarget> targets = SshTarget.parse(String.join(",", hosts), Optional.ofNullable(config));
        return new HostGroup(HostGroup.Kind.SSH, setup.on(SshMachine.of(targets, setup.size(), setup.messages())));
    }
}
