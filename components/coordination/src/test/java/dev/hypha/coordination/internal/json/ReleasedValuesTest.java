package dev.hypha.coordination.internal.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The [ExactForms] in which a release has stored a register are read and written as it did.
class ReleasedValuesTest {
    private static final String FIXTURE = "exact-forms.json";
    private static final Order ORDER =
            new Order(List.of(new Card("17"), new Free(), Voucher.GIFT), BitSet.valueOf(new long[] {5, -1}), 250);

    sealed interface Payment {}

    record Card(String number) implements Payment {}

    record Free() implements Payment {}

    enum Voucher implements Payment {
        GIFT
    }

    record Order(List<Payment> paid, BitSet seats, long price) {
        public String getPrice() {
            return price + " cents";
        }
    }

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws IOException {
        Files.writeString(Path.of(arguments[0], FIXTURE), Json.write(ORDER, Json.typeOf(Order.class), "key"));
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(FIXTURE);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void bothDirectionsAreTheSame(Path fixture) throws IOException {
        assertEquals(ORDER, Json.read(Files.readString(fixture), Order.class, "key"));
        assertEquals(Files.readString(fixture), Json.writeRegister(ORDER, Json.typeOf(Order.class), "key"));
    }
}
