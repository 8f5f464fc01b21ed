package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Durable;
import dev.hypha.spring.internal.DurableAutoConfiguration;
import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;

/// The user of Spring Security, and the entries of the log, travel with calls.
@Timeout(180)
class CallerContextTest {
    @TempDir
    Path folder;

    @EnableAsync
    static class Reports {
        private final CompletableFuture<String> inBackground = new CompletableFuture<>();

        @DistributedFunction
        String who() {
            return Optional.ofNullable(SecurityContextHolder.getContext().getAuthentication())
                            .map(user -> user.getName() + user.getAuthorities())
                            .orElse("nobody")
                    + " " + MDC.get("requestId");
        }

        @Async
        @DistributedFunction
        void later() {
            inBackground.complete(
                    SecurityContextHolder.getContext().getAuthentication().getName());
        }

        String seenLater() {
            return inBackground.join();
        }
    }

    @AfterEach
    void logOut() {
        SecurityContextHolder.clearContext();
        MDC.clear();
    }

    @Test
    void theGuidesPropagatorGivesFunctionsTheirUser() {
        Apps.bare("hypha.durable.path=" + folder.resolve("calls.db"), "hypha.log.context-keys=requestId")
                .withConfiguration(AutoConfigurations.of(DurableAutoConfiguration.class))
                .withBean(
                        UserDetailsService.class,
                        () -> name -> User.withUsername(name)
                                .password("")
                                .roles("CLERK")
                                .disabled(name.equals("left"))
                                .build())
                .withBean(UserPropagator.class)
                .withUserConfiguration(Reports.class)
                .run(context -> {
                    DistributedRuntime runtime = context.getBean(DistributedRuntime.class);
                    Durable durable = context.getBean(Durable.class);
                    Call<String> who = CallerContextTest_ReportsCalls.who();
                    assertEquals("nobody null", durable.submit("first", who).join());

                    logIn("ann");
                    MDC.put("requestId", "r17");
                    assertEquals("ann[ROLE_CLERK] r17", runtime.spawn(who).join());
                    assertEquals(
                            "ann[ROLE_CLERK] r17", durable.submit("second", who).join());
                    runtime.spawn(CallerContextTest_ReportsCalls.later()).join();
                    assertEquals("ann", context.getBean(Reports.class).seenLater());

                    logIn("left");
                    assertHas(assertThrows(CallFailedException.class, runtime.spawn(who)::join), "disabled");
                });
    }

    private static void logIn(String name) {
        SecurityContextHolder.getContext()
                .setAuthentication(UsernamePasswordAuthenticationToken.authenticated(name, null, List.of()));
    }

    @Test
    void theGuideShowsIt() throws IOException {
        String source = Files.readString(Path.of("src/test/java/dev/hypha/spring/UserPropagator.java"));

        assertHas(Files.readString(Checkout.file("docs/tenants.md")), source.substring(source.indexOf("@Component")));
    }
}
