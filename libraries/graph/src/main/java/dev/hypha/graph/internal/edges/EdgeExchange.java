package dev.hypha.graph.internal.edges;

import dev.hypha.graph.Direction;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.Partitioner;
import dev.hypha.graph.internal.Links;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets the workers read a file of edges once between them, and send each edge to those whom it concerns. Each reads a
/// range if the file allows that, and otherwise the first reads all. Every method needs all workers.
final class EdgeExchange implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(EdgeExchange.class);

    final EdgeShare share;

    /// Whether a worker gets only the edges that lead to its vertices.
    final boolean hasOnlyIncoming;

    private final EdgeReader reader;
    private final Links links;
    private final Assignment assignment;
    private final Partitioner.Division division;
    private final int[] owners;

    /// -1 for a pipe, or a file that is missing.
    private final long fileBytes;

    private SourceFingerprint ofEdges = new SourceFingerprint(0, 0, 0, 0, 0);

    EdgeExchange(EdgeReader reader, Links links, Assignment assignment, Needs needs, Partitioner.Division division)
            throws IOException {
        this.reader = reader;
        this.links = links;
        this.assignment = assignment;
        this.division = division;
        this.owners = assignment.owners().stream().mapToInt(Integer::intValue).toArray();
        this.hasOnlyIncoming = needs.direction() != Direction.BOTH && !needs.neighbours();
        this.fileBytes = Files.isRegularFile(reader.source().edges())
                ? Files.size(reader.source().edges())
                : -1;
        this.share = new EdgeShare(new InterruptibleSource(reader.source()), 3 * fileBytes / assignment.workers());
    }

    private int ownerOf(long id) {
        return owners[division.partitionOf(id)];
    }

    /// Fills the share. Returns false, on all workers alike, if each must scan the source itself.
    boolean read() throws IOException {
        if (!allSay(share.isUsable() && fileBytes >= 0)) {
            return false;
        }
        Path file = reader.source().edges();
        long changed = changeTime(file);
        if (!allHave(fileBytes) || !(allHave(changed) || allHave(checksum(file)))) {
            LOG.warn("{} differs between the workers' nodes, so each reads all of it; give each the same file", file);
            return false;
        }
        return (read(true) || (allSay(share.isUsable()) && read(false)))
                && allSay(changeTime(file) == changed && Files.size(file) == fileBytes);
    }

    private boolean allHave(long own) throws IOException {
        return NumberMail.gather(links, assignment, own).stream().allMatch(each -> each[0] == own);
    }

    private boolean allSay(boolean own) throws IOException {
        return allHave(own ? 1 : 0) && own;
    }

    private static long changeTime(Path file) throws IOException {
        return Files.getLastModifiedTime(file).to(TimeUnit.NANOSECONDS);
    }

    private static long checksum(Path file) throws IOException {
        CRC32C sum = new CRC32C();
        try (FileChannel in = FileChannel.open(file)) {
            for (ByteBuffer block = ByteBuffer.allocate(1 << 16); in.read(block) >= 0; block.clear()) {
                sum.update(block.flip());
            }
        }
        return sum.getValue();
    }

    private boolean read(boolean byRanges) throws IOException {
        share.clear();
        NumberMail mail = new NumberMail(links, assignment, share::add);
        SourceFingerprint.Recorder recorder = new SourceFingerprint.Recorder(share);
        boolean isForBoth = !hasOnlyIncoming || !share.directed();
        boolean weighted = share.weighted();
        GraphSource.EdgeConsumer sender = recorder.recording((from, to, weight) -> {
            int receiver = ownerOf(to);
            send(mail, receiver, from, to, weight, weighted);
            if (isForBoth && ownerOf(from) != receiver) {
                send(mail, ownerOf(from), from, to, weight, weighted);
            }
        });
        boolean isRead = !byRanges || PairRanges.scan(reader, assignment.worker(), assignment.workers(), sender);
        if (!byRanges && assignment.worker() == 0) {
            reader.scanEdges(sender);
        }
        mail.finish();
        SourceFingerprint own = recorder.fingerprint();
        long[] sums = new long[4];
        for (long[] each : NumberMail.gather(
                links, assignment, isRead && share.isUsable() ? 0 : 1, own.edges(), own.ends(), own.weights())) {
            Arrays.setAll(sums, at -> sums[at] + each[at]);
        }
        ofEdges = new SourceFingerprint(0, 0, sums[1], sums[2], sums[3]);
        return sums[0] == 0;
    }

    private static void send(NumberMail mail, int worker, long from, long to, double weight, boolean weighted) {
        mail.add(worker, from);
        mail.add(worker, to);
        if (weighted) {
            mail.add(worker, Double.doubleToRawLongBits(weight));
        }
    }

    /// That of the whole source.
    SourceFingerprint fingerprint(SourceFingerprint ofVertices) {
        return new SourceFingerprint(
                ofVertices.vertices(), ofVertices.ids(), ofEdges.edges(), ofEdges.ends(), ofEdges.weights());
    }

    /// Tells the owners of mirrors that these exist, since no edge may lead to them.
    void announce(long[] ids, LongConsumer own) throws IOException {
        NumberMail mail = new NumberMail(
                links,
                assignment,
                (numbers, count) -> Arrays.stream(numbers, 0, count).forEach(own));
        for (long id : ids) {
            if (ownerOf(id) != assignment.worker()) {
                mail.add(ownerOf(id), id);
            }
        }
        mail.finish();
    }

    /// Returns the number of edges that leave each own vertex.
    ///
    /// @param here for each vertex and mirror, the number of its edges that this worker has
    int[] outDegrees(LongIndex vertices, int[] here) throws IOException {
        int[] degrees = new int[here.length];
        NumberMail mail = new NumberMail(links, assignment, (numbers, count) -> {
            for (int at = 0; at < count; at += 2) {
                degrees[vertices.find(numbers[at])] += (int) numbers[at + 1];
            }
        });
        for (int vertex = 0; vertex < here.length; vertex++) {
            if (here[vertex] > 0) {
                int owner = ownerOf(vertices.key(vertex));
                mail.add(owner, vertices.key(vertex));
                mail.add(owner, here[vertex]);
            }
        }
        mail.finish();
        return degrees;
    }

    @Override
    public void close() throws IOException {
        share.close();
    }
}
