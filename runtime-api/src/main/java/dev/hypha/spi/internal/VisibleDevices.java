package dev.hypha.spi.internal;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The GPUs that a node may use. CUDA reads the variable of a child as numbers of the machine, and not of its parent's
/// selection, so units are translated.
///
/// @param listed the node's own value of [#VARIABLE]
public record VisibleDevices(Optional<String> listed) {
    /// CUDA's name.
    public static final String VARIABLE = "CUDA_VISIBLE_DEVICES";

    /// Those that this process was started with.
    public static VisibleDevices ofThisProcess() {
        return new VisibleDevices(Optional.ofNullable(System.getenv(VARIABLE)));
    }

    /// The value of the variable for some units of a resource.
    public String select(String resource, List<Integer> units) {
        return units.stream().map(each -> device(resource, each)).collect(Collectors.joining(","));
    }

    private String device(String resource, int unit) {
        if (listed.isEmpty()) {
            return Integer.toString(unit);
        }
        String[] devices = listed.get().split(",", -1);
        if (unit >= devices.length || devices[unit].isBlank()) {
            throw new IllegalStateException("HYP-PROC-004 the node has no device for unit " + unit + " of " + resource
                    + ", because it was started with " + VARIABLE + "='" + listed.get()
                    + "'; declare only as many of " + resource + " as that lists");
        }
        return devices[unit].strip();
    }
}
