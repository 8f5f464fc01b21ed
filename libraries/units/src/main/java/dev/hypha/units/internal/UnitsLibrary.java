package dev.hypha.units.internal;

import dev.hypha.spi.internal.DeclaredFunction;
import dev.hypha.spi.internal.DeclaredFunction.Needs;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.DeclaredKey.Kind;
import dev.hypha.spi.internal.DeclaredMetric;
import dev.hypha.spi.internal.Library;
import dev.hypha.spi.internal.Section;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The section `units` of the configuration, its metrics and its functions.
public final class UnitsLibrary implements Library {
    static final String SECTION = "units";
    static final String FUNCTIONS = "dev.hypha.units.";

    /// Ed25519 in the encoding of X.509 and Base64.
    static final String PUBLIC_KEY = "MCowBQYDK2VwAyEA[A-Za-z0-9+/]{43}=";

    static final DeclaredKey TRUSTED_KEYS = new DeclaredKey(
            "units.trusted-keys", Kind.LIST, "", "The public keys whose code this worker runs; without one, none.");
    static final DeclaredKey FOLDER = new DeclaredKey(
            "units.folder", Kind.PATH, "", "Where the worker keeps units over restarts; by default nowhere.");
    static final DeclaredKey DISK_BYTES = new DeclaredKey(
            "units.disk-bytes", Kind.SIZE, "5000000000", "How much the files of all versions may take.");
    static final DeclaredKey KEEP_LOADED = new DeclaredKey(
            "units.keep-loaded",
            Kind.DURATION,
            "1m",
            "How long a version that is not active stays loaded without calls.");

    static final DeclaredKey START_WAIT = new DeclaredKey(
            "units.start-wait",
            Kind.DURATION,
            "20s",
            "How long a worker that starts waits for the registers, before it serves the units on its disk.");

    static final DeclaredMetric LOADED =
            DeclaredMetric.gauge("hypha.units.loaded", "{version}", "Versions of units that this worker has loaded.");
    static final DeclaredMetric FAILED =
            DeclaredMetric.gauge("hypha.units.failed", "{version}", "Versions of units that this worker cannot load.");
    static final DeclaredMetric CALLS = DeclaredMetric.counter(
                    "hypha.units.calls", "{call}", "Calls that have begun in each version on this worker.")
            .by("hypha.unit");
    static final DeclaredMetric STORED =
            DeclaredMetric.gauge("hypha.units.stored", "By", "What the files of units take on this worker.");
    static final DeclaredMetric REFUSED = DeclaredMetric.counter(
            "hypha.units.refused", "{request}", "Changes to units that this worker has refused.");

    /// For [java.util.ServiceLoader].
    public UnitsLibrary() {}

    @Override
    public String section() {
        return SECTION;
    }

    @Override
    public List<DeclaredKey> keys() {
        return List.of(TRUSTED_KEYS, FOLDER, DISK_BYTES, KEEP_LOADED, START_WAIT);
    }

    @Override
    public Map<String, String> check(Section section) {
        Map<String, String> values = section.values();
        if (!values.getOrDefault(TRUSTED_KEYS.text(), "").matches("(" + PUBLIC_KEY + ",?)*")) {
            section.refuse(TRUSTED_KEYS, "takes the public keys that 'hypha unit keygen' prints; they begin with MCow");
        }
        if (Long.parseLong(values.get(DISK_BYTES.text())) < 0) {
            section.refuseValue(DISK_BYTES, "at least 0");
        }
        return values;
    }

    @Override
    public List<DeclaredMetric> metrics() {
        return List.of(LOADED, FAILED, CALLS, STORED, REFUSED);
    }

    @Override
    public List<DeclaredFunction> functions() {
        return Stream.of(
                        needing(Needs.ADMINISTER, "state", "propose", "prepare", "check", "users", "commit", "apply"),
                        needing(Needs.ADMINISTER, "lease", "output", "end"),
                        needing(Needs.CALL, "put", "send", "exchange"),
                        needing(Needs.READ_STATE, "status"))
                .flatMap(each -> each)
                .toList();
    }

    private static Stream<DeclaredFunction> needing(Needs permission, String... names) {
        return Stream.of(names)
                .map(name -> DeclaredFunction.named(FUNCTIONS + name)
                        .needing(permission)
                        .withoutSlot()
                        .unlisted());
    }
}
