package dev.hypha.storage.s3.internal;

import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectStoreException;
import dev.hypha.spi.internal.ObjectStoreException.Kind;
import dev.hypha.spi.internal.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/// Buckets through the AWS SDK.
public final class S3Store implements ObjectStore {
    /// The metadata by which a repeated conditional write recognizes its own object.
    private static final String WRITER = "hypha-writer";

    final Failures failures;
    final S3Client client;
    private final S3Settings settings;
    private final AwsCredentialsProvider keys;
    private final ObjectCache cache;
    private final Set<ObjectPath> writable = ConcurrentHashMap.newKeySet();
    private @Nullable Signer signer;

    /// Connects to nothing yet.
    public S3Store(S3Settings settings) {
        this.settings = settings;
        this.keys = Clients.keys(settings);
        this.failures = new Failures(settings, keys);
        this.client = Clients.of(settings, keys);
        this.cache = new ObjectCache(settings);
    }

    /// Sends a request, and returns empty if the answer has one of some statuses.
    <T> Optional<T> send(String action, ObjectPath path, Supplier<T> request, int... expected)
            throws ObjectStoreException {
        try {
            return Optional.of(request.get());
        } catch (SdkException e) {
            if (IntStream.of(expected).anyMatch(status -> Failures.has(e, status))) {
                return Optional.empty();
            }
            throw failures.of(action, path, e);
        }
    }

    /// Creates a bucket, and keeps one that exists.
    public void createBucket(String name) throws IOException {
        send(
                "CreateBucket",
                new ObjectPath(name, ""),
                () -> client.createBucket(it -> it.bucket(name)),
                Failures.CONFLICT);
    }

    @Override
    public void checkReading(ObjectPath prefix) throws IOException {
        send(
                "ListBucket",
                prefix,
                () -> client.listObjectsV2(
                        it -> it.bucket(prefix.bucket()).prefix(prefix.prefix()).maxKeys(1)));
    }

    @Override
    public void checkWriting(ObjectPath prefix) throws IOException {
        checkReading(prefix); // some stores would create a missing bucket for a write
        // The folders of days would each cost a probe.
        if (!writable.contains(prefix)
                && !writable.contains(
                        new ObjectPath(prefix.bucket(), prefix.key().replaceFirst("/?day=[^/]*$", "")))) {
            ObjectPath probe = prefix.resolve(".hypha/probe-" + UUID.randomUUID());
            byte[] content = {1};
            boolean obeys = saveIf(probe, Optional.empty(), content)
                    && !saveIf(probe, Optional.empty(), content)
                    && !saveIf(probe, Optional.of("0".repeat(32)), content)
                    && saveIf(probe, stat(probe).map(StoredObject::etag), content);
            delete(List.of(probe));
            if (!obeys) {
                throw Kind.REFUSED.because(
                        settings.server() + " ignores If-None-Match or If-Match when it writes to " + prefix
                                + ", so two workers could both commit; use a store or a version with conditional writes, and no proxy that drops these headers");
            }
            writable.add(prefix);
        }
    }

    @Override
    public void list(ObjectStore.Range range, ObjectStore.Pages pages) throws IOException {
        ObjectPath folder = range.folder();
        var answers = client.listObjectsV2Paginator(it -> it.bucket(folder.bucket())
                        .prefix(folder.prefix() + range.prefix())
                        .startAfter(range.after().isEmpty() ? null : folder.prefix() + range.after())
                        .delimiter(range.isDeep() ? null : "/")
                        .encodingType(EncodingType.URL)) // XML cannot carry the control characters that keys may have
                .iterator();
        while (answers.hasNext()) {
            var page = send("ListBucket", folder, answers::next).orElseThrow();
            pages.accept(
                    page.contents().stream()
                            .filter(each -> !each.key().endsWith("/"))
                            .map(each -> new StoredObject(
                                    new ObjectPath(folder.bucket(), each.key()), each.size(), bare(each.eTag())))
                            .toList(),
                    page.commonPrefixes().stream()
                            .map(each -> new ObjectPath(
                                    folder.bucket(), each.prefix().replaceFirst("/\\z", "")))
                            .toList());
        }
    }

