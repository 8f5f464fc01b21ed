package shop;

import dev.hypha.ChannelAddress;
import dev.hypha.ChannelReceiver;
import dev.hypha.ChannelSender;
import dev.hypha.DataFile;
import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.Shared;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.Threads;
import dev.hypha.blobs.Sharing;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Registers;
import dev.hypha.durable.Durable;
import dev.hypha.spi.NodeSetup;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Logger;

/// The functions of the tests. Their class path has this version, and `ShopBuild` compiles others from the same text.
public final class Shop {
    static final String VERSION = "class path";

    private final String greeting;

    public record Order(String article, List<Integer> counts) {}

    public record Quote(String version, long cents /* more components */) {}

    public record Tariff(Map<String, Long> cents) {}

    public record Reached(int step) {}

    /// Opens and closes a file, and can fail. Only the units list it.
    public static final class Setup implements NodeSetup {
        static {
            System.setProperty("shop.initialized." + VERSION, "true");
        }

        @Override
        public void setUp(Node node) {
            node.setting("fail").ifPresent(why -> {
                throw new IllegalStateException(why);
            });
            node.setting("closed").ifPresent(file -> node.closeAtEnd(() -> Files.writeString(Path.of(file), "")));
            node.setting("blocks").ifPresent(_ -> node.closeAtEnd(() -> new CountDownLatch(1).await()));
            node.setting("held").map(Path::of).ifPresent(Setup::hold);
            node.bind(Shop.class, new Shop(node.setting("greeting").orElse("hello")));
        }

        /// Makes a folder, and waits until it is gone.
        private static void hold(Path folder) {
            var _ = folder.toFile().mkdir();
            while (Files.exists(folder)) {
                LockSupport.parkNanos(10_000_000);
            }
        }
    }

    public record Letter(DataFile text) {}

    @DistributedFunction
    public static Letter sign(Letter letter) throws IOException {
        Path signed = TaskContext.current().folder().resolve("signed");
        return new Letter(DataFile.of(
                Files.writeString(signed, Files.readString(letter.text().path()) + VERSION)));
    }

    Shop(String greeting) {
        this.greeting = greeting;
    }

    @DistributedFunction
    public String greet() {
        return greeting + " from " + VERSION;
    }

    @DistributedFunction(idempotent = true)
    public static Quote quote(Order order) {
        long cents = order.article().length()
                * order.counts().stream().mapToLong(count -> count).sum();
        return new Quote(VERSION, cents /* more values */);
    }

    /// Returns the versions that have run a tree of calls, of which one is spawned by a thread of the unit's own.
    @DistributedFunction
    public static Set<String> tree(int depth) throws InterruptedException, ExecutionException {
        Set<String> versions = new TreeSet<>(Set.of(VERSION));
        if (depth > 0) {
            DistributedRuntime runtime = TaskContext.current().runtime();
            FutureTask<Set<String>> aside = new FutureTask<>(
                    () -> runtime.spawn(ShopCalls.tree(depth - 1)).join());
            Thread.startVirtualThread(aside);
            versions.addAll(runtime.spawn(ShopCalls.tree(depth - 1).in("shop")).join());
            versions.addAll(aside.get());
        }
        return versions;
    }

    /// Waits for a file. The first attempt then throws, and the second goes on from its checkpoint.
    @DistributedFunction(idempotent = true, checkpoint = Reached.class)
    public static String hold(String file) throws InterruptedException {
        TaskContext task = TaskContext.current();
        Optional<Reached> restored = task.restored(Reached.class);
        if (restored.isPresent()) {
            return VERSION + " after " + restored.get();
        }
        task.checkpoint(new Reached(1));
        while (!Files.exists(Path.of(file))) {
            Thread.sleep(5);
        }
        throw new IllegalStateException("once more");
    }

    @DistributedFunction
    public static String unique() {
        return UUID.randomUUID().toString();
    }

