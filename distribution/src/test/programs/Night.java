import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.pipeline.Pipeline;

/// A batch whose second half waits until a file exists: Night.java FILE EXIT_CODE
class Night {
    @DistributedFunction(idempotent = true)
    static int square(int number, String file) throws InterruptedException {
        while (number > 2 && !new File(file).exists()) {
            Thread.sleep(50);
        }
        return number * number;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        System.out.println("zone " + ZoneId.systemDefault() + ", token of "
                + System.getenv().getOrDefault("TOKEN", "").length() + ", input of " + System.in.readAllBytes().length);
        try (DistributedRuntime runtime = DistributedRuntime.open();
                Pipeline pipeline = Pipeline.on(runtime).remember(Path.of("remembered"))) {
            pipeline.forEach(
                    List.of(1, 2, 3, 4),
                    number -> NightCalls.square(number, arguments[0]),
                    (number, square) -> System.out.println(number + " squared is " + square));
        }
        System.exit(Integer.parseInt(arguments[1]));
    }
}
