package dev.hypha.durable.internal.data;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator.Order;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;

/// The text by which a user keeps a selection of calls, so that neither a console nor the store has to.
///
/// It is `VERSION.ORDER.COUNT.MARKS`. Each [Mark] is two varints in Base64: the differences of its number, and of its
/// doubled time plus 1 for an end, to those before. It proves nothing, so rights are checked when it is used.
public final class SelectionToken {
    private static final String VERSION = "1";

    private SelectionToken() {}

    public static String write(Order order, List<Mark> marks) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        long seq = 0;
        long time = 0;
        for (Mark each : marks) {
            long flagged = each.time() * 2 + (each.ended() ? 1 : 0);
            write(each.seq() - seq, bytes);
            write(flagged - time, bytes);
            seq = each.seq();
            time = flagged;
        }
        return String.join(
                ".",
                VERSION,
                wordOf(order),
                String.valueOf(marks.size()),
                Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray()));
    }

    private static void write(long difference, ByteArrayOutputStream bytes) {
        long rest = (difference << 1) ^ (difference >> 63);
        for (; (rest >>> 7) != 0; rest >>>= 7) {
            bytes.write((int) (rest & 0x7f) | 0x80);
        }
        bytes.write((int) rest);
    }

    /// Reads a token.
    ///
    /// @throws DurableException if it is cut off, or was made for another order
    public static List<Mark> read(Order order, String token) {
        String[] parts = token.strip().split("\\.", -1);
        if (parts.length != 4 || !parts[0].equals(VERSION) || !parts[1].matches("[a-z-]{1,20}")) {
            throw unreadable();
        } else if (!parts[1].equals(wordOf(order))) {
            throw Errors.badValue("the selection was made for the order " + parts[1] + ", not for " + wordOf(order)
                    + "; select the calls again");
        }
        List<Mark> marks = new ArrayList<>();
        try {
            ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(parts[3]));
            long seq = 0;
            long time = 0;
            while (bytes.hasRemaining()) {
                seq += read(bytes);
                time += read(bytes);
                marks.add(new Mark(seq, (time & 1) == 1, time >> 1));
            }
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            throw unreadable();
        }
        if (!parts[2].equals(String.valueOf(marks.size()))) {
            throw unreadable();
        }
        return marks;
    }

    private static long read(ByteBuffer bytes) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = bytes.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return (value >>> 1) ^ -(value & 1);
            }
        }
        throw unreadable();
    }

    private static String wordOf(Order order) {
        return order.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static DurableException unreadable() {
        return Errors.badValue(
                "the selection is cut off, changed, or of a later release; pass it as it was given, or select the calls again");
    }
}
