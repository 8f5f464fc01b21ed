package dev.hypha.coordination.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Entry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;

/// Leaves in the folder of a stopped member what a power cut can: writes that were not synced yet, of which any part
/// has reached the disk. It changes nothing that was synced.
final class PowerCut {
    static final int SECTOR = 512;

    private PowerCut() {}

    /// Entries that follow the log's last one, as Ratis writes them. Each has one command that changes nothing.
    static byte[] entries(long term, long firstIndex, int... commandsOfEach) throws IOException {
        byte[] tick = Entry.CODEC.encode(new Entry(Entry.Origin.NONE, new Entry.Stamp(0, 0), new Command.Tick()));
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < commandsOfEach.length; i++) {
            ByteArrayOutputStream frame = new ByteArrayOutputStream();
            LogEntryProto.newBuilder()
                    .setTerm(term)
                    .setIndex(firstIndex + i)
                    .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                            .setLogData(RatisMachine.entryOf(Collections.nCopies(commandsOfEach[i], tick))
                                    .getContent()))
                    .build()
                    .writeDelimitedTo(frame);
            CRC32C checksum = new CRC32C();
            checksum.update(frame.toByteArray());
            frame.write(ByteBuffer.allocate(4).putInt((int) checksum.getValue()).array());
            frame.writeTo(all);
        }
        return all.toByteArray();
    }

    /// Hits the log, the snapshots and the small files of all groups of a member.
    static void hit(Path member, Random random) throws IOException {
        leaveUnfinished(member.resolve("member"), member.resolve("member.new"), random);
        for (Path group : groupsOf(member)) {
            for (String name : List.of("raft-meta", "raft-meta.conf")) {
                leaveUnfinished(group.resolve("current/" + name), group.resolve("current/" + name + ".tmp"), random);
            }
            Path anyBytes = group.resolve("current/raft-meta");
            leaveUnfinished(anyBytes, group.resolve("sm/snapshot.new"), random);
            leaveUnfinished(anyBytes, group.resolve("sm/snapshot.9_999999.md5.tmp"), random);
            Files.writeString(group.resolve("sm/snapshot.9_999998.md5"), "0".repeat(32) + " *snapshot.9_999998\n");
            Files.write(group.resolve("in_use.lock"), new byte[random.nextInt(8)]);
            if (random.nextBoolean()) { // its later updates were dropped
                Files.deleteIfExists(group.resolve("synced"));
            }
            new SyncedMark(group).write(-1);
            hitLog(group, random);
        }
    }

    static List<Path> groupsOf(Path member) throws IOException {
        try (Stream<Path> files = Files.walk(member)) {
            return files.filter(each -> each.endsWith("current"))
                    .map(Path::getParent)
                    .sorted()
                    .toList();
        }
    }

    private static void leaveUnfinished(Path model, Path file, Random random) throws IOException {
        byte[] whole = Files.exists(model) ? Files.readAllBytes(model) : new byte[0];
        byte[] torn = Arrays.copyOf(whole, random.nextInt(whole.length + 1));
        Files.write(file, random.nextBoolean() ? torn : Arrays.copyOf(torn, whole.length));
    }

    /// The first new entry never survives, because another member may have a real one with its index.
    private static void hitLog(Path group, Random random) throws IOException {
        List<Path> files = SegmentFile.listIn(group);
        if (files.isEmpty()) {
            return;
        }
        Path file = files.getLast();
        SegmentFile last = new SegmentFile(file);
        byte[] synced = Arrays.copyOf(Files.readAllBytes(file), last.wholeBytes());
        int commands = 1 + random.nextInt(200);
        byte[] unsynced = entries(1, last.nextIndex(), commands, 1, 60);
        int vital = entries(1, last.nextIndex(), commands).length - Integer.BYTES - 1;
        if (!SegmentFile.isOpen(file) || synced.length == 0 || (!last.entries().isEmpty() && random.nextInt(3) == 0)) {
            // Ratis has begun the next file, and the new name of the full one is lost.
            file = file.resolveSibling("log_inprogress_" + last.nextIndex());
            unsynced = join("RaftLog1".getBytes(UTF_8), unsynced, 0);
            synced = new byte[0];
        }
        byte[] whole = join(synced, unsynced, 3000);
        int point = synced.length + random.nextInt(vital);
        switch (random.nextInt(3)) {
            case 0 -> whole = Arrays.copyOf(whole, point);
            case 1 -> Arrays.fill(whole, point, whole.length, (byte) 0);
            default -> {
                int sector = point / SECTOR * SECTOR;
                Arrays.fill(whole, Math.max(synced.length, sector), sector + SECTOR, (byte) 0);
            }
        }
        Files.write(file, whole);
    }

    static byte[] join(byte[] first, byte[] second, int zeros) {
        return ByteBuffer.allocate(first.length + second.length + zeros)
                .put(first)
                .put(second)
                .array();
    }
}