    private static String bare(String etag) {
        return etag.replace("\"", "");
    }

    static String quoted(String etag) {
        return '"' + etag + '"';
    }

    private Optional<HeadObjectResponse> head(ObjectPath path) throws IOException {
        return send(
                "GetObject",
                path,
                () -> client.headObject(it -> it.bucket(path.bucket()).key(path.key())),
                Failures.MISSING);
    }

    /// Stores with real folders answer for these too, without an ETag.
    @Override
    public Optional<StoredObject> stat(ObjectPath path) throws IOException {
        return head(path)
                .filter(head -> head.eTag() != null)
                .map(head -> new StoredObject(path, head.contentLength(), bare(head.eTag())));
    }

    @Override
    public Optional<Content> load(ObjectPath path) throws IOException {
        return send(
                        "GetObject",
                        path,
                        () -> client.getObjectAsBytes(
                                it -> it.bucket(path.bucket()).key(path.key())),
                        Failures.MISSING)
                .map(got -> new Content(
                        ByteBuffer.wrap(got.asByteArrayUnsafe()),
                        bare(got.response().eTag())));
    }

    @Override
    public InputStream open(StoredObject object, long offset) {
        return new ObjectStream(this, object, offset);
    }

    ResponseInputStream<?> rest(StoredObject object, long offset) throws IOException {
        ObjectPath path = object.path();
        var body = send(
                "GetObject",
                path,
                () -> client.getObject(it -> it.bucket(path.bucket())
                        .key(path.key())
                        .ifMatch(quoted(object.etag()))
                        .range("bytes=" + offset + "-")),
                Failures.MISSING,
                Failures.OTHER_VERSION);
        // A store that is only read was not asked whether it obeys conditions.
        if (body.filter(it -> bare(it.response().eTag()).equals(object.etag())).isEmpty()) {
            body.ifPresent(ResponseInputStream::abort);
            throw Kind.CHANGED.because(
                    path + " was replaced or deleted while it was in use; run the program, the query or the job again");
        }
        if (offset > 0 && body.orElseThrow().response().contentRange() == null) {
            body.orElseThrow().abort();
            throw Kind.REFUSED.because(
                    settings.server() + " ignores the header Range for " + path + "; use no proxy that drops it");
        }
        return body.orElseThrow();
    }

    @Override
    public void save(ObjectPath path, byte[] content) throws IOException {
        send(
                "PutObject",
                path,
                () -> client.putObject(
                        it -> it.bucket(path.bucket())
                                .key(path.key())
                                .overrideConfiguration(Bodies.options(settings, content, content.length)),
                        Bodies.of(content, content.length)));
    }

    @Override
    public boolean saveIf(ObjectPath path, Optional<String> etag, byte[] content) throws IOException {
        String writer = UUID.randomUUID().toString();
        return send(
                                "PutObject",
                                path,
                                () -> client.putObject(
                                        it -> {
                                            it.bucket(path.bucket())
                                                    .key(path.key())
                                                    .metadata(Map.of(WRITER, writer))
                                                    .overrideConfiguration(
                                                            Bodies.options(settings, content, content.length));
                                            etag.ifPresentOrElse(
                                                    known -> it.ifMatch(quoted(known)), () -> it.ifNoneMatch("*"));
                                        },
                                        Bodies.of(content, content.length)),
                                Failures.MISSING,
                                Failures.OTHER_VERSION)
                        .isPresent()
                || head(path)
                        .filter(head -> head.metadata().containsValue(writer))
                        .isPresent();
    }

    @Override
    public void copy(ObjectPath from, ObjectPath to) throws IOException {
        send(
                "PutObject",
                to,
                () -> client.copyObject(it -> it.sourceBucket(from.bucket())
                        .sourceKey(from.key())
                        .destinationBucket(to.bucket())
                        .destinationKey(to.key())));
    }

    @Override
    public void copy(StoredObject from, ObjectPath to) throws IOException {
        new ObjectCopy(this, from, to).make();
    }

