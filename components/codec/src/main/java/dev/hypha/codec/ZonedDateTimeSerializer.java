package dev.hypha.codec;

import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import org.apache.fory.config.Config;
import org.apache.fory.context.ReadContext;
import org.apache.fory.context.WriteContext;
import org.apache.fory.memory.MemoryBuffer;
import org.apache.fory.serializer.ImmutableSerializer;
import org.apache.fory.serializer.TimeSerializers.LocalDateTimeSerializer;

/// Writes a time with its zone in the format of Fory: the local time, then the name of the zone. When clocks are put
/// back, this is ambiguous, because the same local time occurs twice.
///
/// For the second occurrence, the length of the name is written with one byte more than necessary. An older reader
/// reads the same length and uses the first occurrence.
final class ZonedDateTimeSerializer extends ImmutableSerializer<ZonedDateTime> {
    private static final int MORE = 0x80;
    private static final int VAR_INT_BYTES_MAX = 5;

    private final LocalDateTimeSerializer local;

    ZonedDateTimeSerializer(Config config) {
        super(config, ZonedDateTime.class);
        local = new LocalDateTimeSerializer(config);
    }

    @Override
    public void write(WriteContext context, ZonedDateTime value) {
        local.write(context, value.toLocalDateTime());
        String zone = value.getZone().getId();
        if (value.withEarlierOffsetAtOverlap().getOffset().equals(value.getOffset())) {
            context.writeString(zone);
        } else {
            writeWithLongLength(context.getBuffer(), zone.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    private static void writeWithLongLength(MemoryBuffer buffer, byte[] latin1) {
        for (int rest = latin1.length << 2; rest != 0; rest >>>= 7) {
            buffer.writeByte((rest & 0x7f) | MORE);
        }
        buffer.writeByte(0);
        buffer.writeBytes(latin1);
    }

    @Override
    public ZonedDateTime read(ReadContext context) {
        LocalDateTime time = local.read(context);
        boolean second = hasLongLength(context.getBuffer());
        ZonedDateTime first = ZonedDateTime.of(time, ZoneId.of(context.readString()));
        return second ? first.withLaterOffsetAtOverlap() : first;
    }

    private static boolean hasLongLength(MemoryBuffer buffer) {
        int at = 0;
        buffer.checkReadableBytes(1);
        while (buffer.getByte(buffer.readerIndex() + at) < 0 && at < VAR_INT_BYTES_MAX) {
            at++;
            buffer.checkReadableBytes(at + 1);
        }
        return at > 0 && buffer.getByte(buffer.readerIndex() + at) == 0;
    }
}
