package dev.hypha.stream.kafka.internal;

/// How a record names its schema: by a number, or by a GUID.
public record SchemaId(String text, boolean isGuid) {
    /// Where a registry has the schema.
    String path() {
        return (isGuid ? "/schemas/guids/" : "/schemas/ids/") + text;
    }

    @Override
    public String toString() {
        return text;
    }
}
