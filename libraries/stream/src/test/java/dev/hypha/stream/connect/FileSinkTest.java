package dev.hypha.stream.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.stream.Count;
import dev.hypha.stream.DataType;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.TransactionalSinkContract;
import dev.hypha.stream.View;
import dev.hypha.stream.Window;
import dev.hypha.stream.spi.Sink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSinkTest extends TransactionalSinkContract {
    @TempDir
    Path folder;

    @Override
    protected FileSink<View> sink() {
        return FileSink.into(folder);
    }

    @Override
    protected List<View> visible() throws InterruptedException {
        return read(JsonLines.<View>in(folder).matching("*.jsonl"));
    }

    static List<View> read(FileSource<View> source) throws InterruptedException {
        Queue<View> views = new ConcurrentLinkedQueue<>();
        Sink<View> collect = _ -> results -> results.forEach(views::add);
        try (RunningStream job = StreamJob.of(
                        (in, out) -> in.events("in", View.class).to(out.sink("out", collect)))
                .source("in", source.once())
                .workers(2)
                .start()) {
            job.join();
        }
        return List.copyOf(views);
    }

    static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(Files::isRegularFile).toList();
        }
    }

    @Test
    void writesShareAFileUntilItIsTakenAway() throws Exception {
        try (Sink.Writer<View> writer = sink().open(context(0))) {
            writer.write(List.of(View.of("/", 1, 1)));
            writer.write(List.of(View.of("/", 2, 2)));
            assertEquals(1, files(folder).size());
            Files.delete(files(folder).getFirst());
            writer.write(List.of(View.of("/", 3, 3)));
        }
        assertEquals(List.of(View.of("/", 3, 3)), visible());
    }

    @Test
    void csvHasAColumnForEachPartAndNoFormulas() throws Exception {
        DataType<Count<String, Window>> type =
                DataType.of(Count.class, DataType.of(String.class), DataType.of(Window.class));
        try (var writer = FileSink.<Count<String, Window>>into(folder)
                .asCsv()
                .open(new Sink.Context<>("a", type, Optional.empty()))) {
            writer.write(List.of(new Count<>("=A1,\"b\"", Window.of(0, 1000), -1)));
        }
        assertEquals(
                List.of(
                        "key,window.start,window.end,count",
                        "\"'=A1,\"\"b\"\"\",1970-01-01T00:00:00Z,1970-01-01T00:00:01Z,-1"),
                Files.readAllLines(files(folder).getFirst()));
    }
}
