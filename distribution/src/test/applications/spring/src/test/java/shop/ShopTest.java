package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeInfo;
import dev.hypha.spring.test.AutoConfigureTestCluster;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
@AutoConfigureTestCluster(nodes = 2)
class ShopTest {
    @Test
    void aClusterRunsTheBeans(@Autowired DistributedRuntime runtime) throws InterruptedException {
        assertTrue(runtime.spawn(ShopCalls.confirm(List.of("tea"))).join().startsWith("[tea]"));
        assertEquals(2, runtime.nodes().stream().filter(NodeInfo::runsCalls).count());
    }
}
