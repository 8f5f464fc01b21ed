package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.DistributedRuntime;
import dev.hypha.RetryPolicy;
import dev.hypha.spring.test.AutoConfigureTestCluster;
import dev.hypha.testkit.cluster.Faults;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
@AutoConfigureTestCluster(nodes = 3)
class ShopTest {
    @Test
    void priceSurvivesTheLossOfANode(@Autowired DistributedRuntime runtime, @Autowired Faults faults) throws Exception {
        faults.kill("node-2");
        assertEquals(42, runtime.spawn(PricesCalls.price("book").retrying(RetryPolicy.upTo(3))).join().cents());
    }
}
