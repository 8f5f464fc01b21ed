package examples;

import dev.hypha.Call;
import dev.hypha.DataFile;
import dev.hypha.JoinScope;
import dev.hypha.Shared;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.checkpoint.Manifest;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.TaskCheckpoints;
import dev.hypha.discovery.Discovery;
import dev.hypha.local.LocalTransport;
import dev.hypha.pipeline.Bucket;
import dev.hypha.pipeline.Buckets;
import dev.hypha.pipeline.Kept;
import dev.hypha.pipeline.Pipeline;
import dev.hypha.security.tls.CredentialPaths;
import dev.hypha.testkit.ClusterFixture;
import dev.hypha.testkit.FixtureSpec;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.Month;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;

/// The names that examples in documents and comments use without declaring them. An example is compiled as a part of a
/// subclass, so its own declarations come first. Nothing here ever runs.
abstract class Surroundings {
    ClusterRuntime runtime;
    TaskContext task;
    TaskCheckpoints checkpoints;
    Discovery.Self self;
    Discovery.Listener listener;
    MeterRegistry registry;
    OpenTelemetry openTelemetry;
    CredentialPaths paths;
    Logger log;
    AtomicBoolean othersHaveArrived;

    String text;
    String month;
    byte[] data;
    long seed;
    double total;
    int superstep;
    int partition;
    Instant validUntil;
    Path folder;
    DataFile scan;
    List<String> files;
    List<String> shards;
    List<Month> months;
    List<Order> orders;
    dev.hypha.CallFailedException failed;
    State state;
    Tariff loaded;
    Geocoder geocoder;
    JoinScope<Bill> scope;
    Call<Long> call;
    dev.hypha.NodeId node;
    Pipeline pipeline;
    List<DataFile> videos;
    List<DataFile> logs;
    Path converted;
    double[] gradient;

    static double[] parse(Path file) throws IOException {
        return new double[0];
    }

    abstract void merge(Map<String, Long> counts);

    abstract void send(Bill bill);

    abstract State restore(Manifest manifest);

    abstract boolean connected();

    abstract double price(Order order);
}

interface State {
    void writeTo(OutputStream out) throws IOException;
}

record Order(String article, int count) {}

record Bill(String customer, long cents) {}

record Report(String month, long cents) {
    @DistributedFunction(idempotent = true)
    static Report total(String month) {
        return new Report(month, 0);
    }
}

record Tariff(Map<String, Long> cents) {
    @DistributedFunction(idempotent = true)
    static long total(Shared<Tariff> tariff, String article, int count) {
        return count * tariff.get().cents().get(article);
    }
}

record Draft(int pages) {}

enum Discount {
    NONE
}

interface PriceList extends AutoCloseable {
    static PriceList open(Path file) throws IOException {
        throw new IOException(file.toString());
    }
}

final class Prices {
    Prices(PriceList list) {}
}

final class Geocoder {}

final class Invoice {}

abstract class OutOfStock extends Exception {
    abstract String article();
}

final class Stock {
    @DistributedFunction
    static void reserve(String article) throws OutOfStock {}
}

final class UnknownCustomer extends RuntimeException {}

final class WordCount {
    @DistributedFunction(idempotent = true)
    static Map<String, Long> count(String text) {
        return Map.of();
    }

    @DistributedFunction(idempotent = true)
    static long words(String text) {
        return 0;
    }
}

final class Videos {
    @DistributedFunction(idempotent = true)
    static DataFile toMp4(DataFile video) {
        return video;
    }
}

final class Primes {
    @DistributedFunction(idempotent = true)
    static long between(long from, long to) {
        return 0;
    }

    @DistributedFunction(idempotent = true)
    static long count(int from, int to) {
        return 0;
    }
}

final class Reports {
    @DistributedFunction(idempotent = true, checkpoint = Draft.class)
    static Report build(String month) {
        return new Report(month, 0);
    }
}

final class Billing {
    @DistributedFunction(idempotent = true)
    static Bill bill(String file) {
        return new Bill(file, 0);
    }

    @DistributedFunction(idempotent = true)
    static Bill bill(Month month) {
        return new Bill(month.name(), 0);
    }
}

final class Render {
    @DistributedFunction
    static byte[] frame(int number) {
        return new byte[0];
    }
}

final class Training {
    @DistributedFunction
    static void train(byte[] data) {}
}

final class Shop {
    @DistributedFunction(idempotent = true)
    static int price(String article) {
        return 42;
    }
}

final class LocalFixture {
    static ClusterFixture start(FixtureSpec spec, LocalTransport transport) {
        throw new UnsupportedOperationException();
    }
}

final class Samples {
    @DistributedFunction(idempotent = true)
    static Kept<double[]> load(String file) {
        return Kept.of(new double[0]);
    }

    @DistributedFunction(idempotent = true)
    static double sum(Kept<double[]> numbers) {
        return 0;
    }
}

final class Logs {
    @DistributedFunction(idempotent = true)
    static Buckets<String> split(DataFile log) {
        return new Buckets<>("");
    }

    @DistributedFunction(idempotent = true)
    static long distinct(Bucket<String> lines) {
        return 0;
    }
}

final class Weights {
    @DistributedFunction
    static void update(double[] gradient) {}
}

interface Model {
    static Model load(java.lang.foreign.MemorySegment weights) throws IOException {
        return input -> input;
    }

    long predict(long input);
}
