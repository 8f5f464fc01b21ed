package dev.hypha.blobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.DataFile;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A file that is larger than the heaps of its caller and its worker, which are processes.
@Tag("process")
@Tag("trial")
class LargeDataFileTest extends FileFixture {
    static final class Worker {
        private Worker() {}

        static void main() throws InterruptedException {
            ChildJvm.endWithParent();
            ClusterRuntime node =
                    ClusterRuntime.builder().listen("tcp://127.0.0.1:0").start();
            System.out.println("at " + node.endpoint().orElseThrow());
            new CountDownLatch(1).await();
        }
    }

    static final class Caller {
        private Caller() {}

        static void main(String[] arguments) throws Exception {
            ChildJvm.endWithParent();
            try (ClusterRuntime client =
                    ClusterRuntime.builder().client().peers(arguments[0]).start()) {
                client.spawn(StudioCalls.same(DataFile.of(Path.of(arguments[1]))))
                        .join()
                        .saveAs(Path.of(arguments[2]));
            }
        }
    }

    private ChildJvm start(Class<?> main, String... arguments) throws IOException {
        Path temporary = Files.createDirectory(folder.resolve(main.getSimpleName()));
        return JvmCommand.of(main, arguments)
                .options("-Xmx128m", "-Djava.io.tmpdir=" + temporary)
                .start();
    }

    @Test
    void aFileGoesThereAndBackBetweenSmallHeaps() throws Exception {
        Path film = sparse("film", Trial.size(200, 3_000) * 1_000_000L).path();
        try (RandomAccessFile file = new RandomAccessFile(film.toFile(), "rw")) {
            for (long at = 0; at < file.length() - Long.BYTES; at += 1_000_003) {
                file.seek(at);
                file.writeLong(at);
            }
        }
        Path back = folder.resolve("back");
        try (ChildJvm worker = start(Worker.class);
                ChildJvm caller =
                        start(Caller.class, worker.awaitGroup("^at (\\S+)"), film.toString(), back.toString())) {
            assertEquals(0, caller.process().waitFor(), caller::output);
        }
        assertEquals(-1, Files.mismatch(film, back));
        assertEquals(
                List.of(),
                namesIn(folder.resolve("Caller")).stream()
                        .filter(it -> it.startsWith("hypha-"))
                        .toList());
    }
}
