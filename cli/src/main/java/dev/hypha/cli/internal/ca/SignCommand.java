package dev.hypha.cli.internal.ca;

import dev.hypha.cli.internal.cert.IssuedText;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.security.authority.CertificateAuthority;
import dev.hypha.security.authority.CertificateSpec;
import dev.hypha.security.internal.Curves;
import dev.hypha.security.join.MemberCredentials;
import dev.hypha.security.join.MemberFolder;
import dev.hypha.security.pem.Pem;
import dev.hypha.security.pem.PemFiles;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The `ca sign` command: issues a certificate for a key on another machine.
@Command(
        name = "sign",
        description = "Issues a certificate for a request (PKCS#10). The key stays on its machine.",
        footer = {
            "",
            "The arguments decide what the certificate contains; names in the request are ignored.",
            "Exit code 0: issued; 1: refused; 2: wrong usage."
        })
final class SignCommand extends Subcommand {
    @Parameters(index = "0", paramLabel = "CSR", description = "The request file.")
    private @Nullable Path request;

    @Parameters(index = "1", paramLabel = "NAME", description = "The node's or client's name, such as worker-1.")
    private @Nullable String name;

    @Mixin
    private AuthorityFolder folder = new AuthorityFolder();

    @Mixin
    private CertificateOptions contents = new CertificateOptions();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The folder for cert.pem, ca.pem and crl.pem (default: a folder NAME).")
    private @Nullable Path out;

    SignCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() {
        String known = String.valueOf(name);
        Path file = Path.of(String.valueOf(request));
        byte[] der = Pem.request(file.toString(), PemFiles.read(file));
        CertificateSpec spec = contents.spec(
                id(folder.directory(surroundings()).cluster(), contents.client(), known), IssueCommand.LIFETIME);
        CertificateAuthority authority = folder.open(surroundings());
        List<X509Certificate> chain = authority.sign(der, spec);
        Path target = out == null ? surroundings().folder().resolve(known) : out;
        MemberFolder.at(target).trust(List.of(authority.root()), List.of(authority.crl()), chain);
        PemFiles.write(target.resolve(MemberCredentials.CERTIFICATE_FILE), Pem.text(chain));
        IssuedText.print(out(), spec, chain.getFirst());
        Curves.trouble(chain.getFirst())
                .ifPresent(trouble -> err().println("hypha: HYP-SEC-038 some peers will refuse it: " + trouble));
        out().println("  " + target + " has cert.pem, ca.pem and crl.pem: copy them to the folder of the key");
        IssuedText.printTrust(out(), target, authority.root());
        return OK;
    }
}
