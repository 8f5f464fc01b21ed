package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.CallFailedException;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.local.LocalRuntimeBuilder;
import java.util.List;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.web.context.request.RequestScope;

/// Which object a call gets, if its bean is no plain singleton.
@Timeout(180)
class BeanScopesTest {
    private final ApplicationContextRunner application = Apps.bare().withInitializer(context -> {
        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
        context.getBeanFactory().registerScope("thread", new SimpleThreadScope());
        context.getBeanFactory().registerScope("request", new RequestScope());
    });

    static class Sheet implements IntSupplier {
        private int rows;

        @Override
        @DistributedFunction
        public int getAsInt() {
            return ++rows;
        }
    }

    @Scope("prototype")
    static class Prototype extends Sheet {}

    @Scope("thread")
    static class OfAThread extends Sheet {}

    static class PrototypeByInterface {
        @Bean
        @Scope("prototype")
        IntSupplier sheet() {
            return new Sheet();
        }
    }

    static class ByInterface {
        @Bean
        IntSupplier sheet() {
            return new Sheet();
        }

        @Bean
        IntSupplier unrelated() {
            return () -> 7;
        }
    }

    static class PrimaryByInterface extends ByInterface {
        @Bean
        @Primary
        IntSupplier chosen() {
            return new Sheet();
        }
    }

    static class TwoByInterface extends ByInterface {
        @Bean
        IntSupplier second() {
            return new Sheet();
        }
    }

    static class Hidden {
        @Bean
        IntSupplier sheet() {
            return (IntSupplier) new ProxyFactory(new Sheet()).getProxy();
        }
    }

    static class Broken {
        @Bean
        IntSupplier sheet() {
            throw new IllegalStateException("no paper");
        }
    }

    static class OfARequest {
        @Bean
        @Scope("request")
        Sheet sheet() {
            return new Sheet();
        }
    }

    static class OfARequestByProxy {
        @Bean
        @Scope(value = "request", proxyMode = ScopedProxyMode.TARGET_CLASS)
        Sheet sheet() {
            return new Sheet();
        }
    }

    private static void assertTwoCallsReturn(List<Integer> results, ApplicationContextRunner runner) {
        runner.run(context -> {
            HyphaRuntime runtime = context.getBean(HyphaRuntime.class);
            var call = BeanScopesTest_SheetCalls.getAsInt();
            assertEquals(
                    results,
                    List.of(runtime.spawn(call).join(), runtime.spawn(call).join()));
        });
    }

    @ParameterizedTest
    @ValueSource(classes = {Prototype.class, OfAThread.class, PrototypeByInterface.class})
    void eachCallHasItsOwnObject(Class<?> bean) {
        assertTwoCallsReturn(List.of(1, 1), application.withUserConfiguration(bean));
    }

    @ParameterizedTest
    @ValueSource(classes = {ByInterface.class, PrimaryByInterface.class})
    void aLazyBeanThatIsDeclaredByItsInterfaceIsBound(Class<?> beans) {
        assertTwoCallsReturn(List.of(1, 2), application.withUserConfiguration(beans));
    }

    @Test
    void anObjectThatACustomizerBindsReplacesAPrototype() {
        HyphaCustomizer customizer = new HyphaCustomizer() {
            @Override
            public void customize(ClusterRuntimeBuilder node) {}

            @Override
            public void customizeLocal(LocalRuntimeBuilder runtime) {
                runtime.bind(Sheet.class, new Sheet());
            }
        };
        assertTwoCallsReturn(
                List.of(1, 2),
                application.withUserConfiguration(Prototype.class).withBean(HyphaCustomizer.class, () -> customizer));
    }

    @ParameterizedTest
    @ValueSource(
            classes = {TwoByInterface.class, Hidden.class, Broken.class, OfARequest.class, OfARequestByProxy.class})
    void aBeanThatCallsCannotUseIsAWarning(Class<?> beans) {
        try (Warnings log = new Warnings()) {
            application.withUserConfiguration(beans).run(context -> {
                assertHas(log.text(), "HYP-BOOT-002", Sheet.class.getName(), "sheet");
                var handle = context.getBean(HyphaRuntime.class).spawn(BeanScopesTest_SheetCalls.getAsInt());
                assertThrows(CallFailedException.class, handle::join);
            });
        }
    }

    @OwnProcess
    static class InChild {
        @DistributedFunction
        int rows() {
            return 1;
        }
    }

    @Test
    void aBeanWhoseFunctionsRunInAChildIsAWarning() {
        try (Warnings log = new Warnings()) {
            application
                    .withBean("parser", InChild.class)
                    .run(_ -> assertHas(log.text(), "HYP-PROC-003", "'parser'", "@Value"));
        }
    }
}
