package example.units;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Version 2 of the unit of `hypha sample units`. Its package is not Hypha's, which a unit would take from the node.
public final class Prices {
    private static final int VERSION = 2;

    private Prices() {}

    /// A sum, and the versions that have contributed to it.
    public record Total(long cents, Set<Integer> versions) {}

    /// Adds up a basket, with a call for each article.
    @DistributedFunction
    public static Total basket(List<String> articles) throws InterruptedException {
        long cents = 0;
        Set<Integer> versions = new TreeSet<>(Set.of(VERSION));
        for (String article : articles) {
            Total price = TaskContext.current().runtime().spawn(PricesCalls.article(article)).join();
            cents += price.cents();
            versions.addAll(price.versions());
        }
        return new Total(cents, versions);
    }

    /// An article costs a tenth less than in version 1.
    @DistributedFunction
    public static Total article(String article) {
        return new Total(90L * article.length(), Set.of(VERSION));
    }
}
