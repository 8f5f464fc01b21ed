package dev.hypha.graph.internal.cluster;

import dev.hypha.graph.JobEnd;
import dev.hypha.graph.JobFile;
import dev.hypha.graph.JobResult;
import dev.hypha.graph.internal.EngineAccess;
import dev.hypha.jobs.internal.JobEnding;
import dev.hypha.jobs.internal.JobException;
import dev.hypha.jobs.internal.JobException.Kind;
import dev.hypha.jobs.internal.JobRecord;
import dev.hypha.jobs.internal.JobState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The stored form of a [JobRecord] of a graph job.
final class RecordFormat {
    private static final int VERSION = 3;

    /// The owner follows the record, with a version of its own. Earlier masters ignore it there, and would skip a
    /// record of another version.
    private static final int OWNER_VERSION = 1;

    private RecordFormat() {}

    /// Writes the stored form: a version, then fields as [DataOutputStream] writes them. Only texts differ,
    /// because their length must not be limited to 65,535 bytes: they have their length in 4 bytes, then UTF-8.
    /// The job is stored as a job file.
    static ByteBuffer write(JobRecord job) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(VERSION);
            writeText(job.id(), out);
            writeText(JobFile.json(GraphPlan.spec(job.plan())), out);
            writeText(job.state().name(), out);
            out.writeInt(job.attempt());
            out.writeInt(job.attemptsBefore());
            out.writeLong(job.submitted().toEpochMilli());
            out.writeBoolean(job.end().isPresent());
            if (job.end().isPresent()) {
                write(GraphEnding.of(job.end().get()), out);
            }
            writeOwner(job.owner(), out);
        } catch (IOException e) {
            throw new UncheckedIOException("the record of the job " + job.id() + " cannot be written", e);
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    private static void writeOwner(List<String> owner, DataOutputStream out) throws IOException {
        if (!owner.isEmpty()) {
            out.writeInt(OWNER_VERSION);
            out.writeInt(owner.size());
            for (String each : owner) {
                writeText(each, out);
            }
        }
    }

    private static List<String> readOwner(DataInputStream in) throws IOException {
        List<String> owner = new ArrayList<>();
        if (in.available() > 0) {
            int version = in.readInt();
            if (version != OWNER_VERSION) {
                throw new IOException("its owner has version " + version + "; use the release that wrote it");
            }
            for (int count = in.readInt(); count > 0; count--) {
                owner.add(readText(in));
            }
        }
        return owner;
    }

    private static void writeText(String text, DataOutputStream out) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static String readText(DataInputStream in) throws IOException {
        int length = in.readInt();
        byte[] bytes = in.readNBytes(Math.max(0, length));
        if (bytes.length != length) {
            throw new EOFException("a text of " + length + " bytes has " + bytes.length);
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static void write(JobEnd end, DataOutputStream out) throws IOException {
        writeText(end.failure(), out);
        out.writeBoolean(end.result().isPresent());
        if (end.result().isPresent()) {
            write(end.result().get(), out);
        }
    }

    private static void write(JobResult result, DataOutputStream out) throws IOException {
        out.writeLong(result.supersteps());
        out.writeLong(result.vertices());
        out.writeLong(result.edges());
        out.writeLong(result.topologyBytes());
        out.writeLong(result.bytesSent());
        out.writeInt(result.recoveries());
        out.writeInt(result.checkpoints());
        out.writeInt(result.aggregated().size());
        for (double each : result.aggregated()) {
            out.writeDouble(each);
        }
    }

    static JobRecord read(ByteBuffer stored) {
        byte[] bytes = new byte[stored.remaining()];
        stored.duplicate().get(bytes);
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            int version = in.readInt();
            if (version != VERSION) {
                throw new JobException(
                        Kind.RECORD,
                        "the record of a job has version " + version + ", and this master reads version " + VERSION
                                + "; use the release that wrote it");
            }
            return new JobRecord(
                    readText(in),
                    new GraphPlan(EngineAccess.access().storedJob(readText(in))),
                    JobState.valueOf(readText(in)),
                    in.readInt(),
                    in.readInt(),
                    Instant.ofEpochMilli(in.readLong()),
                    in.readBoolean() ? Optional.of(readEnd(in)) : Optional.empty(),
                    readOwner(in));
        } catch (IOException | IllegalArgumentException e) {
            throw new JobException(Kind.RECORD, "the record of a job cannot be read: " + e.getMessage());
        }
    }

    private static JobEnding readEnd(DataInputStream in) throws IOException {
        String failure = readText(in);
        return new GraphEnding(new JobEnd(in.readBoolean() ? Optional.of(readResult(in)) : Optional.empty(), failure));
    }

    private static JobResult readResult(DataInputStream in) throws IOException {
        long supersteps = in.readLong();
        long vertices = in.readLong();
        long edges = in.readLong();
        long topologyBytes = in.readLong();
        long bytesSent = in.readLong();
        int recoveries = in.readInt();
        int checkpoints = in.readInt();
        List<Double> aggregated = new ArrayList<>();
        for (int count = in.readInt(); count > 0; count--) {
            aggregated.add(in.readDouble());
        }
        return new JobResult(
                supersteps, vertices, edges, topologyBytes, bytesSent, aggregated, recoveries, checkpoints);
    }
}
