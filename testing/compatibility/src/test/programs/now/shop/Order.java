package shop;

import java.math.BigDecimal;
import java.util.List;

/// As the program has it now, with components that nodes of before do not know.
public record Order(String item, int pieces, BigDecimal price, List<String> notes) {
    static Order sample(int number) {
        return new Order("item " + number, number, BigDecimal.valueOf(number, 2), List.of("fragile", "urgent"));
    }
}
