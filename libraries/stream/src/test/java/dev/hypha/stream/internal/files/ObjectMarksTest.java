package dev.hypha.stream.internal.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.StoredObject;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObjectMarksTest {
    private static StoredObject object(int number) {
        return new StoredObject(new ObjectPath("b1", "k" + number), 1, "e");
    }

    private static ObjectMark read(int number) {
        return ObjectMark.atStart(object(number)).at(number, 0xFFFF_FFFFL, ObjectMark.Stage.DONE);
    }

    @Test
    void anObjectIsForgottenAWeekAfterItHasGone() {
        ObjectMarks marks = new ObjectMarks();
        IntStream.range(0, 100).forEach(each -> marks.put(read(each)));
        for (long hours : List.of(0L, 168L, 169L)) {
            assertTrue(marks.get(read(99).key()).isPresent());
            IntStream.range(0, 50).forEach(each -> assertFalse(marks.take(object(each))));
            marks.age(500_000 + hours, _ -> {});
        }
        List<ObjectMark> kept = new ArrayList<>();
        ObjectMark.read(marks.position(), kept::add);
        assertEquals(IntStream.range(0, 50).mapToObj(ObjectMarksTest::read).toList(), kept);
        assertTrue(marks.take(object(99)));
        assertFalse(marks.take(object(99)));
    }

    @ParameterizedTest
    @CsvSource({
        "046231046b31020265, true,",
        "046231046b31020265000010415141414167453d, false,",
        "046231046b310202650000104151414141674542, false, SHORT_OF_HEAP",
        "046231046b310202650000104151454141674543, true, LONG_LISTING"
    })
    void mailKeepsTheFormOfAListOfObjects(String hex, boolean endsListing, BucketMail.Hint hint) {
        BucketMail mail = new BucketMail(
                List.of(object(1)), endsListing, List.of(), false, hint == null ? Set.of() : Set.of(hint));
        assertEquals(hex, HexFormat.of().formatHex(mail.bytes("b1")));
        assertEquals(mail, BucketMail.read(HexFormat.of().parseHex(hex)));
    }
}
