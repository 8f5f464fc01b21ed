package dev.hypha.cli.internal.cert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.hypha.cli.Terminal;
import dev.hypha.security.join.CertificateRenewer;
import dev.hypha.security.pem.Passphrase;
import dev.hypha.security.pem.Pem;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// The messages about certificates that are not well.
@Timeout(120)
class CertificateTroubleTest {
    @TempDir
    private Path folder;

    private Terminal terminal;

    @BeforeEach
    void start() {
        terminal = new Terminal(folder);
        terminal.succeed("ca init");
        terminal.succeed("ca issue worker-1 --lifetime 1h");
    }

    /// The first line that a renewer logs if it starts so much later.
    private String said(Duration later) throws InterruptedException {
        BlockingQueue<String> said = new LinkedBlockingQueue<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                said.add(event.getFormattedMessage());
            }
        };
        appender.start();
        Logger log = (Logger) LoggerFactory.getLogger(CertificateRenewer.class);
        log.setLevel(Level.INFO); // commands of other tests in this JVM have made the log quiet
        log.addAppender(appender);
        Instant then = Instant.now().plus(later);
        CertificateRenewer renewer = new CertificateRenewer(
                folder.resolve("worker-1"),
                Optional.of(nobody()),
                Passphrase.NONE,
                InstantSource.fixed(then),
                new SecureRandom());
        try (renewer) {
            renewer.start();
            return said.take();
        } finally {
            log.detachAppender(appender);
            log.setLevel(null);
            renewer.awaitEnd(); // or its next line could be taken for that of the next renewer
        }
    }

    @Test
    void aRenewerPromisesNoTryThatCannotHelp() throws InterruptedException {
        String soon = said(Duration.ofMinutes(45));
        assertTrue(soon.contains(" minutes before its end; next try in 60 seconds: HYP-SEC-034 "), soon);
        String ended = said(Duration.ofHours(2));
        assertTrue(ended.startsWith("HYP-SEC-036 "), ended);
        assertTrue(ended.contains("cannot be renewed any more") && ended.contains("hypha cert join"), ended);
        assertFalse(ended.contains("next try"), ended);
    }

    @Test
    void authoritiesOfOneNameAreToldApart() {
        terminal.succeed("ca init --dir @next");
        String key = terminal.succeed("ca show --dir @next")
                .lines()
                .filter(line -> line.startsWith("  key "))
                .findFirst()
                .orElseThrow()
                .split("[ ,]+", -1)[2];
        terminal.succeed("cert trust @worker-1 --add @next");
        String status = terminal.succeed("cert status @worker-1");
        assertTrue(status.contains("key " + key), status);
        assertEquals(
                2,
                status.lines()
                        .filter(line -> line.contains("revoked    no, list of"))
                        .count(),
                status);
    }

    /// BoringSSL verifies no signature of P-521.
    @Test
    void aKeyThatSomePeersRefuseIsToldOf() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp521r1"));
        KeyPair pair = generator.generateKeyPair();
        byte[] request = new JcaPKCS10CertificationRequestBuilder(new X500Name("CN=w"), pair.getPublic())
                .build(new JcaContentSignerBuilder("SHA512withECDSA").build(pair.getPrivate()))
                .getEncoded();
        Files.writeString(folder.resolve("w.csr"), Pem.text(Pem.REQUEST, request));
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        assertEquals(0, terminal.run("ca sign @w.csr w", out, err), err.toString());
        assertTrue(err.toString().contains("HYP-SEC-038 some peers will refuse it"), err.toString());
        assertEquals(1, terminal.run("cert status @w", out, err));
        assertTrue(out.toString().contains("some peers refuse its key"), out.toString());
    }

    /// An address of this machine where nobody answers: a port that was just given back.
    private static String nobody() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "127.0.0.1:" + socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
