package dev.hypha.cli.internal.cert;

import dev.hypha.cli.internal.support.Lifetime;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.join.JoinClient;
import dev.hypha.security.join.JoinToken;
import dev.hypha.security.join.MemberCredentials;
import dev.hypha.security.join.MemberFolder;
import dev.hypha.security.pem.PemFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The `cert join` command: fetches a member's first certificate.
@Command(
        name = "join",
        description = "Makes a key on this machine, and fetches its certificate with a token from 'hypha ca token'.",
        footer = {
            "",
            "The command checks the server by the fingerprint in the token before it sends the token.",
            "Exit code 0: joined; 1: refused; 2: wrong usage."
        })
final class JoinCommand extends Subcommand {
    @Option(names = "--token", paramLabel = "TOKEN", description = "The token.")
    private @Nullable String token;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "A file of mode 0600 with the token. Other users of this machine can see arguments,"
                    + " but not this file.")
    private @Nullable Path tokenFile;

    @Option(
            names = "--server",
            paramLabel = "HOST:PORT",
            description = "The address of 'hypha ca serve' (default: the one in the token).")
    private @Nullable String server;

    @Mixin
    private NewKeyFolder keyFolder = new NewKeyFolder();

    @Mixin
    private KeyPassphrase passphrase = new KeyPassphrase();

    JoinCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() throws InterruptedException {
        JoinToken read = token();
        Path folder = keyFolder.of(surroundings(), read.id().name());
        String address = server == null
                ? read.server()
                        .orElseThrow(
                                () -> wrong("the token has no address of the authority's server;" + " give --server"))
                : server;
        MemberCredentials joined = join(read, address, folder);
        joined.write(folder, passphrase.given(), surroundings().random());
        MemberFolder.at(folder).remember(address);
        out().println("Joined as " + read.id() + ", until "
                + Lifetime.text(joined.chain().getFirst().getNotAfter().toInstant()) + ".");
        IssuedText.printFiles(out(), folder, read.id());
        IssuedText.printTrust(out(), folder, joined.roots().getFirst());
        out().println("Renew it after "
                + Lifetime.text(JoinClient.renewalDue(joined.chain().getFirst())) + " : hypha cert renew " + folder);
        return OK;
    }

    /// Creates the folder first, so that no token is used up for a certificate that cannot be saved.
    private MemberCredentials join(JoinToken read, String address, Path folder) throws InterruptedException {
        boolean there = Files.exists(folder);
        if (there) {
            MemberFolder.at(folder).prepare();
        } else {
            PemFiles.createFolder(folder);
        }
        try {
            return new JoinClient(surroundings().clock(), surroundings().random()).join(read, address);
        } catch (SecurityRefusal e) {
            if (!there) {
                PemFiles.deleteIfEmpty(folder);
            }
            throw e;
        }
    }

    private JoinToken token() {
        if ((token == null) == (tokenFile == null)) {
            throw wrong("give either --token or --token-file");
        }
        return token == null ? JoinToken.read(Path.of(String.valueOf(tokenFile))) : JoinToken.parse(token);
    }
}
