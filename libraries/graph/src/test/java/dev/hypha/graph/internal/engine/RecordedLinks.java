package dev.hypha.graph.internal.engine;

import static dev.hypha.graph.internal.EngineAccess.access;

import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import dev.hypha.graph.internal.Links;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/// Passes batches as hexadecimal texts, and keeps those that it has sent.
final class RecordedLinks implements Links {
    final List<String> sent = new ArrayList<>();
    private final int other;
    private final ColumnWriter writer;
    private final ColumnReader reader;

    RecordedLinks(int worker, BlockingQueue<String> in, Consumer<String> out) {
        other = 1 - worker;
        writer = access().writerInto(batch -> {
            byte[] bytes = new byte[batch.remaining()];
            batch.get(bytes);
            sent.add(HexFormat.of().formatHex(bytes));
            out.accept(sent.getLast());
            return batch;
        });
        reader = access().readerFrom((used, _) ->
                used.clear().put(HexFormat.of().parseHex(in.take())).flip());
    }

    @Override
    public void exchange(Sender sender, Receiver receiver) throws IOException, InterruptedException {
        sender.to(other, writer);
        receiver.from(other, reader);
    }

    @Override
    public long bytesSent() {
        return access().bytes(writer);
    }

    @Override
    public void close() {}

    /// Those that a fixture has in one cell.
    static BlockingQueue<String> batches(String cell) {
        return new LinkedBlockingQueue<>(List.of(cell.split(" ", -1)));
    }
}
