package seeds;

import dev.hypha.JoinHandle;
import dev.hypha.Outcome;
import module java.base;
import dev.hypha.Call;
import dev.hypha.JoinScope;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.compatibility.BatchInput;
import dev.hypha.compatibility.SeedInput;
import dev.hypha.local.LocalRuntime;

/// Runs a program that remembers its results twice, as before and after an interruption.
final class Batches {
    /// The option with which every later scope gets the results of an earlier one.
    private static final String REUSE = "rounds=reuse";

    private static final int ROUNDS_MAX = 6;

    static String tenant;

    /// What the functions ask. A queue in a static field does not count as their input.
    static final class Service {
        static final Queue<Integer> REQUESTS = new ConcurrentLinkedQueue<>();
        static final Queue<Integer> REFUSALS = new ConcurrentLinkedQueue<>();

        static int ask(int input) {
            REQUESTS.add(input);
            if (REFUSALS.remove(input)) {
                throw new IllegalStateException("the service is busy");
            }
            return input;
        }
    }

    @DistributedFunction(idempotent = true)
    static long plain(int input, Collection<String> columns) {
        return Service.ask(input);
    }

    @DistributedFunction(idempotent = true)
    static long timed(int input, Collection<String> columns) {
        return Service.ask(input) + System.nanoTime();
    }

    @DistributedFunction(idempotent = true)
    static long withId(int input, Collection<String> columns) {
        return Service.ask(input) + UUID.randomUUID().hashCode();
    }

    @DistributedFunction(idempotent = true)
    static long sampled(int input, Collection<String> columns) {
        return Service.ask(input) + ThreadLocalRandom.current().nextLong();
    }

    @DistributedFunction(idempotent = true)
    static long ofTenant(int input, Collection<String> columns) {
        return Service.ask(input) + tenant.length();
    }

    static String run(BatchInput input, String option, Path folder) throws InterruptedException {
        System.setProperty("hypha.remember.rounds", option.equals(REUSE) ? "reuse" : "");
        Service.REFUSALS.clear();
        input.failures().forEach((each, times) -> Service.REFUSALS.addAll(Collections.nCopies(times, each)));
        String first = runProgram(input, folder);
        return option.equals(SeedInput.BEGIN) ? first : first + "and again\n" + runProgram(input, folder);
    }

    private static String runProgram(BatchInput input, Path folder) throws InterruptedException {
        StringBuilder result = new StringBuilder();
        List<Integer> all = IntStream.range(0, input.inputs()).boxed().toList();
        List<Integer> next = all;
        try (LocalRuntime runtime = LocalRuntime.start()) {
            for (int round = 0; round < ROUNDS_MAX && !next.isEmpty(); round++) {
                tenant = "tenant " + (input.loop() == BatchInput.Loop.TENANTS ? round : 0);
                Service.REQUESTS.clear();
                List<Integer> failed = runScope(runtime, folder, input, next);
                result.append("requests " + new TreeSet<>(Service.REQUESTS) + ", failed " + failed + "\n");
                next = switch (input.loop()) {
                    case ONCE -> List.of();
                    case RETRY_ALL -> failed.isEmpty() ? failed : all;
                    case RETRY_FAILED -> failed;
                    case ROUNDS, TENANTS -> round < 2 ? all : List.of();
                };
            }
        }
        return result.toString();
    }

    private static List<Integer> runScope(LocalRuntime runtime, Path folder, BatchInput input, List<Integer> inputs)
            throws InterruptedException {
        List<Integer> failed = new ArrayList<>();
        try (JoinScope<Long> scope = runtime.<Long>scope().remember(folder.resolve("done"))) {
            List<JoinHandle<Long>> handles = new ArrayList<>();
            for (int each : inputs) {
                handles.add(scope.spawn(callOf(input, each)));
            }
            for (int at = 0; at < inputs.size(); at++) {
                if (handles.get(at).outcome() instanceof Outcome.Failed) {
                    failed.add(inputs.get(at));
                }
            }
        }
        return failed;
    }

    private static Call<Long> callOf(BatchInput input, int number) {
        List<String> names = List.of("net", "gross", tenant);
        Collection<String> columns = switch (input.argument()) {
            case LIST -> names;
            case SET -> new HashSet<>(names);
            case WRAPPED_SET -> Collections.unmodifiableSet(new HashSet<>(names));
            case ORDERED_SET -> new LinkedHashSet<>(names);
        };
        return switch (input.code()) {
            case PLAIN -> BatchesCalls.plain(number, columns);
            case CLOCK -> BatchesCalls.timed(number, columns);
            case RANDOM_ID -> BatchesCalls.withId(number, columns);
            case RANDOM -> BatchesCalls.sampled(number, columns);
            case FIELD -> BatchesCalls.ofTenant(number, columns);
        };
    }
}
