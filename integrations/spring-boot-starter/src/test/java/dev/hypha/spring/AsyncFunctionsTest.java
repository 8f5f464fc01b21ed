package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.testkit.coordination.Eventually;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

@Timeout(180)
class AsyncFunctionsTest {
    private final ApplicationContextRunner application =
            Apps.bare().withUserConfiguration(OneThread.class).withBean(Mail.class);

    @EnableAsync
    static class OneThread {
        @Bean
        ThreadPoolTaskExecutor postman() {
            return new ThreadPoolTaskExecutor();
        }
    }

    static class Mail {
        private final ObjectProvider<Mail> self;
        private final CountDownLatch released = new CountDownLatch(1);
        private final List<String> sent = new CopyOnWriteArrayList<>();

        Mail(ObjectProvider<Mail> self) {
            this.self = self;
        }

        @Async
        @DistributedFunction
        void bounce() {
            throw new IllegalStateException("no such address");
        }

        @Async
        @DistributedFunction(nonBlocking = true)
        void quick() {}

        @Async
        @DistributedFunction
        CompletableFuture<String> thread() {
            return CompletableFuture.completedFuture(Thread.currentThread().getName());
        }

        @Async
        @DistributedFunction
        void send(String letter) throws InterruptedException {
            released.await();
            sent.add(letter);
        }

        @DistributedFunction
        void sendLater(String letter) throws InterruptedException {
            self.getObject().send(letter);
        }

        List<String> release() {
            released.countDown();
            return sent;
        }
    }

    @Test
    void aFunctionThatThrowsFails() {
        application.run(context -> {
            var handle = context.getBean(HyphaRuntime.class).spawn(AsyncFunctionsTest_MailCalls.bounce());
            assertHas(assertThrows(CallFailedException.class, handle::join).getMessage(), "no such address");
        });
    }

    @Test
    void aFunctionKeepsItsExecutorAndItsResult() {
        application.run(context -> assertEquals(
                "postman-1",
                context.getBean(HyphaRuntime.class)
                        .spawn(AsyncFunctionsTest_MailCalls.thread())
                        .join()));
    }

    @Test
    void javaCodeDoesNotWaitAndACancelledCallLeavesTheQueue() {
        application.run(context -> {
            HyphaRuntime runtime = context.getBean(HyphaRuntime.class);
            runtime.spawn(AsyncFunctionsTest_MailCalls.sendLater("first")).join();
            var queued = runtime.spawn(AsyncFunctionsTest_MailCalls.send("cancelled"));
            Eventually.await(() -> context.getBean(ThreadPoolTaskExecutor.class).getQueueSize() == 1);
            queued.cancel();
            assertEquals(
                    new Failure.Cancelled(true, false),
                    assertThrows(CallFailedException.class, queued::join).failure());
            List<String> sent = context.getBean(Mail.class).release();
            runtime.spawn(AsyncFunctionsTest_MailCalls.send("last")).join();
            assertEquals(List.of("first", "last"), sent);
        });
    }

    @Test
    void aFunctionThatMustNotWaitIsAWarning() {
        try (Warnings log = new Warnings()) {
            application.run(context -> context.getBean(HyphaRuntime.class)
                    .spawn(AsyncFunctionsTest_MailCalls.quick())
                    .join());
            assertHas(log.text(), "HYP-BOOT-006", "quick", "nonBlocking");
        }
    }
}
