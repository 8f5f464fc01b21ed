package dev.hypha.rollout;

import dev.hypha.coordination.Versioned;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Decides which tasks start next, and what the others wait for. Pure, and not thread safe.
///
/// Tasks start in the order of their plans' submission. One that needs a lock that is taken, or that an earlier plan
/// still needs, is passed. A task takes all its locks at once, and otherwise only waits for earlier plans, so there
/// is no deadlock. A plan that has failed or is paused reserves nothing, so that a fix can overtake it.
final class Schedule {
    private final Map<String, PlanBook> plans = new HashMap<>();

    /// The tasks whose plan is not stored yet. A large plan is stored in parts, and its own record last.
    private final Map<String, List<Versioned<TaskRecord>>> early = new HashMap<>();

    private final Map<String, NavigableSet<PlanBook>> queues = new LinkedHashMap<>();
    private final Map<String, BitSet> slots = new HashMap<>();
    private final Map<String, TaskRecord> held = new HashMap<>();

    /// For each lock, how many waiting tasks of each plan need it.
    private final Map<String, NavigableMap<PlanBook, Integer>> wanted = new HashMap<>();

    /// For each lock of a whole plan, the plans that move or hold something.
    private final Map<String, NavigableSet<PlanBook>> claimed = new HashMap<>();

    record Admission(Versioned<TaskRecord> task, TaskRecord.Slot slot) {}

    private record Obstacle(String lock, String owner) {}

    Optional<PlanBook> plan(String id) {
        return Optional.ofNullable(plans.get(id));
    }

    List<PlanBook> plans() {
        return plans.values().stream().sorted(PlanBook.BY_TICKET).toList();
    }

    /// The ids of the plans that have tasks, but no record of their own.
    Set<String> incomplete() {
        return Set.copyOf(early.keySet());
    }

    void addPlan(Versioned<PlanRecord> plan) {
        plans.putIfAbsent(plan.value().id(), new PlanBook(plan));
        Optional.ofNullable(early.remove(plan.value().id())).orElse(List.of()).forEach(this::put);
    }

    void removePlan(String id) {
        early.remove(id);
        Optional.ofNullable(plans.remove(id)).ifPresent(book -> {
            book.tasks().forEach(task -> account(book, task.value(), false));
            file(queues, book.plan().queue(), book, false);
            book.plan().locks().forEach(lock -> file(claimed, lock, book, false));
        });
    }

    /// Takes a version of a task, unless a later one is known.
    void put(Versioned<TaskRecord> task) {
        @Nullable PlanBook book = plans.get(task.value().plan());
        if (book == null) {
            early.computeIfAbsent(task.value().plan(), _ -> new ArrayList<>()).add(task);
            return;
        }
        Optional<Versioned<TaskRecord>> before = book.latest(task.value());
        if (before.isEmpty() || before.get().revision() < task.revision()) {
            before.ifPresent(old -> account(book, old.value(), false));
            account(book, task.value(), true);
            book.put(task);
            file(queues, book.plan().queue(), book, book.moves());
            book.plan().locks().forEach(lock -> file(claimed, lock, book, book.moves() || book.holds()));
        }
    }

    private void account(PlanBook book, TaskRecord task, boolean adds) {
        task.tenure().map(TaskRecord.Tenure::slot).ifPresent(slot -> {
            slots.computeIfAbsent(slot.queue(), _ -> new BitSet()).set(slot.number(), adds);
            slots.remove(slot.queue(), new BitSet());
        });
        for (String lock : task.assignment().locks()) {
            if (task.waits()) {
                Map<PlanBook, Integer> counts = wanted.computeIfAbsent(lock, _ -> new TreeMap<>(PlanBook.BY_TICKET));
                counts.merge(book, adds ? 1 : -1, Integer::sum);
                counts.remove(book, 0);
                wanted.remove(lock, Collections.<PlanBook, Integer>emptyNavigableMap());
            } else if (task.tenure().isPresent() && adds) {
                held.put(lock, task);
            } else if (task.tenure().isPresent()) {
                held.remove(lock);
            }
        }
    }

    private static void file(Map<String, NavigableSet<PlanBook>> index, String key, PlanBook book, boolean belongs) {
        NavigableSet<PlanBook> books = index.computeIfAbsent(key, _ -> new TreeSet<>(PlanBook.BY_TICKET));
        if (belongs) {
            books.add(book);
        } else {
            books.remove(book);
        }
        if (books.isEmpty()) {
            index.remove(key);
        }
    }

    /// The tasks that can start now, together.
    List<Admission> admissions(int max) {
        List<Admission> admitted = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        queues.forEach((queue, books) -> {
            BitSet used = (BitSet) slots.getOrDefault(queue, new BitSet()).clone();
            for (PlanBook book : books) {
                boolean hasRoom = book.visitDue(task -> {
                    if (admitted.size() >= max
                            || used.cardinality() >= book.plan().maxConcurrency()) {
                        return false;
                    } else if (Collections.disjoint(taken, task.assignment().locks())
                            && obstacle(book, task).isEmpty()) {
                        admitted.add(new Admission(
                                book.latest(task).orElseThrow(), new TaskRecord.Slot(queue, used.nextClearBit(0))));
                        used.set(used.nextClearBit(0));
                        taken.addAll(task.assignment().locks());
                    }
                    return true;
                });
                if (!hasRoom) {
                    break;
                }
            }
        });
        return admitted;
    }

    private Optional<Obstacle> obstacle(PlanBook book, TaskRecord task) {
        for (List<String> locks : List.of(task.assignment().locks(), book.plan().locks())) {
            for (String lock : locks) {
                @Nullable TaskRecord holder = held.get(lock);
                if (holder != null
                        && (!holder.plan().equals(task.plan())
                                || task.assignment().locks().contains(lock))) {
                    return Optional.of(new Obstacle(lock, holder.plan()));
                }
                Optional<PlanBook> rival = rival(book, lock);
                if (rival.isPresent()) {
                    return Optional.of(new Obstacle(lock, rival.get().plan().id()));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<PlanBook> rival(PlanBook book, String lock) {
        for (PlanBook other :
                wanted.getOrDefault(lock, Collections.emptyNavigableMap()).keySet()) {
            if (other.ticket() >= book.ticket()) {
                break;
            } else if (other.moves()) {
                return Optional.of(other);
            }
        }
        return claimed.getOrDefault(lock, Collections.emptyNavigableSet()).stream()
                .filter(other -> other.ticket() < book.ticket() || (!other.equals(book) && other.holds()))
                .findFirst();
    }

    /// Says what a waiting task waits for.
    String explain(PlanBook book, TaskRecord task) {
        int used = slots.getOrDefault(book.plan().queue(), new BitSet()).cardinality();
        return "waits for "
                + book.waveBefore(task)
                        .map(other -> "wave " + other.assignment().wave() + " (" + other.tenant() + ": "
                                + other.state().text() + ")")
                        .or(() -> obstacle(book, task)
                                .map(it -> "the lock '" + it.lock() + "' of the plan " + it.owner()))
                        .orElse(
                                used >= book.plan().maxConcurrency()
                                        ? "a slot: " + used + " of "
                                                + book.plan().maxConcurrency() + " are taken by running or paused tasks"
                                        : "a driver");
    }
}
