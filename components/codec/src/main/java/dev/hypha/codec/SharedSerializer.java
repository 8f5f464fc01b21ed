package dev.hypha.codec;

import dev.hypha.Shared;
import dev.hypha.spi.SharedValues;
import dev.hypha.spi.WireException;
import org.apache.fory.config.Config;
import org.apache.fory.context.ReadContext;
import org.apache.fory.context.WriteContext;
import org.apache.fory.serializer.ImmutableSerializer;

/// Writes a reference to a shared value as its key, however deep it lies, unless it is about to be stored.
final class SharedSerializer extends ImmutableSerializer<Shared<?>> {
    @SuppressWarnings("unchecked") // class objects have no type arguments
    SharedSerializer(Config config) {
        super(config, (Class<Shared<?>>) (Class<?>) Shared.class);
    }

    @Override
    public void write(WriteContext context, Shared<?> value) {
        if (SharedValues.STORING.isBound()) {
            throw new WireException(
                    "HYP-SHARE-004 a durable call or remember cannot store a Shared, as the value ends with"
                            + " its share; pass the path or id of the data, and load it in the function");
        }
        context.writeString(value.key());
    }

    @Override
    public Shared<?> read(ReadContext context) {
        return new Shared<>(context.readString());
    }
}
