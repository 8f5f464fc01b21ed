import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterRuntime;

/// Does what the lines of its input say, so that one run serves many checks.
class Probe {
    record Greeting(String edition, String worker) {}

    @DistributedFunction(idempotent = true)
    static Greeting greet(String word) {
        System.out.println("printed " + word);
        org.slf4j.LoggerFactory.getLogger(Probe.class).info("logged {}", word);
        return new Greeting("first edition", TaskContext.current().node().name());
    }

    @DistributedFunction
    static Greeting relay(String worker) throws InterruptedException {
        Call<Greeting> call = ProbeCalls.greet("nested").on(Placement.onNode(new NodeId(worker)));
        return TaskContext.current().runtime().spawn(call).join();
    }

    @DistributedFunction
    static long startChild() throws Exception {
        // It would never end if it got the heartbeats.
        if (new ProcessBuilder("cat").inheritIO().start().waitFor() != 0) {
            throw new IllegalStateException("cat cannot read its input");
        }
        return new ProcessBuilder("sleep", "600").start().pid();
    }

    @DistributedFunction
    static String property(String name) {
        return System.getProperty(name, System.getenv(name));
    }

    @DistributedFunction
    static int flood(int lines) {
        String line = "x".repeat(999);
        IntStream.range(0, lines).forEach(_ -> System.out.println(line));
        return lines;
    }

    /// Prints numbered lines, and adds a byte to a file for each, until that is deleted.
    @DistributedFunction
    static int count(String file) throws Exception {
        for (int line = 1; ; line++) {
            System.out.println("line " + line);
            try {
                Files.write(Path.of(file), new byte[1], StandardOpenOption.APPEND);
            } catch (NoSuchFileException e) {
                return line;
            }
            Thread.sleep(50);
        }
    }

    @DistributedFunction
    static void halt(int exitCode) {
        System.out.print("last words");
        System.out.flush();
        Runtime.getRuntime().halt(exitCode);
    }

    @DistributedFunction
    static int fail(int input) {
        throw new ArithmeticException("bad input " + input);
    }

    public static void main(String[] arguments) throws Exception {
        System.out.println("arguments " + List.of(arguments));
        try (DistributedRuntime runtime = DistributedRuntime.open()) {
            for (String line = IO.readln(); line != null; line = IO.readln()) {
                System.out.println(line + " -> " + answer((ClusterRuntime) runtime, line.split(" ")));
            }
        }
    }

    static Object[] leaked = {};

    /// Fills the heap and keeps it full, like a loop that skips the inputs that fail.
    @DistributedFunction
    static void leak() {
        while (true) {
            try {
                leaked = new Object[] {leaked, new byte[256]};
            } catch (OutOfMemoryError e) {
                // the next input
            }
        }
    }

    static Object answer(ClusterRuntime runtime, String[] words) throws Exception {
        return switch (words[0]) {
            case "greet" -> everywhere(runtime, ProbeCalls.greet(words[1]));
            case "relay" -> everywhere(runtime, ProbeCalls.relay(words[1]));
            case "child" -> everywhere(runtime, ProbeCalls.startChild());
            case "property" -> everywhere(runtime, ProbeCalls.property(words[1]));
            case "anywhere" -> runtime.spawn(ProbeCalls.greet(words[1]).retrying(RetryPolicy.upTo(2))).join();
            case "flood" -> runtime.spawn(ProbeCalls.flood(Integer.parseInt(words[1]))).join();
            case "count" -> runtime.spawn(ProbeCalls.count(words[1])).join();
            case "halt" -> runtime.spawn(ProbeCalls.halt(Integer.parseInt(words[1]))).outcome();
            case "leak" -> runtime.spawn(ProbeCalls.leak()).outcome();
            case "leak-here" -> {
                leak();
                yield "";
            }
            case "fail" -> runtime.spawn(ProbeCalls.fail(Integer.parseInt(words[1]))).outcome().getClass();
            case "dial" -> dial(runtime, words[1]);
            case "hook" -> {
                var last = new FutureTask<>(() -> runtime.spawn(ProbeCalls.greet("late")).join());
                Runtime.getRuntime().addShutdownHook(new Thread(last));
                yield "waits for a call at the end";
            }
            case "exit" -> {
                System.exit(Integer.parseInt(words[1]));
                yield "";
            }
            default -> throw new IllegalArgumentException("unknown: " + words[0]);
        };
    }

    static <R> List<R> everywhere(DistributedRuntime runtime, Call<R> call) throws InterruptedException {
        List<R> results = new ArrayList<>();
        for (JoinHandle<R> each : runtime.spawnEverywhere(call)) {
            results.add(each.join());
        }
        return results;
    }

    /// Connects to a worker with this run's certificate.
    static String dial(ClusterRuntime runtime, String endpoint) {
        var client = ClusterRuntime.builder().replica().security(runtime.security()).peers(endpoint);
        try (ClusterRuntime _ = client.start()) {
            return "connected";
        } catch (IllegalStateException e) {
            return e.getMessage();
        }
    }
}
