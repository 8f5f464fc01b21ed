package dev.hypha.blobs.internal;

import dev.hypha.blobs.internal.files.CommonPlaces;
import dev.hypha.blobs.internal.files.StoreServers;
import dev.hypha.spi.internal.DeclaredFunction;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.DeclaredKey.Kind;
import dev.hypha.spi.internal.DeclaredMetric;
import dev.hypha.spi.internal.Library;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.Section;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The section `blobs` of the configuration, its metrics and its functions.
public final class BlobsLibrary implements Library {
    static final String SECTION = "blobs";
    static final String FUNCTIONS = "dev.hypha.blobs.";

    static final DeclaredKey FOLDER = new DeclaredKey(
            "blobs.folder",
            Kind.PATH,
            "",
            "Where the node stores shared values and the files of calls; by default a temporary folder on a disk.");
    static final DeclaredKey DISK_BYTES = new DeclaredKey(
            "blobs.disk-bytes", Kind.SIZE, "10000000000", "How much all shared values may take on this node.");
    static final DeclaredKey CLIENT_BYTES =
            new DeclaredKey("blobs.client-bytes", Kind.SIZE, "5000000000", "How much this worker keeps for one owner.");
    static final DeclaredKey FILE_BYTES = new DeclaredKey(
            "blobs.file-bytes",
            Kind.SIZE,
            "",
            "How much the files in the arguments of calls may take on this node; by default half of the free disk.");
    private static final DeclaredKey COMMON_FOLDERS = new DeclaredKey(
            "blobs.common-folders",
            Kind.LIST,
            "",
            "Folders that other nodes have too, at the same paths; the files of calls in them do not travel.");
    private static final DeclaredKey COMMON_BUCKET = new DeclaredKey(
            "blobs.common-bucket",
            Kind.TEXT,
            "",
            "A prefix such as s3://films/tmp, below which workers write the files in the results of this node's calls.");
    private static final DeclaredKey STORE_SERVERS = new DeclaredKey(
            "blobs.store-servers",
            Kind.LIST,
            "",
            "Servers such as https://s3.example.org, at which this worker reads and writes the files of calls by itself.");
    static final DeclaredKey PIPELINE_HEAP_BYTES = new DeclaredKey(
            "blobs.pipeline-heap-bytes",
            Kind.SIZE,
            "",
            "How much heap the kept values of pipelines may take before they go to files; by default half of it.");
    static final DeclaredKey PIPELINE_DISK_BYTES = new DeclaredKey(
            "blobs.pipeline-disk-bytes",
            Kind.SIZE,
            "",
            "How much the buckets and kept values of pipelines may take on this node; by default the free disk.");
    static final DeclaredKey GRACE = new DeclaredKey(
            "blobs.grace",
            Kind.DURATION,
            "10m",
            "How long the values that this node shares outlive it, and those that it keeps for a pipeline outlive that.");

    static final DeclaredMetric STORED =
            DeclaredMetric.gauge("hypha.blobs.stored", "By", "What shared values take on the disk of this node.");
    static final DeclaredMetric COPIES =
            DeclaredMetric.gauge("hypha.blobs.copies", "{value}", "Shared values of which this node has a copy.");
    static final DeclaredMetric RECEIVED =
            DeclaredMetric.counter("hypha.blobs.received", "By", "Bytes of shared values that this node has received.");
    static final DeclaredMetric LOADS = DeclaredMetric.counter(
            "hypha.blobs.loads", "{value}", "Shared values that this node has decoded or mapped.");
    static final DeclaredMetric DAMAGED = DeclaredMetric.counter(
            "hypha.blobs.damaged", "{value}", "Copies on this node whose bytes had changed, and that it has dropped.");
    static final DeclaredMetric FILES_RECEIVED = DeclaredMetric.counter(
            "hypha.blobs.files.received", "By", "Bytes of files in arguments and results that this node has received.");
    static final DeclaredMetric PIPELINE_HEAP = DeclaredMetric.gauge(
            "hypha.blobs.pipeline.heap", "By", "An estimate of the heap that the kept values of pipelines take.");
    static final DeclaredMetric PIPELINE_DISK = DeclaredMetric.gauge(
            "hypha.blobs.pipeline.disk", "By", "What buckets and kept values take on the disk of this node.");
    static final DeclaredMetric PIPELINE_RECEIVED = DeclaredMetric.counter(
            "hypha.blobs.pipeline.received", "By", "Bytes of buckets and kept values that this node has fetched.");

