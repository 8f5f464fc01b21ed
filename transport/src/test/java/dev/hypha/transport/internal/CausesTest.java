package dev.hypha.transport.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.EOFException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;

class CausesTest {
    @Test
    void aCauseIsDescribedWithOrWithoutAMessage() {
        assertEquals("Connection refused", Causes.describe(new ConnectException("Connection refused")));
        assertEquals(
                "No route to host: /10.0.0.7:7101",
                Causes.describe(new NoRouteToHostException("null: /10.0.0.7:7101")));
        assertEquals("the socket was closed", Causes.describe(new ClosedChannelException()));
        assertEquals("java.io.EOFException", Causes.describe(new EOFException()));
    }
}
