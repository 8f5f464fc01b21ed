package dev.hypha.storage.s3.internal;

import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.DeclaredKey.Kind;
import dev.hypha.spi.internal.DeclaredMetric;
import dev.hypha.spi.internal.Library;
import dev.hypha.spi.internal.Section;
import java.util.List;
import java.util.Map;

/// The section `s3` of the configuration.
public final class S3Library implements Library {
    static final String SECTION = "s3";

    static final DeclaredKey ENDPOINT =
            new DeclaredKey("s3.endpoint", Kind.TEXT, "", "The server of buckets, if it is not Amazon's.");
    static final DeclaredKey REGION =
            new DeclaredKey("s3.region", Kind.TEXT, "us-east-1", "The region of the buckets.");
    static final DeclaredKey PATH_STYLE = new DeclaredKey(
            "s3.path-style",
            Kind.FLAG,
            "",
            "Requests name the bucket in their path, and not in the host. If not set, they do so with an endpoint.");
    static final DeclaredKey KEYS_FILE = new DeclaredKey(
            "s3.keys-file",
            Kind.PATH,
            "",
            "A file with aws_access_key_id and aws_secret_access_key. Changes need no restart.");
    static final DeclaredKey FIND_ROLE = new DeclaredKey(
            "s3.find-role",
            Kind.FLAG,
            "false",
            "The AWS SDK looks for keys: in variables and profiles, then the role of the pod or machine.");
    static final DeclaredKey TRUST_FILE =
            new DeclaredKey("s3.trust-file", Kind.PATH, "", "The trusted root certificates for the server, in PEM.");
    static final DeclaredKey INSECURE =
            new DeclaredKey("s3.insecure", Kind.FLAG, "false", "Allows an endpoint with http beyond loopback.");
    static final DeclaredKey TIMEOUT = new DeclaredKey(
            "s3.timeout", Kind.DURATION, "30s", "How long the server may be silent before a request is repeated.");
    static final DeclaredKey CACHE_FOLDER = new DeclaredKey(
            "s3.cache-folder",
            Kind.PATH,
            "",
            "Where queries and graph jobs keep copies of objects; by default the folder of temporary files.");
    static final DeclaredKey CACHE_BYTES =
            new DeclaredKey("s3.cache-bytes", Kind.SIZE, "10000000000", "The most bytes of those copies.");

    static final DeclaredMetric REQUESTS = DeclaredMetric.counter(
                    "hypha.s3.requests",
                    "{request}",
                    "Requests of the node's process to the store of buckets, including repeated ones.")
            .by("hypha.s3.operation");

    /// For [java.util.ServiceLoader].
    public S3Library() {}

    @Override
    public String section() {
        return SECTION;
    }

    @Override
    public List<DeclaredKey> keys() {
        return List.of(
                ENDPOINT,
                REGION,
                PATH_STYLE,
                KEYS_FILE,
                FIND_ROLE,
                TRUST_FILE,
                INSECURE,
                TIMEOUT,
                CACHE_FOLDER,
                CACHE_BYTES);
    }

    @Override
    public Map<String, String> check(Section section) {
        new S3Settings(section.values()).check(section::refuse);
        return section.values();
    }

    @Override
    public List<DeclaredMetric> metrics() {
        return List.of(REQUESTS);
    }

    @Override
    public void prepare(Map<String, String> values) {
        CurrentStore.use(new S3Settings(values));
    }

    @Override
    public List<String> quietLoggers() {
        return List.of("software.amazon.awssdk", "org.apache.hc");
    }
}
