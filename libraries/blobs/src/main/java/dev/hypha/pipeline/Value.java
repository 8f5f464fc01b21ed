package dev.hypha.pipeline;

import dev.hypha.NodeId;
import dev.hypha.blobs.internal.kept.Location;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A kept object, or the buckets of one call, as its pipeline knows it.
final class Value extends Source {
    /// The number of the step that has made it.
    final long step;

    /// Its call, for messages.
    final CallTitle title;

    /// Its holders are the last known ones, also if it [is not stored][#isStored]. Renewals read it too.
    volatile Location location;

    /// False if it is lost, or was dropped.
    boolean isStored = true;

    /// The worker for calls that read it. That may have yet to fetch it.
    NodeId home;

    /// Null if it cannot be made again, and so needs a second copy.
    @Nullable
    Recipe recipe;

    /// The number of steps that its loss could repeat.
    int depth;

    /// How often buckets have come out differently.
    int version;

    /// Whether a step that has read these buckets is over.
    boolean wasRead;

    /// Whether calls on all workers read the object, as they do a model.
    boolean isCommon;

    /// After a second copy has failed, the next try waits longer each time.
    long copyNotBeforeNanos = System.nanoTime();

    Duration copyPause = Duration.ZERO;

    Value(Location location, Recipe recipe) {
        super(location.name());
        this.location = location;
        this.recipe = recipe;
        step = recipe.step;
        title = recipe.title();
        home = location.holders().getFirst();
        depth = 1 + recipe.inputs().mapToInt(each -> each.depth).max().orElse(0);
    }

    boolean isBuckets() {
        return location.kind() == Location.Kind.BUCKETS;
    }

    boolean isUnique() {
        return location.kind() == Location.Kind.UNIQUE_OBJECT;
    }

    /// Records that it is about to be read. From then on, another value could not take the place of a unique one.
    void use() {
        if (isUnique()) {
            forgetRecipe();
        }
    }

    void forgetRecipe() {
        recipe = null;
        depth = 0;
    }

    /// Records which workers have it.
    void foundAt(List<NodeId> holders) {
        isStored = !holders.isEmpty();
        if (isStored) {
            location = location.as(name, holders);
            home = holders.contains(home) ? home : holders.getFirst();
        }
    }

    @Override
    List<Value> values() {
        return List.of(this);
    }

    @Override
    String key() {
        return location.key();
    }
}
