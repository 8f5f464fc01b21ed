package dev.hypha.jobs.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Where the paths of jobs lead.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege there")
class JobPathTest {
    private Path top;

    @BeforeEach
    void makeFolders(@TempDir Path folder) throws IOException {
        top = folder.toRealPath();
        Files.createDirectories(top.resolve("orders/in/day"));
        Files.createDirectories(top.resolve("payroll/in"));
    }

    private void link(String name, String target) throws IOException {
        Files.createSymbolicLink(top.resolve(name), Path.of(target));
    }

    private void assertLeads(String path, String... places) {
        assertEquals(
                Stream.of(places).map(it -> top + "/" + it).toList(),
                JobPath.of(top + "/" + path).targets());
    }

    @Test
    void dotsAndLinksAreFollowedAlsoToWhatDoesNotExist() throws IOException {
        link("orders/near", "../payroll/in");
        link("orders/far", top + "/payroll/later");
        link("orders/loop", "loop");

        assertLeads("orders/./new/../../payroll", "payroll");
        assertLeads("orders/near/new", "payroll/in/new");
        assertLeads("orders/far/out", "payroll/later/out");
        assertLeads("orders/near/../out", "payroll/out", "orders/out");
        assertLeads("orders/loop", "orders/loop");
    }

    @Test
    void aKeyWithDotsCountsAsBothPlaces() {
        assertEquals(
                List.of("s3://shop/orders/../payroll", "s3://shop/payroll"),
                JobPath.of(" S3://shop/orders/../payroll").targets());
    }

    @Test
    void anInputIsSearchedAsDeepAsItIsRead() throws IOException {
        link("orders/in/day/up", "..");
        link("orders/in/day/pay.csv", "../../../payroll/all.csv");
        Predicate<String> isOutside = it -> !it.startsWith(top + "/orders");
        String in = top + "/orders/in";
        Optional<String> outside = Optional.of(top + "/payroll/all.csv");

        assertEquals(outside, JobPath.input(in, Optional.empty()).findBelow(isOutside));
        assertEquals(outside, JobPath.input(in, Optional.of("*/*.csv")).findBelow(isOutside));
        assertEquals(Optional.empty(), JobPath.input(in, Optional.of("*.csv")).findBelow(isOutside));
        assertEquals(Optional.empty(), JobPath.input(in, Optional.empty()).findBelow(_ -> false));
    }
}
