package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.RetryPolicy;
import dev.hypha.durable.CallState;
import dev.hypha.durable.Durable;
import dev.hypha.durable.Start;
import dev.hypha.durable.Submitted;
import dev.hypha.spring.internal.DurableAutoConfiguration;
import dev.hypha.spring.test.AutoConfigureTestCluster;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.DurableClock;
import dev.hypha.testkit.cluster.Faults;
import dev.hypha.testkit.cluster.TestCluster;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Timeout(180)
@SpringBootTest(
        classes = TestClusterTest.Application.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {"hypha.labels.zone=eu-1", "hypha.security.directory=/of/production"})
@AutoConfigureTestCluster
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TestClusterTest {
    @Autowired
    DistributedRuntime runtime;

    @Configuration
    @ImportAutoConfiguration({HyphaAutoConfiguration.class, DurableAutoConfiguration.class})
    @Import({Desk.class, FunctionBeansTest.Relay.class})
    static class Application {
        @Bean
        ClusterSetup names() {
            return (name, node) -> node.label("called", name);
        }
    }

    @Test
    @Order(1)
    void aCallSurvivesTheKillOfItsNode(@Autowired Desk desk, @Autowired Faults faults) throws InterruptedException {
        JoinHandle<String> call = runtime.spawn(DeskCalls.hold().retrying(RetryPolicy.upTo(3)));
        desk.entered.await();
        String victim = desk.holder;
        faults.kill(victim);
        desk.released.countDown();
        assertNotEquals(victim, call.join());
    }

    @Test
    @Order(2)
    void theNextTestHasAllWorkersAgain(@Autowired TestCluster cluster) throws InterruptedException {
        Set<String> names = new HashSet<>();
        for (JoinHandle<String> call : runtime.spawnEverywhere(DeskCalls.where())) {
            names.add(call.join());
        }
        assertEquals(Set.of("node-1", "node-2", "node-3"), names);
        assertHas(cluster.runtime("node-2").self().labels().toString(), "zone=eu-1", "called=node-2");
    }

    @Test
    void aDelayedDurableCallRunsWhenTheTestMovesTheClock(@Autowired Durable durable, @Autowired DurableClock clock)
            throws InterruptedException {
        Submitted<String> call = durable.submit("later", DeskCalls.where(), Start.after(Duration.ofDays(3)));
        assertEquals(CallState.DELAYED, call.status().state());
        clock.advance(Duration.ofDays(3));
        assertHas(call.join(), "node-");
    }

    @Test
    void functionsCanUseTheInjectedRuntime() throws InterruptedException {
        assertHas(runtime.spawn(FunctionBeansTest_RelayCalls.ask()).join(), "node-");
    }
}
