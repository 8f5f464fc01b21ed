package dev.hypha.cli.internal.run.keeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PacketTest {
    private static final byte[] FAREWELL = ("\n" + Note.FAREWELL.line() + "\n").getBytes(UTF_8);

    private final Random random = new Random(1);
    private final List<Packet> arrived = new ArrayList<>();

    @Test
    void anyBytesArriveBetweenNotesAndNoiseHoweverTheStreamIsCut() throws IOException {
        List<Packet> sent = new ArrayList<>();
        ByteArrayOutputStream wire = new ByteArrayOutputStream();
        for (int i = 0; i < 300; i++) {
            sent.add(packet(i % 10 == 0 ? Packet.DATA_MAX : random.nextInt(200)));
            sent.getLast().writeTo(wire);
            wire.write(i % 3 == 0 ? "no mail".getBytes(UTF_8) : new byte[0]);
        }
        wire.write(FAREWELL);
        ByteArrayOutputStream noise = new ByteArrayOutputStream();

        Note last = new CarrierReader(inPieces(wire.toByteArray()), arrived::add).next(noise);

        assertEquals(Note.FAREWELL, last);
        assertEquals("no mail\n".repeat(100), noise.toString(UTF_8));
        assertEquals(sent.size(), arrived.size());
        for (int i = 0; i < sent.size(); i++) {
            assertSame(sent.get(i), arrived.get(i));
        }
    }

    @Test
    void aFarewellIsFoundBehindAPacketThatIsCutAtAnyByte() throws IOException {
        byte[] whole = bytesOf(packet(300));
        for (int length = 0; length < whole.length - 1; length++) {
            assertEquals(Note.FAREWELL, readUpToFarewell(Arrays.copyOf(whole, length)));
        }
        assertEquals(List.of(), arrived);
    }

    @Test
    void aDamagedPacketIsDroppedOrUnchanged() throws IOException {
        for (int round = 0; round < 5_000; round++) {
            Packet sent = packet(random.nextInt(50));
            byte[] bytes = bytesOf(sent);
            bytes[random.nextInt(bytes.length)] = drawByte();
            arrived.clear();

            assertEquals(Note.FAREWELL, readUpToFarewell(bytes));

            arrived.forEach(each -> assertSame(sent, each));
        }
    }

    @Test
    void encryptedBytesGrowByAboutAPercent() throws IOException {
        byte[] data = new byte[Packet.DATA_MAX];
        random.nextBytes(data);
        assertTrue(bytesOf(new Packet(Packet.Kind.DATA, 1, 0, data)).length < data.length * 1.012);
    }

    private Note readUpToFarewell(byte[] before) throws IOException {
        ByteArrayOutputStream wire = new ByteArrayOutputStream();
        wire.write(before);
        wire.write(FAREWELL);
        return new CarrierReader(new ByteArrayInputStream(wire.toByteArray()), arrived::add)
                .next(OutputStream.nullOutputStream());
    }

    private Packet packet(int length) {
        byte[] data = new byte[length];
        for (int at = 0; at < length; at++) {
            data[at] = drawByte();
        }
        Packet.Kind[] kinds = Packet.Kind.values();
        return new Packet(kinds[random.nextInt(kinds.length)], random.nextInt(30), random.nextLong(), data);
    }

    /// Often one of those that are escaped, or that stand for these.
    private byte drawByte() {
        byte[] special = {'\n', '\r', 0x1b, 0x4a, 0x5b, 0};
        return random.nextBoolean() ? special[random.nextInt(special.length)] : (byte) random.nextInt();
    }

    private static byte[] bytesOf(Packet packet) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        packet.writeTo(out);
        return out.toByteArray();
    }

    private InputStream inPieces(byte[] bytes) {
        return new ByteArrayInputStream(bytes) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                return super.read(into, offset, Math.min(length, 1 + random.nextInt(5_000)));
            }
        };
    }

    private static void assertSame(Packet expected, Packet actual) {
        assertEquals(
                List.of(expected.kind(), expected.stream(), expected.position()),
                List.of(actual.kind(), actual.stream(), actual.position()));
        assertArrayEquals(expected.data(), actual.data());
    }
}
