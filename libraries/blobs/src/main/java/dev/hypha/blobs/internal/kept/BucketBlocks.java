package dev.hypha.blobs.internal.kept;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The elements of one bucket that were written together: a byte for their form, and then their number and each string,
/// or a list in the form of the codec. Strings do without the codec, whose start takes a short job's time.
final class BucketBlocks {
    private static final byte STRINGS = 1;
    private static final byte LIST = 2;

    private BucketBlocks() {}

    static void write(List<@Nullable Object> elements, WireWriter out) {
        if (!elements.stream().allMatch(String.class::isInstance)) {
            out.writeByte(LIST);
            out.writeValue(elements);
            return;
        }
        out.writeByte(STRINGS);
        out.writeVarInt(elements.size());
        for (@Nullable Object each : elements) {
            out.writeString((String) each);
        }
    }

    static List<?> read(ByteBuffer block, ValueCodec codec) {
        WireReader in = new WireReader(codec, block);
        byte form = in.readByte();
        if (form == LIST && in.readValue() instanceof List<?> elements) {
            return elements;
        } else if (form != STRINGS) {
            throw new WireException("HYP-WIRE-001 a block of a bucket has the unknown form " + form);
        }
        int count = in.readVarInt();
        List<String> strings = new ArrayList<>(Math.clamp(count, 0, in.remaining()));
        for (int i = 0; i < count; i++) {
            strings.add(in.readText());
        }
        return strings;
    }
}
