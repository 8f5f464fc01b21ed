package dev.hypha.samples.durable;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Durable;
import java.io.IOException;
import java.time.Duration;

/// The next version: a payment has a currency, and a parcel gets a label.
final class Sales {
 private Sales() {}

 record Payment(int order, int cents, String currency) {}

 @DistributedFunction(idempotent = true)
 static void sell(int order, String books) throws InterruptedException {
  Durable durable = Durable.current();
  durable.compensate("refund", SalesCalls.refund(order, books));
  durable.step("charge", SalesCalls.charge(new Payment(order, 1_999, "EUR"), books)).join();
  if (!durable.await("packed", Boolean.class, Duration.ofDays(14)).orElse(false)) { throw new IllegalStateException("order " + order + " is out of stock"); }
  durable.refuseCancel();
durable.step("label", SalesCalls.carry("label", order, books)).join();
  durable.step("ship", SalesCalls.carry("ship", order, books)).join();
 }

 @DistributedFunction(idempotent = true)
 static void charge(Payment payment, String books) throws IOException { new Books(books).enter("charge", payment.order(), Durable.current().idempotencyKey()); }

 @DistributedFunction(idempotent = true)
 static void refund(int order, String books) throws IOException {
  if (new Books(books).count("charge", order) > 0) { new Books(books).enter("refund", order, Durable.current().idempotencyKey()); }
 }

 @DistributedFunction(idempotent = true)
 static void carry(String service, int order, String books) throws IOException { new Books(books).enter(service, order, Durable.current().idempotencyKey()); }
}