    /// For [java.util.ServiceLoader].
    public BlobsLibrary() {}

    @Override
    public String section() {
        return SECTION;
    }

    @Override
    public List<DeclaredKey> keys() {
        return List.of(
                FOLDER,
                DISK_BYTES,
                CLIENT_BYTES,
                FILE_BYTES,
                COMMON_FOLDERS,
                COMMON_BUCKET,
                STORE_SERVERS,
                PIPELINE_HEAP_BYTES,
                PIPELINE_DISK_BYTES,
                GRACE);
    }

    @Override
    public Map<String, String> check(Section section) {
        Map<String, String> values = section.values();
        Stream.of(DISK_BYTES, CLIENT_BYTES, FILE_BYTES, PIPELINE_HEAP_BYTES, PIPELINE_DISK_BYTES)
                .filter(key -> Long.parseLong(values.getOrDefault(key.text(), "0")) < 0)
                .forEach(key -> section.refuseValue(key, "at least 0"));
        Duration grace = Duration.parse(values.get(GRACE.text()));
        if (grace.compareTo(Duration.ofSeconds(1)) < 0 || grace.compareTo(Duration.ofDays(1)) > 0) {
            section.refuseValue(GRACE, "from 1s to 1d");
        }
        if (!listIn(values, COMMON_FOLDERS).map(Path::of).allMatch(Path::isAbsolute)) {
            section.refuseValue(COMMON_FOLDERS, "absolute paths");
        }
        if (!listIn(values, STORE_SERVERS).allMatch(StoreServers::isServer)) {
            section.refuse(STORE_SERVERS, "must have addresses such as https://s3.example.org:9000 without keys, or *");
        }
        try {
            var _ = bucketIn(values);
        } catch (IllegalArgumentException e) {
            section.refuse(COMMON_BUCKET, String.valueOf(e.getMessage()));
        }
        return values;
    }

    static CommonPlaces commonPlacesIn(Map<String, String> values) {
        return new CommonPlaces(
                listIn(values, COMMON_FOLDERS).map(Path::of).toList(),
                bucketIn(values),
                new StoreServers(listIn(values, STORE_SERVERS).toList()));
    }

    private static Optional<ObjectPath> bucketIn(Map<String, String> values) {
        return Optional.ofNullable(values.get(COMMON_BUCKET.text()))
                .filter(text -> !text.isEmpty())
                .map(ObjectPath::parse);
    }

    private static Stream<String> listIn(Map<String, String> values, DeclaredKey key) {
        return Stream.of(values.getOrDefault(key.text(), "").split(",", -1)).filter(each -> !each.isEmpty());
    }

    @Override
    public List<DeclaredMetric> metrics() {
        return List.of(
                STORED,
                COPIES,
                RECEIVED,
                LOADS,
                DAMAGED,
                FILES_RECEIVED,
                PIPELINE_HEAP,
                PIPELINE_DISK,
                PIPELINE_RECEIVED);
    }

    @Override
    public List<DeclaredFunction> functions() {
        return Stream.concat(
                        Stream.concat(
                                        Stream.of("offer", "write", "finish", "describe", "read", "check", "renew"),
                                        Stream.of(
                                                "read-value",
                                                "read-bucket",
                                                "keep-values",
                                                "drop-values",
                                                "copy-value"))
                                .map(name -> DeclaredFunction.named(FUNCTIONS + name)),
                        Stream.of(
                                DeclaredFunction.named(FUNCTIONS + "list").needing(DeclaredFunction.Needs.READ_STATE),
                                DeclaredFunction.named(FUNCTIONS + "remove")
                                        .needing(DeclaredFunction.Needs.ADMINISTER)))
                .map(each -> each.withoutSlot().unlisted())
                .toList();
    }
}
