package dev.hypha.units;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DataFile;
import dev.hypha.DistributedRuntime;
import dev.hypha.blobs.Share;
import dev.hypha.blobs.Sharing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import shop.Shop;
import shop.ShopCalls;

/// Units work as people build them, and a mistake is named before it serves.
@Timeout(240)
class ContentTest {
    @TempDir
    private Path folder;

    @Test
    void aFolderIsLikeAJarAndAStaleDriverStopsNothing() throws Exception {
        Path more = Files.createDirectories(folder.resolve("more/db/migration"))
                .getParent()
                .getParent();
        Files.writeString(
                Files.createDirectories(more.resolve("META-INF/services")).resolve("java.sql.Driver"), "gone.Driver");
        Files.writeString(more.resolve("library.jar"), "");
        try (Nodes nodes = Nodes.start(1, folder)) {
            UnitChange deployed = nodes.units()
                    .deploy(Deployment.of("shop:1", ShopBuild.of("1"), ShopBuild.of("2"), more), nodes.key());
            assertHas(deployed.toString(), "hides other versions of its classes", "as in lib/*.jar");
            assertTrue(nodes.run(ShopCalls.hasResource("db/migration").in("shop:1")));
        }
    }

    @Test
    void theCommonPoolReadsASharedValueOfTheUnit() throws Exception {
        try (Nodes nodes = Nodes.start(1, folder);
                Share<Shop.Tariff> tariff =
                        Sharing.of(nodes.cluster().client()).put(new Shop.Tariff(Map.of("tea", 5L)))) {
            nodes.activate("1");
            assertEquals(5, nodes.run(ShopCalls.priceInPool(tariff.ref()).in("shop")));
        }
    }

    @Test
    void aFunctionOfAUnitGetsAndReturnsFiles() throws Exception {
        try (Nodes nodes = Nodes.start(1, folder)) {
            nodes.activate("1");
            Shop.Letter letter = new Shop.Letter(DataFile.of(Files.writeString(folder.resolve("letter"), "yours, ")));
            for (DistributedRuntime caller :
                    List.of(nodes.cluster().client(), nodes.cluster().runtime("node-1"))) {
                Shop.Letter signed =
                        caller.spawn(ShopCalls.sign(letter).in("shop")).join();
                assertEquals("yours, 1", Files.readString(signed.text().path()));
            }
        }
    }

    @Test
    void aVersionWhoseCheckFailsIsNotActivated() throws Exception {
        try (Nodes nodes = Nodes.start(1, folder)) {
            Units checking = nodes.units().checking("shop.Shop.isReady");
            nodes.deploy("1");
            nodes.deploy("2");
            checking.activate("shop:1", nodes.key());
            Nodes.assertRefused(() -> checking.activate("shop:2", nodes.key()), "HYP-UNIT-006", "has returned false");
            Nodes.assertRefused(
                    () -> nodes.units().checking("shop.Shop.jackson").activate("shop:2", nodes.key()), "JsonFactory");
            Nodes.assertRefused(
                    () -> nodes.units().checking("ready").activate("shop:2", nodes.key()), "shop.Shop.isReady");
            nodes.assertServes("1");
        }
    }
}
