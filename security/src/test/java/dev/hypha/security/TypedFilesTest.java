package dev.hypha.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.security.authority.AuthorityOptions;
import dev.hypha.security.authority.CertificateAuthority;
import dev.hypha.security.authority.CertificateSpec;
import dev.hypha.security.authority.JoinDesk;
import dev.hypha.security.join.JoinToken;
import dev.hypha.security.pem.Passphrase;
import dev.hypha.security.pem.Pem;
import dev.hypha.security.policy.PolicyFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Files as editors and shells write them say the same as those that were written here.
class TypedFilesTest {
    private static final SpiffeId WORKER = SpiffeId.node("demo", "worker-1");

    @TempDir
    private Path folder;

    /// How characters become bytes, and whether a byte order mark is put before them.
    enum Form {
        PLAIN(StandardCharsets.UTF_8, false),
        NOTEPAD(StandardCharsets.UTF_8, true),
        POWERSHELL(StandardCharsets.UTF_16LE, true),
        BIG_ENDIAN(StandardCharsets.UTF_16BE, true),
        WITHOUT_MARK(StandardCharsets.UTF_16LE, false);

        private final Charset charset;
        private final boolean marked;

        Form(Charset charset, boolean marked) {
            this.charset = charset;
            this.marked = marked;
        }

        byte[] bytes(String text) {
            return ((marked ? "\uFEFF" : "") + text.replace("\n", "\r\n")).getBytes(charset);
        }
    }

    private Path file(Form form, String text) throws IOException {
        Path file = Files.write(folder.resolve("file"), form.bytes(text));
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    @ParameterizedTest
    @EnumSource
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs the links, permissions or sockets of Unix")
    void theyAreRead(Form form) throws IOException {
        CertificateAuthority authority = CertificateAuthority.create(AuthorityOptions.of("demo"));
        assertEquals(
                List.of(authority.root()),
                Pem.certificates(file(form, "the root\n" + Pem.text(List.of(authority.root())))));

        JoinToken token =
                new JoinDesk(authority).promise(CertificateSpec.of(WORKER), Duration.ofHours(1), Optional.empty());
        String text = token.text();
        String broken = text.substring(0, 76) + "\n " + text.substring(76) + "\n";
        assertEquals(text, JoinToken.read(file(form, broken)).text());

        Passphrase passphrase = Passphrase.of("correct horse".toCharArray());
        assertTrue(passphrase.isSame(Passphrase.read(file(form, "correct horse\nand more\n"))));

        Path policy = file(form, """
                rules:
                  - {name: "für alle", effect: allow, principals: ["*"], functions: ["*"]}
                """);
        assertEquals("für alle", PolicyFile.read(policy).rules().getFirst().name());
    }
}
