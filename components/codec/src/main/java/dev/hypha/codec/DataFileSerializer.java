package dev.hypha.codec;

import dev.hypha.DataFile;
import dev.hypha.spi.internal.DataFiles;
import org.apache.fory.config.Config;
import org.apache.fory.context.ReadContext;
import org.apache.fory.context.WriteContext;
import org.apache.fory.serializer.ImmutableSerializer;

/// Writes a file as the text that [DataFiles] gives it, however deep it lies.
final class DataFileSerializer extends ImmutableSerializer<DataFile> {
    DataFileSerializer(Config config) {
        super(config, DataFile.class);
    }

    @Override
    public void write(WriteContext context, DataFile value) {
        context.writeString(DataFiles.write(value));
    }

    @Override
    public DataFile read(ReadContext context) {
        return DataFiles.read(context.readString());
    }
}
