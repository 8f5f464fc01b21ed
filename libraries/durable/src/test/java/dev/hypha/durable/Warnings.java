package dev.hypha.durable;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.testkit.internal.Await;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/// What is logged until this is closed.
public final class Warnings implements AutoCloseable {
    private final PrintStream before = System.err;
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();

    public Warnings() {
        System.setErr(new PrintStream(log, true, UTF_8));
    }

    public String text() {
        return log.toString(UTF_8);
    }

    void await(String part) {
        var _ = Await.value(this::text, all -> all.contains(part));
    }

    @Override
    public void close() {
        System.setErr(before);
    }
}
