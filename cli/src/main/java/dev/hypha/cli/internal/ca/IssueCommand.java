package dev.hypha.cli.internal.ca;

import dev.hypha.cli.internal.cert.IssuedText;
import dev.hypha.cli.internal.cert.NewKeyFolder;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.security.authority.CertificateAuthority;
import dev.hypha.security.authority.CertificateSpec;
import dev.hypha.security.authority.Credentials;
import dev.hypha.security.join.MemberCredentials;
import dev.hypha.security.join.MemberFolder;
import dev.hypha.security.pem.Passphrase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The `ca issue` command: makes a key and a certificate for a member.
@Command(
        name = "issue",
        description = "Makes a key and a certificate for a node or a client.",
        footer = {
            "",
            "To make the key on the machine that uses it, see 'hypha ca csr' and 'hypha ca token'.",
            "Exit code 0: issued; 1: refused; 2: wrong usage."
        })
final class IssueCommand extends Subcommand {
    /// Longer than for members that renew their certificates themselves, because a person must renew this one.
    static final Duration LIFETIME = Duration.ofDays(30);

    @Parameters(paramLabel = "NAME", description = "The node's or client's name, such as worker-1.")
    private @Nullable String name;

    @Mixin
    private AuthorityFolder folder = new AuthorityFolder();

    @Mixin
    private CertificateOptions contents = new CertificateOptions();

    @Mixin
    private NewKeyFolder keyFolder = new NewKeyFolder();

    @Option(
            names = "--key-passphrase-file",
            paramLabel = "FILE",
            description = "A file of mode 0600 whose first line is the passphrase for the new key.")
    private @Nullable Path keyPassphraseFile;

    IssueCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() {
        String known = String.valueOf(name);
        CertificateSpec spec =
                contents.spec(id(folder.directory(surroundings()).cluster(), contents.client(), known), LIFETIME);
        Path target = keyFolder.of(surroundings(), known);
        Passphrase passphrase = keyPassphraseFile == null ? Passphrase.NONE : Passphrase.read(keyPassphraseFile);
        CertificateAuthority authority = folder.open(surroundings());
        if (Files.exists(target)) {
            MemberFolder.at(target).prepare();
        }
        Credentials issued = authority.issue(spec);
        new MemberCredentials(issued.key(), issued.chain(), List.of(authority.root()), Optional.of(authority.crl()))
                .write(target, passphrase, surroundings().random());
        IssuedText.print(out(), spec, issued.certificate());
        IssuedText.printFiles(out(), target, spec.id());
        IssuedText.printTrust(out(), target, authority.root());
        return OK;
    }
}
