package dev.hypha.stream.connect;

import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.TransactionalSinkContract;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.Sink;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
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
        Queue<View> views = new ConcurrentLinkedQueue<>();
        Sink<View> collect = _ -> results -> results.forEach(views::add);
        try (RunningStream job = StreamJob.of(
                        (in, out) -> in.events("in", View.class).to(out.sink("out", collect)))
                .source("in", JsonLines.in(folder).matching("*.jsonl").once())
                .workers(2)
                .start()) {
            job.join();
        }
        return List.copyOf(views);
    }
}