    /// Deleting many in one request needs a checksum, on whose kind the stores disagree.
    @Override
    public void delete(Collection<ObjectPath> paths) throws IOException {
        Parallel.forEach(
                paths,
                path -> send(
                        "DeleteObject",
                        path,
                        () -> client.deleteObject(it -> it.bucket(path.bucket()).key(path.key())),
                        Failures.MISSING));
    }

    @Override
    public Upload begin(ObjectPath path) throws IOException {
        return new Upload(
                path,
                send(
                                "PutObject",
                                path,
                                () -> client.createMultipartUpload(
                                        it -> it.bucket(path.bucket()).key(path.key())))
                        .orElseThrow()
                        .uploadId(),
                List.of());
    }

    @Override
    public Upload append(Upload upload, byte[] bytes, int length) throws IOException {
        ObjectPath path = upload.path();
        String etag = send(
                        "PutObject",
                        path,
                        () -> client.uploadPart(
                                it -> it.bucket(path.bucket())
                                        .key(path.key())
                                        .uploadId(upload.id())
                                        .partNumber(upload.parts().size() + 1)
                                        .overrideConfiguration(Bodies.options(settings, bytes, length)),
                                Bodies.of(bytes, length)))
                .orElseThrow()
                .eTag();
        return new Upload(
                path,
                upload.id(),
                Stream.concat(upload.parts().stream(), Stream.of(etag)).toList());
    }

    @Override
    public boolean complete(Upload upload) throws IOException {
        ObjectPath path = upload.path();
        List<CompletedPart> parts = IntStream.range(0, upload.parts().size())
                .mapToObj(each -> CompletedPart.builder()
                        .partNumber(each + 1)
                        .eTag(upload.parts().get(each))
                        .build())
                .toList();
        return send(
                        "PutObject",
                        path,
                        () -> client.completeMultipartUpload(it -> it.bucket(path.bucket())
                                .key(path.key())
                                .uploadId(upload.id())
                                .multipartUpload(all -> all.parts(parts))),
                        Failures.MISSING)
                .isPresent();
    }

    @Override
    public void abort(Upload upload) throws IOException {
        ObjectPath path = upload.path();
        send(
                "AbortMultipartUpload",
                path,
                () -> client.abortMultipartUpload(
                        it -> it.bucket(path.bucket()).key(path.key()).uploadId(upload.id())),
                Failures.MISSING);
    }

    @Override
    public List<Upload> uploads(ObjectPath path) throws IOException {
        return uploads(path, path.key()).stream()
                .filter(each -> each.path().equals(path))
                .toList();
    }

    @Override
    public List<Upload> uploadsBelow(ObjectPath prefix) throws IOException {
        return uploads(prefix, prefix.prefix());
    }

    private List<Upload> uploads(ObjectPath path, String prefix) throws IOException {
        return send(
                        "ListBucketMultipartUploads",
                        path,
                        () -> client.listMultipartUploads(
                                it -> it.bucket(path.bucket()).prefix(prefix)))
                .orElseThrow()
                .uploads()
                .stream()
                .map(each -> new Upload(new ObjectPath(path.bucket(), each.key()), each.uploadId(), List.of()))
                .toList();
    }

    private synchronized Signer signer() {
        if (signer == null) {
            signer = new Signer(settings, keys);
        }
        return signer;
    }

    @Override
    public URI signGet(ObjectPath path) throws IOException {
        return send("GetObject", path, () -> signer().get(path)).orElseThrow();
    }

    @Override
    public URI signPut(ObjectPath path) throws IOException {
        return send("PutObject", path, () -> signer().put(path)).orElseThrow();
    }

    @Override
    public URI signPut(Upload upload, int part) throws IOException {
        return send("PutObject", upload.path(), () -> signer().put(upload, part))
                .orElseThrow();
    }

    @Override
    public String trustedRoots() throws IOException {
        Optional<Path> file = settings.path(S3Library.TRUST_FILE);
        return file.isPresent() ? Clients.certificatesIn(file.get()) : "";
    }

    @Override
    public long copiedBytesMax() {
        return cache.limit();
    }

    @Override
    public ObjectCopies copies(List<StoredObject> objects) throws IOException {
        return cache.lend(objects, this);
    }

    @Override
    public String toString() {
        return settings.server();
    }
}
