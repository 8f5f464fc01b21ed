package dev.hypha.samples.billing;

import dev.hypha.samples.billing.OrderFiles;
import dev.hypha.DistributedRuntime;
import dev.hypha.blobs.Share;
import dev.hypha.blobs.Sharing;
import java.util.Map;
import java.math.BigDecimal;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.samples.billing.PriceList.Discount;
import dev.hypha.samples.workers.QuietLog;
import dev.hypha.samples.workers.WorkerMain;

/// A client of the next version: it calls the function that only this version has.
public final class StaffBill {
    private StaffBill() {}

    /// Prints a bill with the discount for staff.
    ///
    /// @param peers the endpoints of workers
    /// @throws InterruptedException if interrupted
    public static void main(String[] peers) throws InterruptedException {
        QuietLog.warnings();
        WorkerMain.endWithParent();
        try (DistributedRuntime cluster = ClusterRuntime.builder()
                .cluster(BillingSample.CLUSTER)
                .client()
                .peers(peers)
                .start();
 Share<Map<String, BigDecimal>> prices = Sharing.of(cluster).put(OrderFiles.PRICES)) {
            for (Bill bill : cluster.spawn(PriceListCalls.bill(prices.ref(), "ada;tea;10", Discount.STAFF))
                    .join()) {
                System.out.printf(
                        "%s owes %.2f for %d pieces, with a discount%n", bill.customer(), bill.amount(), bill.pieces());
            }
        }
    }
}
