package dev.hypha.processor;

import static com.google.testing.compile.CompilationSubject.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.Compilation;
import dev.hypha.spi.Catalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.tools.StandardLocation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Types that travel without standing in a signature.
final class ListedTypesTest {
    private static final String PAYMENTS = """
            interface Payment {}
            @WireType record Card(String digits) implements Payment {}
            @WireType record Cash() implements Payment {}
            @DistributedFunction static List<? extends Payment> pay(Payment payment, Object note) { return null; }
            """;

    @TempDir
    private Path folder;

    private Compilation compile(String members) {
        return Sources.compile(List.of("-Ahypha.lock=" + folder.resolve("lock")), Sources.functions(members));
    }

    /// The types of all catalogues that a runtime would find.
    private static Set<String> catalogued(Compilation compilation) throws Exception {
        assertThat(compilation).succeededWithoutWarnings();
        ClassLoader loader = Sources.load(compilation);
        Set<String> names = new TreeSet<>();
        for (String each : compilation
                .generatedFile(StandardLocation.CLASS_OUTPUT, "META-INF/services/" + Catalogue.class.getName())
                .orElseThrow()
                .getCharContent(true)
                .toString()
                .lines()
                .toList()) {
            Catalogue catalogue = loader.loadClass(each)
                    .asSubclass(Catalogue.class)
                    .getConstructor()
                    .newInstance();
            catalogue.wireTypes().values().forEach(type -> names.add(type.getSimpleName()));
        }
        return names;
    }

    @Test
    void anOpenTypeBringsItsMarkedImplementations() throws Exception {
        assertEquals(
                Set.of("Payment", "Card", "Cash"),
                catalogued(compile(PAYMENTS + "record Unmarked() implements Payment {}")));
    }

    @Test
    void aModuleWithoutFunctionsListsItsMarkedTypes() throws Exception {
        assertEquals(
                Set.of("Voucher", "Code"),
                catalogued(compile("record Code() {} @WireType record Voucher<T>(Code code, T more) {}")));
    }

    @Test
    void oneDeclarationListsAClassOfAnotherJar() throws Exception {
        assertEquals(Set.of("FileInfo"), catalogued(compile("""
                @WireTypes(org.opentest4j.FileInfo.class) interface Models {}
                @DistributedFunction static void keep(org.opentest4j.FileInfo file) {}""")));
    }

    @Test
    void aListedClassBringsThoseOfItsFields() throws Exception {
        assertEquals(
                Set.of("Invoice", "Line"),
                catalogued(
                        compile(
                                "static class Line {} static class Invoice { private List<Line> lines; } @WireTypes(Invoice.class) interface Models {}")));
    }

    @ParameterizedTest
    @CsvSource({
        "java.nio.file.Path, names a file of one machine",
        "com.google.common.collect.ImmutableList, do not know this collection",
        "org.opentest4j.ValueWrapper, ValueWrapper.value is java.io.Serializable",
        "int[], list only classes",
        "Missing, cannot find symbol"
    })
    void noListAdmitsWhatCannotTravel(String type, String error) {
        assertThat(compile("@WireTypes(" + type + ".class) interface Models {}"))
                .hadErrorContaining(error);
    }

    @Test
    void aMarkedClassThatIsNeverSentStillCompiles() {
        Compilation compilation = compile("@WireType static class Unused { Thread thread; }");

        assertThat(compilation).succeededWithoutWarnings();
        assertThat(compilation).hadNoteContaining("Unused.thread");
    }

    @Test
    void theLockGuardsImplementationsAndTheirComponents() throws IOException {
        assertThat(compile(PAYMENTS.replace("interface", "sealed interface"))).succeeded();
        assertThat(compile(PAYMENTS)).succeeded();
        assertTrue(Files.readAllLines(folder.resolve("lock"))
                .contains("type shop.Functions$Payment open(shop.Functions$Card, shop.Functions$Cash)"));

        assertThat(compile(PAYMENTS.replace("@WireType record Cash", "record Cash")))
                .hadErrorContaining("subtypes can only be added");
        assertThat(compile(PAYMENTS.replace("String digits", "long digits")))
                .hadErrorContaining("components can only be added");
        assertThat(compile(PAYMENTS + "@WireType record Gift() implements Payment {}"))
                .succeeded();
    }
}
