package dev.hypha.stream.internal.files.values;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.UTF8JsonGenerator;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.datatype.jsr310.ser.InstantSerializer;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/// Writes what `Instant.toString()` gives without its formatter, which would cost more than the rest of an event.
final class InstantWriter extends JsonSerializer<Instant> implements ContextualSerializer {
    private static final byte[] FORM = "0000-00-00T00:00:00.000000000Z".getBytes(UTF_8);
    private static final int SECONDS_END = 19;
    private static final int DAY = 86_400;
    private static final long YEAR_10000 =
            Instant.parse("+10000-01-01T00:00:00Z").getEpochSecond();

    /// A field with a `@JsonFormat` is left to Jackson.
    @Override
    public JsonSerializer<?> createContextual(SerializerProvider provider, @Nullable BeanProperty field)
            throws JsonMappingException {
        return field == null || field.getAnnotation(JsonFormat.class) == null
                ? this
                : InstantSerializer.INSTANCE.createContextual(provider, field);
    }

    @Override
    public void serialize(Instant time, JsonGenerator out, SerializerProvider provider) throws IOException {
        long seconds = time.getEpochSecond();
        // The generators of trees take no bytes.
        if (seconds < 0 || seconds >= YEAR_10000 || !(out instanceof UTF8JsonGenerator)) {
            out.writeString(time.toString());
            return;
        }
        LocalDate date = LocalDate.ofEpochDay(seconds / DAY);
        int second = (int) (seconds % DAY);
        int nanos = time.getNano();
        byte[] text = FORM.clone();
        put(date.getYear(), text, 4);
        put(date.getMonthValue(), text, 7);
        put(date.getDayOfMonth(), text, 10);
        put(second / 3600, text, 13);
        put(second / 60 % 60, text, 16);
        put(second % 60, text, SECONDS_END);
        int decimals = nanos == 0 ? 0 : nanos % 1_000_000 == 0 ? 3 : nanos % 1000 == 0 ? 6 : 9;
        int end = decimals == 0 ? SECONDS_END : SECONDS_END + 1 + decimals;
        put(decimals == 3 ? nanos / 1_000_000 : decimals == 6 ? nanos / 1000 : nanos, text, end);
        text[end] = 'Z';
        out.writeRawUTF8String(text, 0, end + 1);
    }

    /// Writes a number over the zeros before a position.
    private static void put(int number, byte[] text, int end) {
        for (int rest = number, at = end - 1; rest > 0; rest /= 10, at--) {
            text[at] = (byte) ('0' + rest % 10);
        }
    }
}
