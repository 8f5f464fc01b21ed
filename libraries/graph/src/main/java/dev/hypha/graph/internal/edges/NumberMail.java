package dev.hypha.graph.internal.edges;

import static dev.hypha.graph.internal.EngineAccess.access;

import dev.hypha.graph.internal.Links;
import dev.hypha.spi.internal.Thresholds;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/// Sends numbers between workers in rounds of bounded size. All workers take part in each round until all have
/// finished. Used by one thread.
public final class NumberMail {
    private static final int ROUND_NUMBERS = Thresholds.of(1 << 18, 96);

    /// Takes the numbers of one worker in one round.
    interface Receiver {
        void accept(long[] numbers, int count) throws IOException;
    }

    private final Links links;
    private final int self;
    private final int capacity;
    private final Receiver receiver;
    private final long[][] out;
    private final long[][] in;
    private final int[] sizes;

    NumberMail(Links links, Assignment assignment, Receiver receiver) {
        this(links, assignment, ROUND_NUMBERS / assignment.workers() / 6 * 6, receiver);
    }

    private NumberMail(Links links, Assignment assignment, int capacity, Receiver receiver) {
        this.links = links;
        this.self = assignment.worker();
        this.receiver = receiver;
        this.capacity = capacity;
        this.out = new long[assignment.workers()][capacity];
        this.in = new long[assignment.workers()][];
        Arrays.setAll(in, worker -> worker == self ? out[self] : new long[capacity]);
        this.sizes = new int[assignment.workers()];
    }

    /// Adds a number. Those of an entry of two or three arrive together.
    void add(int worker, long number) {
        out[worker][sizes[worker]++] = number;
        if (sizes[worker] == capacity) {
            try {
                boolean unusedFinished = round(false);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    void finish() throws IOException {
        while (!round(true)) {
            Interruption.check();
        }
    }

    private boolean round(boolean hasFinished) throws IOException {
        int[] received = new int[in.length];
        received[self] = sizes[self];
        AtomicBoolean haveAll = new AtomicBoolean(hasFinished);
        try {
            links.exchange(
                    (worker, to) -> {
                        to.writeInt(hasFinished ? 1 : 0);
                        to.writeInt(sizes[worker]);
                        access().write(to, out[worker], 0, sizes[worker]);
                        access().flush(to);
                    },
                    (worker, from) -> {
                        if (from.readInt() == 0) {
                            haveAll.set(false);
                        }
                        received[worker] = from.readCount(capacity);
                        access().read(from, in[worker], 0, received[worker]);
                    });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the worker was interrupted");
        }
        for (int worker = 0; worker < in.length; worker++) {
            receiver.accept(in[worker], received[worker]);
        }
        Arrays.fill(sizes, 0);
        return haveAll.get();
    }

    /// Gives each worker a few numbers of all.
    public static List<long[]> gather(Links links, Assignment assignment, long... own) throws IOException {
        List<long[]> all = new ArrayList<>();
        NumberMail mail = new NumberMail(
                links, assignment, own.length + 1, (numbers, count) -> all.add(Arrays.copyOf(numbers, count)));
        for (int worker = 0; worker < assignment.workers(); worker++) {
            for (long each : own) {
                mail.add(worker, each);
            }
        }
        mail.finish();
        return all;
    }
}
