package dev.hypha.transport.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.EOFException;
import java.net.ConnectException;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;

class CausesTest {
    @Test
    void aCauseIsDescribedWithOrWithoutAMessage() {
        assertEquals("Connection refused", Causes.describe(new ConnectException("Connection refused")));
        assertEquals("the socket was closed", Causes.describe(new ClosedChannelException()));
        assertEquals("java.io.EOFException", Causes.describe(new EOFException()));
    }
}
