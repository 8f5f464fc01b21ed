package dev.hypha.durable;

import dev.hypha.Shared;
import dev.hypha.annotations.DistributedFunction;
import java.time.Month;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// Functions that run what a test has registered under a name, and count their starts.
public final class Scripts {
    /// Workers cannot see that a script is replaced. To them, this is what a deployment has changed.
    private static final String EDITION = "scripts.edition";

    private final Map<String, Callable<String>> bodies = new ConcurrentHashMap<>();
    private final List<String> starts = new CopyOnWriteArrayList<>();

    /// How far a function has come.
    public record Position(int done) {}

    void define(String name, Callable<String> body) {
        if (bodies.put(name, body) != null) {
            System.setProperty(EDITION, UUID.randomUUID().toString());
        }
    }

    List<String> starts() {
        return List.copyOf(starts);
    }

    int starts(String name) {
        return Collections.frequency(starts, name);
    }

    private String run(String name) throws Exception {
        var _ = System.getProperty(EDITION);
        starts.add(name);
        return bodies.getOrDefault(name, () -> name + " done").call();
    }

    @DistributedFunction(name = "test.sharing")
    static List<Shared<String>> sharing(List<Shared<String>> given) {
        return List.of(new Shared<>("key"));
    }

    @DistributedFunction(name = "test.repeatable", idempotent = true, checkpoint = Position.class)
    public String repeatable(String name) throws Exception {
        return run(name);
    }

    @DistributedFunction(name = "test.once")
    public String once(String name) throws Exception {
        return run(name);
    }

    @DistributedFunction(name = "test.fill")
    public byte[] fill(int bytes) {
        return new byte[bytes];
    }

    @DistributedFunction(name = "test.once")
    public String once(String name, int added) throws Exception {
        return run(name);
    }

    @DistributedFunction(name = "test.stock")
    static Stock stock(Stock given) {
        return given;
    }

    record Stock(Set<String> depots, Set<Month> months, Map<Month, byte[]> codes) {
        /// It is not stored, and fails without codes.
        public int getDepotsPerCode() {
            return depots.size() / codes.size();
        }
    }
}
