package dev.hypha.codec;

import dev.hypha.spi.WireException;
import java.util.Map;
import java.util.TreeMap;
import org.apache.fory.context.ReadContext;
import org.apache.fory.context.WriteContext;
import org.apache.fory.resolver.TypeResolver;

/// Reads a [TreeMap], or a [RowMap] that is written as one: with a [PaddedLength], the order that ignores case, and its
/// entries in their own order. An older node reads that as a sorted map, which finds the same keys.
@SuppressWarnings({"unchecked", "rawtypes"}) // Fory's methods take raw types
final class RowSerializer extends MapReader {
    RowSerializer(TypeResolver types) {
        super(types, TreeMap.class);
    }

    /// Writes what precedes the entries of a row, and returns these.
    static Map<?, ?> writeHeader(WriteContext context, Map<?, ?> row) {
        RowMap entries = new RowMap();
        entries.putAll((Map) row);
        if (entries.size() < row.size()) {
            throw new WireException("HYP-WIRE-002 " + row.getClass().getTypeName()
                    + " has two keys that another locale takes for one, such as an i with and without a dot;"
                    + " rename one, or copy it with " + Copy.MAP + ", which finds keys only as they are spelled");
        }
        PaddedLength.write(context.getBuffer(), entries.size());
        context.writeRef(String.CASE_INSENSITIVE_ORDER);
        return entries;
    }

    @Override
    public Map newMap(ReadContext context, boolean entryReadAlwaysAdvances) {
        boolean isRow = PaddedLength.isNext(context.getBuffer());
        Map empty = super.newMap(context, entryReadAlwaysAdvances);
        return isRow ? new RowMap() : empty;
    }
}
