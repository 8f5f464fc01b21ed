package dev.hypha.local;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.core.internal.reach.Reach;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which edits change the hashes of a function's code. Each `777` is edited, and all at once, to compile only twice.
class ReachTest {
    private static final String SHOP = """
            class Shop {
                /*top*/
                static final int FEE = 777;
                static final Map<String, Integer> RATES = Map.of("tea", 777);
                enum Size { SMALL(777); final int cents; Size(int cents) { this.cents = cents; } }
                sealed interface Payment { int fee(); }
                record Card() implements Payment { public int fee() { return 777; } }
                interface Coupon { int cents(); }
                @WireType record Voucher() implements Coupon { public int cents() { return 777; } }
                record Order(Size size, List<Payment> payments, Coupon coupon) { int unused() { return 777; } }
                interface Tax { int of(); default int least() { return 777; } }
                static class Flat implements Tax {
                    public int of() { return 777; }
                    public String toString() { return "777"; }
                }
                static class Unused implements Tax { public int of() { return 777; } }
                static class Plugin implements IntSupplier { public int getAsInt() { return 777; } }
                static class Bean { @Deprecated(since = "777") int field; public int getTotal() { return 777; } }

                @F static String bill(Order order) throws Exception {
                    Tax tax = new Flat();
                    return "" + RATES + order.size().cents + order.coupon().cents() + tax.of() + tax.least()
                            + order.payments().stream().mapToInt(Payment::fee).map(Shop::referred).map(n -> -n)
                            + new Object() {} + lambda() + anonymous() + ShopCalls.child() + ShopCalls.raised()
                            + ServiceLoader.load(IntSupplier.class) + new Bean() + Shop.class.getResource("rates.txt");
                }
                static int referred(int n) { return n + FEE; }
                static IntSupplier lambda() { return () -> 777; }
                static Object anonymous() { return new Object() { public int hashCode() { return 777; } }; }
                @F static int child() { return 777; }
                @DistributedFunction(version = 777) static int raised() { return 1; }
                @F static String resource(String day) { return "" + Shop.class.getResource(day + ".txt"); }
                @F static String named(String name) throws Exception { return "" + Class.forName(name); }
                @F static int library() { return org.first.Rates.tax(); }
                public static void main(String[] arguments) { IO.println(777); }
            }""";

    @TempDir
    static Path folder;

    private static Path before;
    private static Path after;

    @BeforeAll
    static void compile() throws IOException {
        Map<String, String> files = new HashMap<>(Map.of(
                "Shop.java", SHOP,
                "Setup.java",
                        "class Setup implements dev.hypha.spi.NodeSetup { public void setUp(Node node) { IO.print(777); } }",
                "Rates.java",
                        "package org.first; public class Rates { public static int tax() { return org.second.Law.tax(); } }",
                "Law.java", "package org.second; public class Law { public static int tax() { return 777; } }",
                "Other.java", "package org.unused; class Other { int number = 777; }",
                "Part.java", "package dev.hypha.bundled; class Part { int release = 777; }",
                "rates.txt", "777",
                "monday.txt", "777",
                "META-INF/services/dev.hypha.spi.NodeSetup", "Setup",
                "META-INF/services/java.util.function.IntSupplier", "Shop$Plugin # a comment"));
        before = CompiledProgram.compile(folder, files);
        String constants =
                IntStream.range(0, 300).mapToObj(n -> "\"c" + n + "\"").collect(Collectors.joining(","));
        String harmless = "\n\n@F static void added() { Runnable early = () -> List.of(new Object() {}, " + constants
                + "); }" + " static Runnable bill() { return () -> {}; }";
        files.replaceAll((_, text) ->
                text.replace("777", "778").replace("order", "renamed").replace("/*top*/", harmless));
        after = CompiledProgram.compile(folder, files);
    }

    private static Map<String, Long> partsOf(String function, Path... classPath) throws Exception {
        try (URLClassLoader loader = CompiledProgram.load(classPath)) {
            return Reach.of(loader.loadClass("ShopCalls$" + function), Reach.Extent.ALL, List.of(), _ -> List.of())
                    .parts();
        }
    }

    private static Set<String> changes(Map<String, Long> one, Map<String, Long> other) {
        Set<String> names = new TreeSet<>(one.keySet());
        names.addAll(other.keySet());
        names.removeIf(name -> Objects.equals(one.get(name), other.get(name)));
        return names;
    }

    private static Set<String> changesOf(String function) throws Exception {
        return changes(partsOf(function, before), partsOf(function, after));
    }

    @Test
    void onlyEditsOfWhatAFunctionReachesCount() throws Exception {
        assertEquals("""
                Setup.setUp
                Shop$Bean
                Shop$Bean.getTotal
                Shop$Card.fee
                Shop$Flat.of
                Shop$Flat.toString
                Shop$Plugin.getAsInt
                Shop$Tax.least
                Shop$Voucher.cents
                Shop.anonymous
                Shop.child
                Shop.lambda
                Shop.referred
                resource rates.txt
                static initialiser of Shop
                static initialiser of Shop$Size
                version of Shop.raised""", String.join("\n", changesOf("Bill")));
    }

    @Test
    void aComputedNameCanBeThatOfAnyResourceOrClass() throws Exception {
        assertHas(changesOf("Resource"), "resource monday.txt");
        Set<String> changes = changesOf("Named");
        assertHas(changes, "Shop$Unused.of", "library org.unused");
        assertFalse(changes.toString().matches(".*(hypha|Shop.main).*"), changes::toString);
    }

    @Test
    void aLibraryCountsIfItIsUsedAndWhereverItIs() throws Exception {
        Map<String, Long> parts = partsOf("Library", before);
        assertEquals(parts, partsOf("Library", CompiledProgram.pack(before, ".")));
        assertEquals(
                parts,
                partsOf(
                        "Library",
                        CompiledProgram.pack(after, "org/first"),
                        CompiledProgram.pack(after, "org/unused"),
                        before));
        assertEquals(
                Set.of("library org.second"),
                changes(parts, partsOf("Library", CompiledProgram.pack(after, "org/second"), before)));
        assertHas(changesOf("Library"), "library org.second");
    }
}
