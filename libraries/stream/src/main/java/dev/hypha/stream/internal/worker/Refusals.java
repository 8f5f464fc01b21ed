package dev.hypha.stream.internal.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.StableHash;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.data.Json;
import dev.hypha.stream.internal.files.SinkFolder;
import dev.hypha.stream.internal.plan.Step;
import dev.hypha.stream.spi.EventJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicLong;

/// Handles the results that the sink of one output refuses. Each gets a file whose name follows from its place in the
/// checkpoint and its content, so a worker that repeats this after a loss adds no second one.
final class Refusals {
    private static final int SHOWN_MAX = 200;

    private final Step step;
    private final Step.Write write;
    private final WorkerContext context;
    private final AtomicLong uncounted = new AtomicLong();

    Refusals(Step step, WorkerContext context) {
        this.step = step;
        this.write = (Step.Write) step.work();
        this.context = context;
    }

    /// Takes the results out of their batch, after they are on disk.
    ///
    /// @throws StreamException if the output has no folder for them
    void setAside(SinkBatch batch, SortedMap<Long, String> reasons) throws IOException {
        Path folder = context.job().plan().refusedFolders().get(step.name());
        EventJson<Object> json = new EventJson<>(Erasure.of(write.type()));
        List<Long> places = new ArrayList<>();
        SinkBatch.Cursor results = batch.cursor(write.codec(), context);
        for (long position = 0; results.hasNext() && position <= reasons.lastKey(); position++) {
            Object result = results.next();
            String reason = reasons.get(position);
            if (reason != null) {
                String text = new String(json.write(result), UTF_8);
                if (folder == null) {
                    throw ended(text, reason);
                }
                new SinkFolder(folder)
                        .create(
                                "%s-%d-%d-%016x.json"
                                        .formatted(batch.lane, batch.number, results.place(), StableHash.of(text)),
                                ("{\"reason\":" + Json.write(reason) + ",\"result\":" + text + "}\n").getBytes(UTF_8));
                places.add(results.place());
            }
        }
        if (places.isEmpty()) {
            throw new IllegalStateException("it refuses results that it was not given: " + reasons);
        }
        batch.leaveOut(places);
        uncounted.addAndGet(places.size());
    }

    private StreamException ended(String result, String reason) {
        return new StreamException(
                StreamException.Kind.FAILED,
                "the sink of the " + step.label() + " refuses the result "
                        + (result.length() > SHOWN_MAX
                                ? result.substring(0, SHOWN_MAX) + "... (" + result.length() + " characters)"
                                : result)
                        + ": " + reason + ", and resume the job; or set such results aside with 'sinks." + step.name()
                        + ".refused-to: FOLDER' in the job file, or refusedTo in Java");
    }

    /// The number of results that were set aside since the last call.
    long takeCount() {
        return uncounted.getAndSet(0);
    }
}
