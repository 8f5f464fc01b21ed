package dev.hypha.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.TransportException.Code;
import org.junit.jupiter.api.Test;

/// The part of every transport's contract about who may connect to whom.
abstract class HandshakeContract extends TransportFixture {
    @Test
    void bothSidesLearnWhoTheOtherIs() throws Exception {
        Connection connection = connect();
        assertEquals(server.self, connection.peer().hello());
        assertEquals(client.self, server.connection().peer().hello());
        assertEquals(1, connection.peer().protocolVersion());
        assertTrue(server.connection().peer().identity().isKnown());
    }

    @Test
    void anotherClusterIsRefused() {
        Endpoint endpoint = listen();
        TestPeer stranger = new TestPeer("other", "stranger");
        var refusal = assertThrows(TransportException.class, () -> connect(stranger, endpoint));
        assertEquals(wrongCluster(), refusal.code(), refusal.getMessage());
    }

    @Test
    void aNodeDoesNotConnectToItself() {
        Endpoint endpoint = listen();
        var refusal = assertThrows(TransportException.class, () -> connect(server, endpoint));
        assertEquals(Code.SELF, refusal.code(), refusal.getMessage());
    }

    @Test
    void anotherNodeOfTheSameNameIsRefusedWhileTheFirstIsConnected() throws Exception {
        Endpoint endpoint = listen();
        Connection first = connect(client, endpoint);
        var refusal = assertThrows(TransportException.class, () -> connect(new TestPeer("client"), endpoint));
        assertEquals(Code.DUPLICATE_NODE, refusal.code(), refusal.getMessage());
        first.close(new CloseReason(CloseReason.Kind.LOCAL, "bye"));
        client.closeReason();
        server.closeReason();
        Await.until("the name is free", () -> {
            try {
                connect(new TestPeer("client"), endpoint);
                return true;
            } catch (TransportException e) {
                return false;
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
    }

    @Test
    void nobodyListening() {
        Endpoint endpoint = listen();
        serving.close();
        var failure = assertThrows(TransportException.class, () -> connect(client, endpoint));
        assertEquals(Code.UNREACHABLE, failure.code(), failure.getMessage());
        assertTrue(String.valueOf(failure.getMessage()).contains(endpoint.toString()), failure.getMessage());
    }

    @Test
    void failedAttemptsAreNoOpenConnections() throws Exception {
        Endpoint endpoint = listen();
        serving.close();
        for (int i = 0; i < 5; i++) {
            assertThrows(TransportException.class, () -> connect(client, endpoint));
        }
        Await.until(
                () -> "nothing is open, but counted are " + dialling.readings().connections(),
                () -> dialling.readings().connections() == 0);
    }

    @Test
    void anEndpointIsBoundOnce() {
        Endpoint endpoint = listen();
        var failure = assertThrows(
                TransportException.class, () -> dialling.listen(endpoint, client.self, TestPeer.NO_VALUES, client));
        assertEquals(Code.CANNOT_BIND, failure.code(), failure.getMessage());
    }
}
