import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;

/// A batch in which some inputs fail once, and some always: Parcels.java INPUTS REMEMBERED GATE GATE
///
/// It holds the inputs of a third and of two thirds until the first and the second gate exist, and stays until its
/// input ends.
class Parcels {
    @DistributedFunction(idempotent = true)
    static int weigh(int parcel, String gate) throws InterruptedException {
        if (!gate.isEmpty()) {
            System.out.println(ProcessHandle.current().pid() + " holds parcel " + parcel + ".");
        }
        while (!gate.isEmpty() && !new File(gate).exists()) {
            Thread.sleep(50);
        }
        if (parcel % 100 == 77) {
            throw new IllegalStateException("parcel <b>" + parcel + "</b> is torn");
        } else if (parcel % 10 == 9 && TaskContext.current().attempt() == 1) {
            throw new IllegalStateException("the scales are busy");
        }
        return parcel;
    }

    public static void main(String[] arguments) throws IOException {
        int inputs = Integer.parseInt(arguments[0]);
        Map<Integer, String> gates = Map.of(inputs / 3, arguments[2], 2 * inputs / 3, arguments[3]);
        RetryPolicy retries = new RetryPolicy(5, Duration.ofMillis(5), Duration.ofMillis(5));
        try (DistributedRuntime runtime = DistributedRuntime.open()) {
            // The first batch stores results, as an earlier run would.
            for (int count : List.of(Integer.parseInt(arguments[1]), inputs)) {
                List<Integer> parcels = IntStream.rangeClosed(1, count).boxed().toList();
                try (JoinScope<Integer> scope = runtime.<Integer>scope(32).remember(Path.of("remembered"))) {
                    scope.each(parcels, parcel -> ParcelsCalls.weigh(parcel, gates.getOrDefault(parcel, ""))
                                    .named("parcel-" + parcel)
                                    .retrying(retries))
                            .forEach(_ -> {});
                }
            }
        }
        System.out.println("all are weighed");
        System.in.readAllBytes();
    }
}
