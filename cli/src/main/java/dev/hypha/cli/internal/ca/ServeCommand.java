package dev.hypha.cli.internal.ca;

import dev.hypha.cli.internal.support.ListenAddress;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.authority.CaDirectory;
import dev.hypha.security.authority.CaServer;
import dev.hypha.security.authority.CertificateAuthority;
import dev.hypha.security.join.JoinToken;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The `ca serve` command: issues certificates to members over the network until the process is asked to end.
@Command(
        name = "serve",
        description = "Serves nodes that join by a token, and members that renew their certificates, until it"
                + " is stopped.",
        footer = {
            "",
            "It also keeps crl.pem fresh. It runs until it is asked to end. Exit code 1: refused, as it cannot",
            "listen there; 2: wrong usage."
        })
final class ServeCommand extends Subcommand {
    private static final Duration LIST_CHECK = Duration.ofHours(1);
    private static final int PORT = 7443;

    @Mixin
    private AuthorityFolder folder = new AuthorityFolder();

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "The address to listen at (default: 127.0.0.1:7443). To serve other machines, name an"
                    + " address of this machine, or 0.0.0.0 for all.")
    private String listen = "127.0.0.1:" + PORT;

    @Option(
            names = "--replaces",
            paramLabel = "DIR",
            description = "The folder of a previous authority of the cluster. Its members can renew here, and"
                    + " receive certificates of this authority. The folder need not have its key.")
    private List<Path> replaced = List.of();

    ServeCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() throws InterruptedException {
        InetSocketAddress address = ListenAddress.parse(listen, this, PORT);
        CertificateAuthority authority = folder.open(surroundings());
        List<CaDirectory> former = replaced.stream()
                .map(each -> CaDirectory.at(
                        each, surroundings().clock(), surroundings().random()))
                .toList();
        try (CaServer server = CaServer.start(authority, former, address)) {
            Runtime.getRuntime().addShutdownHook(new Thread(server::close, "hypha-ca-stop"));
            out().println("The authority of the cluster " + authority.cluster() + " answers at "
                    + server.address().getAddress().getHostAddress() + ":"
                    + server.address().getPort());
            out().println("  fingerprint  " + JoinToken.fingerprintText(authority.root()));
            out().flush();
            while (true) {
                Thread.sleep(LIST_CHECK);
                refresh(authority);
            }
        }
    }

    /// A failure, such as a full disk, does not end the server; it tries again in an hour.
    private void refresh(CertificateAuthority authority) {
        try {
            var _ = authority.currentCrl();
        } catch (SecurityRefusal e) {
            err().println("hypha: " + e.getMessage());
            err().flush();
        }
    }
}
