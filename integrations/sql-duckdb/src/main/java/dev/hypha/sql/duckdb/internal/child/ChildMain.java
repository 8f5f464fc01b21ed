package dev.hypha.sql.duckdb.internal.child;

import dev.hypha.core.internal.children.ParentWatch;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.sql.duckdb.internal.child.Frames.Frame;
import dev.hypha.sql.duckdb.internal.child.Frames.Kind;
import dev.hypha.sql.internal.Values;
import java.io.DataInputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/// Serves the requests of its parent one after the other, and ends as soon as the parent does.
public final class ChildMain {
    private static final Duration PROGRESS_PERIOD = Duration.ofMillis(250);

    private final OutputStream out = new FileOutputStream(FileDescriptor.out);
    private final BlockingQueue<Frame> requests = new LinkedBlockingQueue<>();
    private final ParentWatch parent;
    private final long diskBytes;
    private final Database database;
    private volatile boolean serving;

    private ChildMain(Path folder, long memoryBytes, long diskBytes) {
        this.parent = new ParentWatch(folder);
        this.diskBytes = diskBytes;
        this.database = new Database(folder.resolve("query").resolve("spill"), memoryBytes, diskBytes, this::send);
    }

    /// Runs the child.
    ///
    /// @param arguments its folder, and the bytes of memory and of disk that DuckDB may use
    public static void main(String[] arguments) throws InterruptedException, SQLException {
        System.setOut(System.err); // the standard output has only frames
        ChildMain child =
                new ChildMain(Path.of(arguments[0]), Long.parseLong(arguments[1]), Long.parseLong(arguments[2]));
        DataInputStream in = new DataInputStream(System.in);
        child.parent.start(() -> child.requests.add(Frames.read(in)));
        child.database.reset();
        new BackgroundLoop(Thread.ofPlatform().daemon().name("progress"), child::reportProgress)
                .startAfter(PROGRESS_PERIOD);
        while (true) {
            Frame request = child.requests.take();
            child.serving = request.kind() != Kind.RESET;
            child.serve(request);
            child.serving = false;
        }
    }

    private Duration reportProgress() {
        if (serving) {
            send(Kind.PROGRESS, List.of(database.percentDone()));
        }
        return PROGRESS_PERIOD;
    }

    private void serve(Frame request) throws SQLException {
        if (request.kind() == Kind.RESET) {
            database.reset();
            return;
        }
        try {
            boolean truncated = false;
            switch (request.kind()) {
                case RUN -> truncated = database.run(request.text(0), request.list(1), request.number(2));
                case APPEND -> database.append(request.text(0), request.bytes(1));
                case SCAN -> scan(request);
                case CLEAN -> clean(request);
                default -> throw new IllegalStateException(request.kind() + " is no request");
            }
            send(Kind.DONE, List.of(truncated));
        } catch (SQLException | IOException | RuntimeException e) {
            send(Kind.ERROR, Errors.describe(e, diskBytes));
        }
    }

    private void scan(Frame request) throws IOException {
        try (Extract extract = new Extract(Path.of(request.text(4)), request.texts(5))) {
            TextFileReader.scan(filesOf(request).getFirst(), Path.of(request.text(3)), extract)
                    .ifPresent(this::send);
        }
    }

    private void clean(Frame request) throws IOException {
        try (CleanRows clean = new CleanRows(Path.of(request.text(3)))) {
            for (TextFile each : filesOf(request)) {
                send(TextFileReader.copy(each, clean));
            }
        }
    }

    private static List<TextFile> filesOf(Frame request) {
        Map<String, String> options = pairs(request.texts(1));
        return request.texts(0).stream()
                .map(each -> new TextFile(Path.of(each), options, pairs(request.texts(2))))
                .toList();
    }

    private static Map<String, String> pairs(List<String> texts) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (Iterator<String> each = texts.iterator(); each.hasNext(); ) {
            pairs.put(each.next(), each.next());
        }
        return pairs;
    }

    private void send(FileContent content) {
        send(Kind.ROWS, List.of(Values.bytesOf(content.asRow())));
    }

    private synchronized void send(Kind kind, List<? extends @Nullable Object> parts) {
        try {
            Frames.write(out, kind, parts);
        } catch (IOException e) {
            parent.halt();
        }
    }
}
