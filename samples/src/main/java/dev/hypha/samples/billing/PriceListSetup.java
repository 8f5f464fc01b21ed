package dev.hypha.samples.billing;

import dev.hypha.spi.NodeSetup;
import java.time.Duration;

/// Gives each worker its object. `hypha node` finds this class by `META-INF/services/dev.hypha.spi.NodeSetup`.
public final class PriceListSetup implements NodeSetup {
    @Override
    public void setUp(Node node) {
        node.bind(PriceList.class, new PriceList(Duration.ofMillis(5)));
    }
}
