package dev.hypha.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.security.PlaintextSecurity;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// A container whose user has a number but no name (`--user 1000`). Java calls such a user `?`.
@Isolated("the name of the user is the process's")
@Timeout(60)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs the links, permissions or sockets of Unix")
class UnixUserTest {
    private static final String NAME = "user.name";

    @TempDir
    private Path folder;

    @Test
    void aProcessWithoutAUserNameTrustsItsOwnSocket() throws Exception {
        TransportOptions options =
                TransportOptions.builder().io(TransportOptions.Io.NIO).build();
        TestPeer server = new TestPeer("server");
        TestPeer client = new TestPeer("client");
        String name = System.setProperty(NAME, "?");
        try (Transport serving = Transports.open(options, PlaintextSecurity.loopbackOnly());
                Transport dialling = Transports.open(options, PlaintextSecurity.loopbackOnly())) {
            Endpoint endpoint = new Endpoint.Unix(folder.resolve("a.sock"));
            try (Transport.Listener _ = serving.listen(endpoint, server.self, TestPeer.NO_VALUES, server)) {
                Connection connection = dialling.connect(endpoint, client.self, TestPeer.NO_VALUES, client);
                assertEquals(server.self, connection.peer().hello());
            }
        } finally {
            System.setProperty(NAME, name);
        }
    }
}
