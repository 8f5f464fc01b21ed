package dev.hypha.samples.billing;

import dev.hypha.Shared;
import dev.hypha.annotations.DistributedFunction;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Looks up the prices that a client shares. Each worker binds its own object to this class, and calls run on it.
///
/// @param lookUp the time that it takes to find a price, as in a database
public record PriceList(Duration lookUp) {
    /// Calculates the amounts that the customers of an order file owe.
    @DistributedFunction(idempotent = true)
    List<Bill> bill(Shared<Map<String, BigDecimal>> prices, String orders) throws InterruptedException {
        return billAt(prices.get(), orders);
    }

    List<Bill> billAt(Map<String, BigDecimal> prices, String orders) throws InterruptedException {
        Map<String, BigDecimal> amounts = new TreeMap<>();
        for (Order order : Order.parse(orders)) {
            BigDecimal amount = price(prices, order.product()).multiply(BigDecimal.valueOf(order.pieces()));
            amounts.merge(order.customer(), amount, BigDecimal::add);
        }
        List<Bill> bills = new ArrayList<>();
        amounts.forEach((customer, amount) -> bills.add(new Bill(customer, amount)));
        return bills;
    }

    private BigDecimal price(Map<String, BigDecimal> prices, String product) throws InterruptedException {
        Thread.sleep(lookUp);
        BigDecimal price = prices.get(product);
        if (price == null) {
            throw new IllegalArgumentException("there is no product '" + product + "'");
        }
        return price;
    }
}
