package dev.hypha.ledger.hiero;

import com.swirlds.base.time.Time;
import dev.hypha.ledger.spi.Cells;
import dev.hypha.ledger.spi.LedgerEngine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// The real engine, in a member that misbehaves when files in its folder say so.
///
/// | file | effect |
/// |---|---|
/// | `lies` | each line is sent as a command, from Base64 |
/// | `diverge` | the member writes a cell that the others do not have |
/// | `ahead` | its wall clock is so many seconds ahead |
/// | `overrides` | where it looks for its peers |
public final class ScriptedProvider implements LedgerEngine.Provider {
    private final AtomicBoolean diverge = new AtomicBoolean();
    private volatile long ahead;

    @Override
    public LedgerEngine create(LedgerEngine.Context context) {
        Path folder = context.folder().getParent();
        Time time = new Time() {
            @Override
            public long nanoTime() {
                return System.nanoTime();
            }

            @Override
            public long currentTimeMillis() {
                return now().toEpochMilli();
            }

            @Override
            public Instant now() {
                return Instant.now().plusSeconds(ahead);
            }
        };
        LedgerEngine real = new HieroEngine(
                context,
                time,
                read(folder.resolve("overrides"))
                        .map(text -> Map.of("gossip.endpointOverrides", text))
                        .orElse(Map.of()));
        Runnable obey = () -> {
            take(folder.resolve("lies"))
                    .ifPresent(text -> text.lines()
                            .forEach(line -> real.submit(Base64.getDecoder().decode(line))));
            take(folder.resolve("diverge")).ifPresent(_ -> diverge.set(true));
            ahead = read(folder.resolve("ahead")).map(Long::parseLong).orElse(0L);
        };
        var _ = Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(obey, 0, 100, TimeUnit.MILLISECONDS);
        return changing(
                LedgerEngine.class,
                real,
                "start",
                arguments -> arguments[1] = changing(
                        LedgerEngine.Application.class,
                        (LedgerEngine.Application) arguments[1],
                        "endRound",
                        ofRound -> {
                            if (diverge.getAndSet(false)) {
                                ((Cells) ofRound[1]).put("invented", new byte[] {1});
                            }
                        }));
    }

    private static <T> T changing(Class<T> type, T real, String name, Consumer<Object[]> before) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    if (method.getName().equals(name)) {
                        before.accept(arguments);
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    private static Optional<String> read(Path file) {
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<String> take(Path file) {
        return read(file).filter(_ -> file.toFile().delete());
    }
}