    @DistributedFunction
    public static String price(Shared<Tariff> tariff, String article) {
        return VERSION + " " + tariff.get().cents().get(article) + " " + System.identityHashCode(tariff.get());
    }

    @DistributedFunction
    public static Order pipe(String node) throws InterruptedException {
        TaskContext task = TaskContext.current();
        try (ChannelReceiver orders = task.receive("orders")) {
            var _ = task.runtime().spawn(ShopCalls.send(orders.address()).on(Placement.onNode(new NodeId(node))));
            return orders.read(Order.class).orElseThrow();
        }
    }

    @DistributedFunction
    public static void send(ChannelAddress address) throws InterruptedException {
        try (ChannelSender orders = TaskContext.current().send(address)) {
            orders.write(new Order(VERSION, List.of()));
        }
    }

    @DistributedFunction(idempotent = true)
    public static String steps() throws InterruptedException {
        return VERSION + " "
                + Durable.current()
                        .step("quote", ShopCalls.quote(new Order("", List.of())))
                        .join()
                        .version();
    }

    /// Returns the version of Jackson by its class, by its service and by its resource.
    @DistributedFunction
    public static Set<String> jackson() throws ReflectiveOperationException, IOException {
        Class<?> factory = Class.forName("com.fasterxml.jackson.core.JsonFactory");
        Object service = ServiceLoader.load(factory).findFirst().orElseThrow();
        Properties pom = new Properties();
        try (InputStream in = Shop.class.getResourceAsStream(
                "/META-INF/maven/com.fasterxml.jackson.core/jackson-core/pom.properties")) {
            pom.load(in);
        }
        return new TreeSet<>(List.of(
                factory.getPackage().getImplementationVersion(),
                factory.getMethod("version").invoke(service).toString(),
                pom.getProperty("version")));
    }

    @DistributedFunction
    public static boolean sees(String name) {
        try {
            return Class.forName(name).getName().equals(name);
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /// Leaves a thread that runs while a file exists.
    @DistributedFunction
    public static void leaveThread(String file, boolean isVirtual) {
        Runnable wait = () -> {
            while (Files.exists(Path.of(file))) {
                LockSupport.parkNanos(10_000_000);
            }
        };
        (isVirtual ? Thread.ofVirtual() : Thread.ofPlatform().daemon())
                .name("forgotten")
                .start(wait);
    }

    /// As libraries of cryptography bring one.
    public static final class Ciphers extends Provider {
        private static final long serialVersionUID = 1;

        public Ciphers() {
            super("shop", "1", VERSION);
        }
    }

    @DistributedFunction
    public static int addProvider() {
        return Security.addProvider(new Ciphers());
    }

    @DistributedFunction
    public static boolean isReady() {
        return !VERSION.equals("2");
    }

    @DistributedFunction
    public static boolean hasResource(String name) {
        return Shop.class.getClassLoader().getResource(name) != null;
    }

    /// Keeps the unit in memory until the filter is removed.
    @DistributedFunction
    public static void leak() {
        Logger.getGlobal().setFilter(_ -> true);
    }

    /// Its value keeps the classes of the unit for as long as a pooled thread lives.
    private static final ThreadLocal<Reached> LAST = new ThreadLocal<>();

    @DistributedFunction(threads = Threads.POOLED)
    public static Reached remember() throws InterruptedException {
        LAST.set(new Reached(1));
        Registers<Reached> steps =
                Coordination.of(TaskContext.current().runtime()).registers("steps", Reached.class);
        steps.put("last", new Reached(1));
        return steps.get("last").orElseThrow().value();
    }

    @DistributedFunction
    public static long priceInPool(Shared<Tariff> tariff) throws InterruptedException, ExecutionException {
        Sharing sharing = Sharing.of(TaskContext.current().runtime());
        FutureTask<Tariff> read = new FutureTask<>(() -> sharing.get(tariff));
        ForkJoinPool.commonPool().execute(read);
        return read.get().cents().get("tea");
    }
}
