package dev.hypha.testkit.cluster;

import dev.hypha.DistributedRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.durable.Durable;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/// Implements [ClusterTest]: starts a cluster before each test, provides its parts as parameters, and closes it
/// afterwards.
final class ClusterTestExtension implements BeforeEachCallback, AfterEachCallback, ParameterResolver {
    private static final String SEED_PROPERTY = "hypha.test.seed";
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(ClusterTestExtension.class);

    @Override
    public void beforeEach(ExtensionContext context) {
        ClusterTest wanted = annotation(context);
        TestCluster cluster = TestCluster.start(
                wanted.nodes(), wanted.transport(), seed(wanted), ReflectionSupport.newInstance(wanted.setup()));
        context.getStore(NAMESPACE).put(TestCluster.class, cluster);
        if (wanted.restartParents()) {
            DurableClock clock = DurableClock.start(cluster);
            context.getStore(NAMESPACE).put(DurableClock.class, clock);
            clock.restartParents();
        }
    }

    /// The annotation of the method, or of the nearest enclosing class that has one.
    private static ClusterTest annotation(ExtensionContext context) {
        Optional<ClusterTest> found =
                AnnotationSupport.findAnnotation(context.getRequiredTestMethod(), ClusterTest.class);
        for (Class<?> type = context.getRequiredTestClass();
                found.isEmpty() && type != null;
                type = type.getEnclosingClass()) {
            found = AnnotationSupport.findAnnotation(type, ClusterTest.class);
        }
        return found.orElseThrow(() -> new IllegalStateException("there is no @ClusterTest on " + context));
    }

    private static long seed(ClusterTest wanted) {
        Long given = Long.getLong(SEED_PROPERTY);
        if (given != null) {
            return given;
        }
        return wanted.seed() != 0 ? wanted.seed() : ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        TestCluster cluster = context.getStore(NAMESPACE).remove(TestCluster.class, TestCluster.class);
        if (cluster == null) {
            return; // it did not start, and the reason was reported
        }
        if (context.getExecutionException().isPresent()) {
            String replay = "seed %d; replay with -D%s=%d and -Dtest=%s#%s"
                    .formatted(
                            cluster.seed(),
                            SEED_PROPERTY,
                            cluster.seed(),
                            context.getRequiredTestClass().getSimpleName(),
                            context.getRequiredTestMethod().getName());
            context.publishReportEntry("hypha.replay", replay);
            System.err.println(context.getDisplayName() + " failed on a cluster with " + replay);
        }
        cluster.close();
        DurableClock clock = context.getStore(NAMESPACE).remove(DurableClock.class, DurableClock.class);
        if (clock != null) {
            clock.close();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == DistributedRuntime.class
                || type == Faults.class
                || type == Coordination.class
                || type == TestCluster.class
                || isOfDurableCalls(type)
                || isListOfRuntimes(parameter.getParameter().getParameterizedType());
    }

    /// By name, because most tests do not have that library.
    private static boolean isOfDurableCalls(Class<?> type) {
        return type == DurableClock.class || type.getName().equals("dev.hypha.durable.Durable");
    }

    private static boolean isListOfRuntimes(Type type) {
        return type instanceof ParameterizedType list
                && list.getRawType() == List.class
                && list.getActualTypeArguments()[0] == DistributedRuntime.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        TestCluster cluster = context.getStore(NAMESPACE).get(TestCluster.class, TestCluster.class);
        if (cluster == null) {
            throw new ParameterResolutionException("a cluster exists only during a test: take "
                    + parameter.getParameter() + " out of the constructor or the method that runs once for all tests");
        }
        Class<?> type = parameter.getParameter().getType();
        if (type == Faults.class) {
            return cluster.faults();
        }
        if (type == TestCluster.class) {
            return cluster;
        }
        if (type == List.class) {
            return cluster.runtimes();
        }
        DistributedRuntime runtime = parameter
                .findAnnotation(OnNode.class)
                .map(node -> cluster.runtime(node.value()))
                .orElseGet(cluster::client);
        if (isOfDurableCalls(type)) {
            ExtensionContext.Store store = context.getStore(NAMESPACE);
            DurableClock clock = store.get(DurableClock.class, DurableClock.class);
            if (clock == null) {
                clock = DurableClock.start(cluster);
                store.put(DurableClock.class, clock);
            }
            return type == DurableClock.class ? clock : Durable.of(runtime);
        }
        return type == Coordination.class ? Coordination.of(runtime) : runtime;
    }
}
