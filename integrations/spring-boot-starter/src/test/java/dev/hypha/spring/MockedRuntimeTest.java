package dev.hypha.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.DistributedRuntime;
import dev.hypha.spring.internal.DurableAutoConfiguration;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.bean.override.convention.TestBean;

/// A test may replace the runtime by an object that is no [HyphaRuntime].
@SpringBootTest(classes = MockedRuntimeTest.Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
class MockedRuntimeTest {
    @TestBean
    DistributedRuntime runtime;

    @ImportAutoConfiguration({
        HyphaAutoConfiguration.class,
        HyphaHealthAutoConfiguration.class,
        DurableAutoConfiguration.class,
        ApplicationAvailabilityAutoConfiguration.class
    })
    @Configuration
    static class Application {}

    static DistributedRuntime runtime() {
        return (DistributedRuntime) Proxy.newProxyInstance(
                DistributedRuntime.class.getClassLoader(),
                new Class<?>[] {DistributedRuntime.class},
                (_, _, _) -> null);
    }

    @Test
    void theContextStarts(@Autowired @Qualifier("hyphaHealthIndicator") HealthIndicator indicator) {
        assertEquals(Status.UNKNOWN, indicator.health().getStatus());
    }
}
