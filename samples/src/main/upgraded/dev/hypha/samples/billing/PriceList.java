package dev.hypha.samples.billing;

import dev.hypha.Shared;
import dev.hypha.annotations.DistributedFunction;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The prices of products, now with a discount.
///
/// @param lookUp the time that it takes to find a price, as in a database
public record PriceList(Duration lookUp) {
    /// The discount on a bill.
    public enum Discount {
        NONE,
        STAFF
    }

    /// Unchanged: callers with the previous version still call this function.
    @DistributedFunction(idempotent = true)
    List<Bill> bill(Shared<Map<String, BigDecimal>> prices, String orders) throws InterruptedException {
        return bill(prices, orders, Discount.NONE);
    }

    /// A new parameter makes this a new function, in addition to the previous one.
    @DistributedFunction(idempotent = true)
    List<Bill> bill(Shared<Map<String, BigDecimal>> prices, String orders, Discount discount) throws InterruptedException {
        Map<String, Bill> bills = new TreeMap<>();
        for (Order order : Order.parse(orders)) {
            BigDecimal amount = price(prices.get(), order.product(), discount).multiply(BigDecimal.valueOf(order.pieces()));
            bills.merge(
                    order.customer(),
                    new Bill(order.customer(), amount, order.pieces()),
                    (one, other) ->
                            new Bill(one.customer(), one.amount().add(other.amount()), one.pieces() + other.pieces()));
        }
        return new ArrayList<>(bills.values());
    }

    private BigDecimal price(Map<String, BigDecimal> prices, String product, Discount discount) throws InterruptedException {
        Thread.sleep(lookUp);
        BigDecimal price = prices.get(product);
        if (price == null) {
            throw new IllegalArgumentException("there is no product '" + product + "'");
        }
        return discount == Discount.STAFF ? price.movePointLeft(1).multiply(BigDecimal.valueOf(9)) : price;
    }
}
