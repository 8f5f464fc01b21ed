package dev.hypha.cli.internal.ledger;

import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.ledger.host.MemberFolder;
import dev.hypha.ledger.host.MemberProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hypha ledger run`.
@Command(
        name = "run",
        description = "Runs your member, and restarts it for new rosters and after faults.",
        footer = {
            "",
            "The member listens at two addresses: its own in the roster, for the other members,",
            "and that of --listen or --config, as a node of your cluster that runs no functions.",
            "It may be killed at any time. Exit code 0: removed from the roster; 1: it cannot run."
        })
final class RunMember extends Subcommand {
    @Parameters(paramLabel = "FOLDER", description = "After 'hypha ledger join'.")
    private Path folder = Path.of("");

    @Option(
            names = "--listen",
            paramLabel = "ENDPOINT",
            description = "Where your cluster reaches it, such as tcp://127.0.0.1:7101.")
    private Optional<String> listen = Optional.empty();

    @Option(names = "--peer", paramLabel = "ENDPOINT", description = "A node of your cluster; repeat for more.")
    private List<String> peers = List.of();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "As for 'hypha node': its name, cluster, certificates, policy and metrics.")
    private Optional<Path> config = Optional.empty();

    @Option(
            names = "--bind",
            paramLabel = "HOST:PORT",
            description = "Where to listen for the other members, if not at its address in the roster.")
    private Optional<String> bind = Optional.empty();

    @Option(
            names = "--engine",
            paramLabel = "JARS",
            description = "The class path of the engine (default: the add-on).")
    private Optional<String> engine = Optional.empty();

    RunMember(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (listen.isEmpty() && config.isEmpty()) {
            throw wrong("your cluster must reach the member; give --listen, such as tcp://127.0.0.1:7101, or --config");
        }
        MemberFolder member = MemberFolder.open(surroundings().folder().resolve(folder));
        List<String> options = new ArrayList<>();
        listen.ifPresent(it -> options.addAll(List.of("--listen", it)));
        peers.forEach(it -> options.addAll(List.of("--peer", it)));
        config.ifPresent(it -> options.addAll(
                List.of("--config", surroundings().folder().resolve(it).toString())));
        bind.ifPresent(it -> options.addAll(List.of("--bind", it)));
        String jars = engine.or(MemberProcess::installedEngine).orElseThrow(MemberProcess::noEngine);
        err().println("starting " + member.member().name() + " of "
                + member.founding().name());
        try (MemberProcess process = MemberProcess.start(member, jars, List.of(), options, err()::println)) {
            return process.awaitEnd() ? OK : NOT_WELL;
        }
    }
}
