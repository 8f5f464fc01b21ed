package dev.hypha.cli.internal.run.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.transport.Endpoint;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkerListTest {
    private final WorkerList list = new WorkerList();
    private final WorkerList.Changes changes = list.changes();
    private final WorkerList copy = new WorkerList();

    private static Route noRoute() {
        return _ -> {
            throw new AssertionError("nothing connects");
        };
    }

    private void put(String name, String outer, String inner) {
        list.put(new WorkerList.Entry(name, new Endpoint.Tcp(outer, 1), new Endpoint.Tcp(inner, 1)), noRoute());
    }

    /// Passes the changes on, and returns the names in them.
    private String send() {
        String line = changes.next();
        copy.read(line, _ -> noRoute());
        return line.replaceAll("=\\S*", "");
    }

    private List<String> innerHosts() {
        return copy.innerEndpointsBut("").stream().map(Endpoint.Tcp::host).toList();
    }

    @Test
    void aWorkerGetsEachChangeOnceAndTheWholeListOnANewCarrier() {
        put("a", "outer-a", "inner-a");
        assertEquals(List.of("a", ""), List.of(send(), send()));
        put("b", "outer-b", "inner-b");
        assertEquals(List.of("b", ""), List.of(send(), send()));

        changes.beginAnew();

        assertEquals("a b", send());
        assertEquals(List.of("inner-a", "inner-b"), innerHosts());
    }

    @Test
    void anInnerAddressCountsOnlyWhileOneWorkerHasIt() {
        put("a", "outer-a", "same");
        assertEquals("a", send());
        put("b", "outer-b", "same");
        assertEquals("a b", send());
        assertEquals(List.of("outer-a", "outer-b"), innerHosts());

        put("b", "outer-b", "other");

        assertEquals("a b", send());
        assertEquals(List.of("same", "other"), innerHosts());
    }
}
