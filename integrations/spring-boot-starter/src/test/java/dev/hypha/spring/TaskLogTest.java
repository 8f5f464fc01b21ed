package dev.hypha.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.TaskLog;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

@Timeout(180)
class TaskLogTest {
    @DistributedFunction
    static void count() {
        LoggerFactory.getLogger("shop").warn("counted {} books", 3);
    }

    private static List<String> linesOfACall(ClusterRuntime client) throws InterruptedException {
        var handle = client.spawn(TaskLogTestCalls.count());
        handle.join();
        return client.operator().past(handle.id()).answered().values().stream()
                .flatMap(past -> past.lines().stream())
                .map(TaskLog.Line::text)
                .toList();
    }

    @Test
    void operatorsSeeEachLineOnceEvenAfterLogbackHasReloaded() {
        Apps.bare().run(_ -> {});
        Apps.bare("hypha.listen=tcp://127.0.0.1:0").run(context -> {
            try (ClusterRuntime client = Apps.clientOf(context)) {
                assertEquals(List.of("counted 3 books"), linesOfACall(client));
                LoggerContext logback = (LoggerContext) LoggerFactory.getILoggerFactory();
                logback.reset();
                new ContextInitializer(logback).autoConfig();
                assertEquals(List.of("counted 3 books"), linesOfACall(client));
            }
        });
    }
}
