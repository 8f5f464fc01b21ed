package dev.hypha.ledger.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.ledger.SpaceRules;
import dev.hypha.ledger.host.MemoryLedger;
import dev.hypha.local.LocalRuntime;
import dev.hypha.rollout.Plan;
import dev.hypha.rollout.Rollout;
import dev.hypha.rollout.RolloutDriver;
import dev.hypha.rollout.RolloutException;
import dev.hypha.rollout.RolloutState;
import dev.hypha.rollout.Rollouts;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class AwaitReceiptTest {
    private final MemoryLedger all =
            MemoryLedger.found("partners", List.of("a", "b", "c", "d"), List.of(SpaceRules.open("*")));
    private final LocalRuntime runtime = LocalRuntime.start();

    @TempDir
    Path folder;

    @BeforeEach
    void start() throws IOException {
        RolloutDriver.builder(runtime).allow(folder.toUri().toString()).start();
        Files.writeString(folder.resolve("founding.json"), all.founding().toJson());
    }

    @AfterEach
    void stop() {
        runtime.close();
        all.close();
    }

    private Rollout submit(String id, Path receipt) throws InterruptedException {
        return Rollouts.of(runtime).submit(new Plan("""
                name: release
                stages:
                  - name: approval
                    steps:
                      - {type: await-receipt, ledger: "%s", founding: "%s", receipt: "%s", register: releases/shop, value: v7, interval: 20ms}
                    health: {type: none}
                tenants: [{name: shop}]
                """.formatted(
                        id, folder.resolve("founding.json").toUri(), receipt.toUri())));
    }

    private String receiptOf(String version) throws InterruptedException {
        all.member("a").registers("releases", String.class).put("shop", version);
        return all.member("a").receipt("releases", "shop").toJson();
    }

    private void assertFails(Rollout rollout, String reason) throws InterruptedException {
        assertEquals(RolloutState.FAILED, rollout.await().plan().state());
        assertTrue(rollout.events(0).toString().contains(reason), rollout.events(0)::toString);
    }

    @Test
    void waitsWhileTheReceiptIsThatOfAnotherValue() throws Exception {
        Path file = Files.writeString(folder.resolve("receipt.json"), receiptOf("v6"));
        Rollout rollout = submit(all.founding().id(), file);
        Await.until(() -> rollout.status().toString().contains("releases/shop = \"v6\""));
        Files.move(
                Files.writeString(folder.resolve("next"), receiptOf("v7")),
                file,
                java.nio.file.StandardCopyOption.ATOMIC_MOVE);
        assertEquals(RolloutState.COMPLETED, rollout.await().plan().state());
    }

    @Test
    void forgedReceiptFailsItWithTheReason() throws Exception {
        Path file = Files.writeString(
                folder.resolve("receipt.json"), receiptOf("v6").replace("\"v6\\", "\"v7\\"));
        assertFails(submit(all.founding().id(), file), "has not signed this content");
    }

    @Test
    void trustsOnlyTheIdInThePlanAndReadsOnlyWhatIsAllowed() throws Exception {
        assertFails(submit("0".repeat(64), folder.resolve("receipt.json")), "and the plan names 0000");
        String message = assertThrows(
                        RolloutException.class, () -> submit(all.founding().id(), folder.resolveSibling("other.json")))
                .getMessage();
        assertTrue(message.contains("rollout.allow"), message);
    }
}
