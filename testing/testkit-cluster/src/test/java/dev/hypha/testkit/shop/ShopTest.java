package dev.hypha.testkit.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.NodeInfo;
import dev.hypha.RetryPolicy;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTest;
import dev.hypha.testkit.cluster.Faults;
import dev.hypha.testkit.cluster.TestCluster;
import java.util.List;

class ShopTest {
    @DistributedFunction(idempotent = true)
    static int price(String article) {
        return 10 * article.length() + 2;
    }

    @ClusterTest(nodes = 3)
    void priceSurvivesTheLossOfANode(DistributedRuntime client, Faults faults) throws InterruptedException {
        faults.kill("node-2");
        Call<Integer> price = ShopTestCalls.price("book").retrying(RetryPolicy.upTo(3));
        assertEquals(42, client.spawn(price).join());
    }

    @ClusterTest(nodes = 3, seed = 7)
    void partitionHeals(TestCluster cluster, DistributedRuntime client, Faults faults) throws InterruptedException {
        faults.partition(List.of("client", "node-1", "node-2"), List.of("node-3"));
        cluster.awaitSeen("client", "node-3", NodeInfo.State.CONNECTING);
        assertEquals(42, client.spawn(ShopTestCalls.price("book")).join());
        faults.heal();
        cluster.awaitConnected();
    }

    /// Its functions run on the object that a node has.
    record Stock(int pieces) {
        @DistributedFunction(idempotent = true)
        int left(int sold) {
            return pieces - sold;
        }
    }

    static final class WithStock implements ClusterSetup {
        @Override
        public void configure(String name, ClusterRuntimeBuilder node) {
            node.setup(each -> each.bind(Stock.class, new Stock(50))); // or the NodeSetup of your application
        }
    }

    @ClusterTest(setup = WithStock.class)
    void nodesKnowTheStock(DistributedRuntime client) throws InterruptedException {
        assertEquals(42, client.spawn(ShopTest_StockCalls.left(8)).join());
    }
}
