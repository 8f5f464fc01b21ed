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
        PaddedLength.write(buffer, latin1.length << 2);
        buffer.writeBytes(latin1);
    }

    @Override
    public ZonedDateTime read(ReadContext context) {
        LocalDateTime time = local.read(context);
        boolean second = PaddedLength.isNext(context.getBuffer());
        ZonedDateTime first = ZonedDateTime.of(time, ZoneId.of(context.readString()));
        return second ? first.withLaterOffsetAtOverlap() : first;
    }
}
