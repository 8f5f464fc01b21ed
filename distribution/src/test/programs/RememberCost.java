import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;

/// Times batches of calls that compute for 10 ms, in turns with and without `remember`, and prints the median ratio.
class RememberCost {
    @DistributedFunction(idempotent = true)
    static long compute(long seed, long steps) {
        for (long i = 0; i < steps; i++) {
            seed = (seed ^ seed >>> 29) * 6364136223846793005L + i;
        }
        return seed;
    }

    public static void main(String[] arguments) {
        long steps = 1_000_000;
        for (int round = 0; round < 100; round++) {
            long begun = System.nanoTime();
            long used = compute(round, steps) & 1;
            steps = (3 * steps + steps * 10_000_000 / (System.nanoTime() - begun)) / 4 + used;
        }
        try (DistributedRuntime runtime = DistributedRuntime.open()) {
            time(runtime.scope(), steps);
            double[] ratios = new double[15];
            for (int round = 0; round < ratios.length; round++) {
                double plain = time(runtime.scope(), steps);
                ratios[round] = time(runtime.<Long>scope().remember(Path.of("round-" + round)), steps) / plain;
            }
            Arrays.sort(ratios);
            System.out.println("median " + ratios[ratios.length / 2] + " of " + Arrays.toString(ratios));
        }
    }

    static double time(JoinScope<Long> scope, long steps) {
        long begun = System.nanoTime();
        try (scope) {
            List<Long> seeds = LongStream.range(0, 200).boxed().toList();
            scope.each(seeds, seed -> RememberCostCalls.compute(seed, steps)).forEach(Outcome::orThrow);
        }
        return System.nanoTime() - begun;
    }
}
