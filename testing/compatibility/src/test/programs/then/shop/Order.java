package shop;

/// As the program had it at first.
public record Order(String item, int pieces) {
    static Order sample(int number) {
        return new Order("item " + number, number);
    }
}
