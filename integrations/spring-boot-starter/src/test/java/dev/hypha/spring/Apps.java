package dev.hypha.spring;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.support.SpringFactoriesLoader;

/// Applications and other nodes for tests.
final class Apps {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private Apps() {}

    /// An application with only the starter.
    static ApplicationContextRunner bare(String... properties) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        HyphaAutoConfiguration.class,
                        HyphaHealthAutoConfiguration.class,
                        HyphaObservationAutoConfiguration.class,
                        ApplicationAvailabilityAutoConfiguration.class))
                .withPropertyValues(properties);
    }

    static ClusterRuntimeBuilder worker() {
        return ClusterRuntime.builder().node("worker").listen("tcp://127.0.0.1:0");
    }

    static ClusterRuntime node(ApplicationContext application) {
        return application.getBean(HyphaRuntime.class).cluster().orElseThrow();
    }

    static ClusterRuntime clientOf(ApplicationContext application) {
        return ClusterRuntime.builder()
                .client()
                .peers(node(application).endpoint().orElseThrow().toString())
                .start();
    }

    /// Returns what Boot prints about an application that must fail to start.
    static String refusal(ApplicationContextRunner application) {
        StringBuilder report = new StringBuilder();
        application.run(context -> {
            assertNotNull(context.getStartupFailure(), "it has started");
            FailureAnalysis analysis = SpringFactoriesLoader.forDefaultResourceLocation()
                    .load(FailureAnalyzer.class, (SpringFactoriesLoader.FailureHandler) (_, _, _) -> {})
                    .stream()
                    .filter(each -> each.getClass().getName().startsWith("dev.hypha."))
                    .findAny()
                    .map(each -> each.analyze(context.getStartupFailure()))
                    .orElseThrow(() -> new AssertionError("not explained", context.getStartupFailure()));
            report.append(analysis.getDescription()).append('\n').append(analysis.getAction());
        });
        return report.toString();
    }

    static CompletableFuture<HttpResponse<String>> get(String uri) {
        return HTTP.sendAsync(HttpRequest.newBuilder(URI.create(uri)).build(), HttpResponse.BodyHandlers.ofString());
    }
}
