import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;

/// Pages COUNT SCRIPT: remembers the output of a script of the shell for each page, and prints the outcomes.
class Pages {
    @DistributedFunction(idempotent = true)
    static String page(int number, String script) throws IOException, InterruptedException {
        IO.println("page " + number + " begins");
        return Files.readString(TaskContext.current().run("sh", "-c", script).path()).strip();
    }

    public static void main(String[] arguments) {
        List<Integer> pages = IntStream.rangeClosed(1, Integer.parseInt(arguments[0])).boxed().toList();
        try (DistributedRuntime runtime = DistributedRuntime.open();
                JoinScope<String> scope = runtime.<String>scope().remember(Path.of("done"))) {
            for (Outcome<String> each : scope.each(pages, number -> PagesCalls.page(number, arguments[1]))) {
                IO.println("outcome: " + (each instanceof Outcome.Failed<String> failed ? failed.failure().message() : each.orThrow()));
            }
        }
    }
}
