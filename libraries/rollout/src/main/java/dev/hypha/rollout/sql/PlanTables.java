package dev.hypha.rollout.sql;

import dev.hypha.rollout.OwnedPlan;
import dev.hypha.rollout.PlanSummary;
import dev.hypha.rollout.RolloutState;
import dev.hypha.rollout.Rollouts;
import dev.hypha.rollout.SubmissionCatalogue;
import dev.hypha.security.Access;
import dev.hypha.security.Permission;
import dev.hypha.spi.Catalogue;
import dev.hypha.sql.spi.ClusterScan;
import dev.hypha.sql.spi.Table;
import dev.hypha.sql.spi.TableProvider;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/// The table `plans`. It has no steps and no values, which may be secret.
public final class PlanTables implements TableProvider {

    record PlanRow(
            String id,
            String name,
            RolloutState state,
            Instant submittedAt,
            int tenants,
            List<String> tenantsByState,
            String owner) {}

    /// For [java.util.ServiceLoader].
    public PlanTables() {}

    @Override
    public List<Table<?>> tables() {
        return List.of(Table.of("plans", "The plans of rollouts.", PlanRow.class, PlanTables::read));
    }

    @Override
    public List<Catalogue> catalogues() {
        return List.of(new SubmissionCatalogue());
    }

    private static void read(ClusterScan scan, Consumer<PlanRow> rows) throws InterruptedException {
        scan.require(Permission.READ_STATE, Access.SOME_FUNCTION);
        for (OwnedPlan owned :
                Rollouts.of(scan.runtime()).within(scan.patience()).listWithOwners()) {
            PlanSummary plan = owned.plan();
            rows.accept(new PlanRow(
                    plan.id(),
                    plan.name(),
                    plan.state(),
                    plan.submitted(),
                    plan.tasks().values().stream().mapToInt(Integer::intValue).sum(),
                    plan.tasks().entrySet().stream()
                            .map(each -> each.getKey() + " " + each.getValue())
                            .sorted()
                            .toList(),
                    owned.owner()));
        }
    }
}
