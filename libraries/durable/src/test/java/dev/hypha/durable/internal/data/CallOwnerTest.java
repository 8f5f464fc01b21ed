package dev.hypha.durable.internal.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CallOwnerTest {
    @Test
    void aSenderCannotHideBehindAnotherName() {
        CallOwner sender = new CallOwner(List.of("hypha:operator", "hypha:orders"), Optional.empty());

        assertEquals(Optional.of("hypha:operator (through hypha:orders)"), sender.name());
    }
}
