package dev.hypha.discovery;

import dev.hypha.discovery.DiscoveryProblem.Kind;
import dev.hypha.spi.internal.TextFiles;
import dev.hypha.transport.Backoff;
import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Reads endpoints from a file, one on each line, and watches the file for changes. A `#` starts a comment; empty lines
/// are ignored.
///
/// The path is resolved again for each reading. So it notices a file that was replaced by renaming, and a symbolic link
/// with a new target, which is how Kubernetes replaces mounted ConfigMaps. A change is used after two readings in a row
/// gave the same result, so that a program can write the file slowly. If the file has an invalid line, or does not
/// exist, the previous set is kept, and the problem is reported. It does not announce this node.
public final class FileDiscovery extends StartedOnce {
    /// The largest file, in bytes: tens of thousands of endpoints.
    public static final int SIZE_MAX = 1 << 20;

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration SETTLE = Duration.ofMillis(100);

    private final Path path;
    private final Duration interval;
    private final String source;

    private FileDiscovery(Path path, Duration interval) {
        if (!interval.isPositive()) {
            throw new IllegalArgumentException("the interval must be positive, was " + interval);
        }
        this.path = path.toAbsolutePath();
        this.interval = interval;
        this.source = "file:" + path;
    }

    /// Reads a file again when the operating system reports a change, and every five seconds, because some file
    /// systems do not report changes.
    ///
    /// @param path the file, which does not need to exist yet
    /// @return the discovery, not yet started
    public static FileDiscovery of(Path path) {
        return new FileDiscovery(path, INTERVAL);
    }

    /// Reads a file again when the operating system reports a change, and in any case after an interval.
    ///
    /// @param path the file, which does not need to exist yet
    /// @param interval the longest time until a change is noticed that the system does not report
    /// @return the discovery, not yet started
    public static FileDiscovery of(Path path, Duration interval) {
        return new FileDiscovery(path, interval);
    }

    /// Returns a new discovery with the same settings, not started.
    FileDiscovery again() {
        return new FileDiscovery(path, interval);
    }

    @Override
    void begin(Self self, Reports reports) {
        FileNotice notice = new FileNotice(path);
        Backoff backoff = new Backoff(SETTLE, INTERVAL, RandomGenerator.getDefault());
        run(source, () -> round(notice, reports), backoff, reports);
    }

    @Override
    void end() {}

    /// Waits for a reported change here, because the wait that this method returns cannot be shortened.
    private Duration round(FileNotice notice, Reports reports) throws DiscoveryFailedException, InterruptedException {
        notice.register();
        byte[] content = read();
        for (byte[] before = null; !Arrays.equals(content, before); ) {
            Thread.sleep(SETTLE);
            before = content;
            content = read();
        }
        reports.found(parse(content));
        reports.succeeded(source);
        notice.await(interval);
        return Duration.ZERO;
    }

    private byte[] read() throws DiscoveryFailedException {
        try (InputStream in = Files.newInputStream(path)) {
            byte[] content = in.readNBytes(SIZE_MAX + 1);
            if (content.length > SIZE_MAX) {
                throw unreadable("has more than " + SIZE_MAX + " bytes", "check the path");
            }
            return content;
        } catch (NoSuchFileException e) {
            throw failed(Kind.UNREACHABLE, "does not exist", "create it, or correct the path");
        } catch (IOException e) {
            throw failed(Kind.UNREACHABLE, "cannot be read: " + e, "check its permissions, and that it is a file");
        }
    }

    private Set<Candidate> parse(byte[] content) throws DiscoveryFailedException {
        String text;
        try {
            text = TextFiles.decode(content);
        } catch (CharacterCodingException e) {
            throw unreadable("is no text in UTF-8", "check the path");
        }
        Set<Candidate> candidates = new LinkedHashSet<>();
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).replaceFirst("#.*", "").strip();
            if (!line.isEmpty()) {
                candidates.add(candidate(line, i + 1));
            }
        }
        return candidates;
    }

    private Candidate candidate(String line, int number) throws DiscoveryFailedException {
        try {
            return new Candidate(Endpoint.parse(line).toString(), Optional.empty(), source);
        } catch (IllegalArgumentException e) {
            throw unreadable(
                    "line " + number + ": " + e.getMessage(),
                    "correct the line; until then the previous nodes are used");
        }
    }

    private DiscoveryFailedException unreadable(String detail, String remedy) {
        return failed(Kind.UNREADABLE, detail, remedy);
    }

    private DiscoveryFailedException failed(Kind kind, String detail, String remedy) {
        return new DiscoveryFailedException(new DiscoveryProblem(kind, source, detail, remedy));
    }

    @Override
    public String toString() {
        return source;
    }
}
