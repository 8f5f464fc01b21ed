package dev.hypha.ledger.hiero;

import dev.hypha.ledger.Proof;
import dev.hypha.ledger.spi.LedgerEngine;
import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.hiero.consensus.state.signed.ReservedSignedState;
import org.hiero.consensus.state.signed.SignedState;
import org.jspecify.annotations.Nullable;

/// Follows the latest state that more than two thirds of the weight have signed. Hiero checks the signatures, but
/// reports to nobody, so a thread looks: often while an answer waits, and otherwise seldom.
final class SignedStates {
    private static final Duration OFTEN = Duration.ofMillis(3);
    private static final Duration SELDOM = Duration.ofMillis(500);

    private final Map<Long, String> names;
    private volatile Supplier<@Nullable ReservedSignedState> latest = () -> null;
    private volatile Optional<BackgroundLoop> follower = Optional.empty();
    private long reported;
    private volatile long awaited;

    SignedStates(Map<Long, String> names) {
        this.names = names;
    }

    void follow(Supplier<@Nullable ReservedSignedState> source, LongPredicate report) {
        latest = source;
        follower = Optional.of(
                new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-ledger-signed"), () -> reportLatest(report))
                        .start());
    }

    private Duration reportLatest(LongPredicate report) {
        long round = withLatest(SignedState::getRound).orElse(0L);
        if (round > reported && report.test(round)) {
            reported = round;
        }
        return awaited > reported ? OFTEN : SELDOM;
    }

    void await(long round) {
        if (round > awaited) {
            awaited = round;
            follower.ifPresent(BackgroundLoop::wake);
        }
    }

    private <T> Optional<T> withLatest(Function<SignedState, T> reader) {
        try (ReservedSignedState reserved = latest.get()) {
            return reserved == null || reserved.isNull() ? Optional.empty() : Optional.of(reader.apply(reserved.get()));
        }
    }

    CompletableFuture<Optional<LedgerEngine.Proven>> prove(String key) {
        return withLatest(signed -> {
                    HieroCells cells = new HieroCells(signed.getState());
                    return cells.get(key)
                            .map(value ->
                                    new LedgerEngine.Proven(value, new Proof(cells.pathOf(key), signaturesOf(signed))));
                })
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> CompletableFuture.failedFuture(new IllegalStateException("no state is signed")));
    }

    private List<Proof.Signed> signaturesOf(SignedState signed) {
        return signed.getSigSet().getSigningNodes().stream()
                .map(node -> new Proof.Signed(
                        Objects.requireNonNull(names.get(node.id())),
                        Objects.requireNonNull(signed.getSigSet().getSignature(node))
                                .getBytes()
                                .toBase64()))
                .sorted(Comparator.comparing(Proof.Signed::member))
                .toList();
    }

    void stop() {
        follower.ifPresent(BackgroundLoop::close);
    }
}
