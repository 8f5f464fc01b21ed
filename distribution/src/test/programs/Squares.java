import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;

/// A batch that remembers: Squares CALLS MILLIS FOLDER. It prints each result with its time.
class Squares {
    @DistributedFunction(idempotent = true)
    static long square(long number, int millis) throws InterruptedException {
        Thread.sleep(millis);
        return number * number;
    }

    public static void main(String[] arguments) {
        List<Long> numbers = LongStream.range(0, Long.parseLong(arguments[0])).boxed().toList();
        int millis = Integer.parseInt(arguments[1]);
        try (DistributedRuntime runtime = DistributedRuntime.open();
                JoinScope<Long> scope = runtime.<Long>scope(64).remember(Path.of(arguments[2]))) {
            for (var each : scope.eachInput(numbers, number -> SquaresCalls.square(number, millis))) {
                System.out.println("result " + each.input() + " " + each.outcome().orThrow() + " " + System.nanoTime());
            }
            System.out.println("remembered " + scope.remembered());
        }
    }
}
