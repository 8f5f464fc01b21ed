package dev.hypha.coordination.ratis;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.ReleasedCheckpoints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The log of a released member gets three more entries, which were never synced. Ratis' own reader judges the repair.
class LogRepairTest {
    private Path group;
    private Path file;
    private byte[] synced;
    private List<LogEntryProto> acknowledged;
    private byte[] whole;
    private int written;

    @BeforeEach
    void unpack(@TempDir Path folder) throws IOException {
        ReleasedCheckpoints.unpack(getClass(), "cf31f80/member.zip", folder);
        group = PowerCut.groupsOf(folder).getLast();
        file = SegmentFile.listIn(group).getLast();
        acknowledged = readByRatis();
        synced = Arrays.copyOf(Files.readAllBytes(file), new SegmentFile(file).wholeBytes());
        byte[] unsynced = PowerCut.entries(1, acknowledged.getLast().getIndex() + 1, 1, 45, 1);
        whole = PowerCut.join(synced, unsynced, PowerCut.SECTOR);
        written = synced.length + unsynced.length;
        new SyncedMark(group).write(acknowledged.getLast().getIndex());
    }

    private List<LogEntryProto> readByRatis() throws IOException {
        List<LogEntryProto> entries = new ArrayList<>();
        LogSegment.readSegmentFile(
                file.toFile(),
                LogSegmentPath.matchLogSegment(file).getStartEnd(),
                SizeInBytes.ONE_MB,
                CorruptionPolicy.EXCEPTION,
                null,
                entries::add);
        return entries;
    }

    private void assertReturns(byte[] content, String what) throws IOException {
        Files.write(file, content);
        LogRepair.repair(group);
        assertEquals(acknowledged, assertDoesNotThrow(this::readByRatis, what).subList(0, acknowledged.size()), what);
    }

    private void assertStays(byte[] content, String what) throws IOException {
        Files.write(file, content);
        assertEquals(List.of(), LogRepair.repair(group), what);
        assertArrayEquals(content, Files.readAllBytes(file), what);
    }

    private byte[] zeroed(int from, int to) {
        byte[] content = whole.clone();
        Arrays.fill(content, from, Math.min(to, whole.length), (byte) 0);
        return content;
    }

    @Test
    void writeThatEndsAtAnyByteLosesNothingAcknowledged() throws IOException {
        Random random = new Random(31);
        for (int point = synced.length; point <= written; point++) {
            byte[] content = zeroed(point, whole.length);
            int kind = random.nextInt(4);
            if (kind == 0) {
                content = Arrays.copyOf(whole, point);
            } else if (kind == 1) {
                content[point] = (byte) random.nextInt();
            }
            assertReturns(content, "kind " + kind + " at byte " + point);
        }
        assertEquals(acknowledged.size() + 3, readByRatis().size());
    }

    @Test
    void anySectorsMayBeDropped() throws IOException {
        whole = PowerCut.join(synced, PowerCut.entries(1, acknowledged.getLast().getIndex() + 1, 1, 90, 1, 60, 1), 0);
        int first = synced.length / PowerCut.SECTOR;
        int sectors = whole.length / PowerCut.SECTOR - first + 1;
        for (int dropped = 0; dropped < 1 << sectors; dropped++) {
            byte[] content = whole.clone();
            for (int position = synced.length; position < content.length; position++) {
                if ((dropped >> (position / PowerCut.SECTOR - first) & 1) == 1) {
                    content[position] = 0;
                }
            }
            assertReturns(content, "without the sectors " + Integer.toBinaryString(dropped));
        }
    }

    @Test
    void damageToAcknowledgedEntriesIsNeverCutOff() throws IOException {
        Random random = new Random(31);
        for (int point = 0; point < synced.length; point++) {
            byte[] content = whole.clone();
            content[point] = (byte) (content[point] ^ (1 << random.nextInt(8)));
            assertStays(content, "a bit of byte " + point);
        }
        assertStays(zeroed(0, PowerCut.SECTOR), "the first sector");
        byte[] lastOne = zeroed(synced.length, whole.length);
        lastOne[synced.length - 10]++;
        assertStays(lastOne, "the last entry, which is known to have been on the disk");
    }

    @Test
    void withoutAMarkOnlyTheLastEntryIsCutOff() throws IOException {
        Files.delete(group.resolve("synced"));
        assertStays(zeroed(synced.length, (synced.length / PowerCut.SECTOR + 1) * PowerCut.SECTOR), "a hole");
        assertReturns(zeroed(written - 9, written), "the end");
    }

    @Test
    void markKeepsItsFormatAndNeverFalls() throws IOException {
        Path fixture = Path.of("src/test/resources/synced-1");
        new SyncedMark(group).write(1234);
        new SyncedMark(group).write(7);
        assertEquals(Files.readString(fixture), Files.readString(group.resolve("synced")));
        assertEquals(OptionalLong.of(1234), new SyncedMark(group).read());
        Files.writeString(group.resolve("synced"), Files.readString(fixture).replace("1234", "1235"));
        assertEquals(OptionalLong.empty(), new SyncedMark(group).read());
    }
}
