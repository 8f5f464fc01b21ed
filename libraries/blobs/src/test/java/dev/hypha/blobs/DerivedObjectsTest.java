package dev.hypha.blobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.Shared;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DerivedObjectsTest {
    private static final Queue<Model> BUILT = new ConcurrentLinkedQueue<>();
    private static final AtomicBoolean FAILS = new AtomicBoolean(true);
    private static final Semaphore WAITING = new Semaphore(0);
    private static final CountDownLatch GO = new CountDownLatch(1);

    static final class Model implements AutoCloseable {
        final int weight;
        volatile boolean isClosed;

        Model(String text) throws IOException {
            if (FAILS.getAndSet(false)) {
                throw new IOException("the licence server is away");
            }
            weight = text.length();
            BUILT.add(this);
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    @DistributedFunction
    static int predict(Shared<String> weights, boolean waits) throws IOException, InterruptedException {
        Model model = weights.derive(Model.class, Model::new);
        if (waits) {
            WAITING.release();
            GO.await();
        }
        return model.isClosed ? -1 : model.weight;
    }

    @Test
    void eachWorkerBuildsOneObjectAndClosesItAfterTheShareAndItsLastCall(@TempDir Path folder) throws Exception {
        try (Nodes nodes = Nodes.start(2, folder, "", Nodes.PATIENT)) {
            Share<String> weights = nodes.sharing().put("four");
            Call<Integer> quick = DerivedObjectsTestCalls.predict(weights.ref(), false);
            nodes.assertFails("node-1", quick, "the licence server is away");
            for (String worker : List.of("node-1", "node-2", "node-1", "node-2")) {
                assertEquals(4, nodes.run(worker, quick));
            }
            JoinHandle<Integer> slow =
                    nodes.cluster().client().spawn(DerivedObjectsTestCalls.predict(weights.ref(), true));
            WAITING.acquire();

            weights.close();

            Await.until(() -> BUILT.stream().anyMatch(each -> each.isClosed));
            GO.countDown();
            assertEquals(4, slow.join());
            Await.until(() -> BUILT.stream().allMatch(each -> each.isClosed));
            assertEquals(2, BUILT.size());
        }
    }
}
