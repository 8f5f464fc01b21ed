package dev.hypha.build.extension;

import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The part of the [GateRecord] that lists the classes of a module which have failed when they last ran. No edit
/// changes its key.
final class FailedClasses {
    private final GateRecord record;
    private final String key;

    FailedClasses(GateRecord record, SourceModule module) {
        this.record = record;
        key = new Hash().add("failed").add(module.folder()).hex();
    }

    Set<String> read() {
        return record.read(key).keySet();
    }

    void write(Set<String> classes) {
        Map<String, String> values = classes.stream().collect(Collectors.toMap(Function.identity(), name -> ""));
        record.write(key, values);
    }
}
