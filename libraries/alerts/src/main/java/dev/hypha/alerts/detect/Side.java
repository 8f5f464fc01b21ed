package dev.hypha.alerts.detect;

import java.util.ArrayList;
import java.util.List;

/// The high or the low values of a feature.
///
/// @param index its place in [#ALL]
/// @param sign 1 or -1, so that a larger product is always more extreme
record Side(int index, Feature feature, int sign) {
    static final List<Side> ALL = all();

    private static List<Side> all() {
        List<Side> all = new ArrayList<>();
        for (Feature feature : Feature.ALL) {
            all.add(new Side(all.size(), feature, 1));
            if (feature.kind.hasTwoSides()) {
                all.add(new Side(all.size(), feature, -1));
            }
        }
        return List.copyOf(all);
    }

    static Side of(Feature feature, int sign) {
        return ALL.stream()
                .filter(it -> it.feature == feature && it.sign == sign)
                .findFirst()
                .orElseThrow();
    }
}
