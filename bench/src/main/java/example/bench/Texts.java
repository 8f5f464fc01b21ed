package example.bench;

import dev.hypha.Shared;
import dev.hypha.annotations.DistributedFunction;
import java.util.List;

/// Functions that do next to nothing.
public final class Texts {
    private Texts() {}

    /// The length of a text, in digits.
    @DistributedFunction
    public static String length(String text) {
        return Integer.toString(text.length());
    }

    /// The length of one of many texts, in digits.
    @DistributedFunction
    public static String lengthAt(Shared<List<String>> texts, int index) {
        return length(texts.get().get(index));
    }
}
