import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;

/// Writes what it and its functions find around them, and ends with a code of its own.
public class Invoice implements IntSupplier {
    @Override
    public int getAsInt() {
        return 1;
    }

    @DistributedFunction
    static String line(long millis, double sum) throws Exception {
        var plugIns = new LinkedBlockingQueue<Integer>();
        CompletableFuture.runAsync(() -> plugIns.add((int) ServiceLoader.load(IntSupplier.class).stream()
                .filter(each -> each.type() == Invoice.class).count()));
        return String.format("%tF %.2f tax=%s stage=%s asserts=%s opens=%s resource=%s plug-ins=%d", millis, sum,
                System.getProperty("shop.tax"), System.getenv("SHOP_STAGE"), Invoice.class.desiredAssertionStatus(),
                Buffer.class.getDeclaredField("address").trySetAccessible(),
                ClassLoader.getSystemResource("logback.xml") != null, plugIns.take());
    }

    public static void main(String[] arguments) throws Exception {
        DistributedRuntime runtime = DistributedRuntime.open();
        Call<String> call = InvoiceCalls.line(1767223800000L, 1.5);
        IO.println("main: " + line(1767223800000L, 1.5));
        IO.println("function: " + runtime.spawn(call).join());
        org.slf4j.LoggerFactory.getLogger("shop").info("paid");
        Runtime.getRuntime().addShutdownHook(new Thread(new FutureTask<>(
                () -> Files.writeString(Path.of("hook.txt"), runtime.spawn(call).join()))));
        System.exit(3);
    }
}
