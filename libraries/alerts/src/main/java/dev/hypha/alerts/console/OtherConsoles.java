package dev.hypha.alerts.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.alerts.Silence;
import dev.hypha.alerts.internal.AlertJson;
import dev.hypha.alerts.internal.send.Deliveries;
import dev.hypha.alerts.internal.send.Receiver;
import dev.hypha.alerts.internal.watch.Incident;
import dev.hypha.alerts.internal.watch.Symptom;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.LockInfo;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.Versioned;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Agrees with other consoles, through the cluster's coordination, on who sends, on ids, and on silences.
///
/// A console holds back only while it can see that another one leads. So without coordination, a quorum or the right
/// to use them, each sends: a double message is better than none.
final class OtherConsoles implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OtherConsoles.class);
    private static final String SPACE = "alerts";
    private static final String SILENCE = "silence/";
    private static final String SENT = "sent/";
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final Duration ID_KEPT = Duration.ofMinutes(2);
    private static final Duration REGISTER_MAX = Duration.ofDays(1);

    /// For so many looks, a free lock is taken for an election that is under way.
    private static final int LOOKS_WITHOUT_LEADER = 3;

    private final Coordination coordination;
    private final Registers<String> registers;
    private final Optional<String> lock;
    private final Silences silences;
    private final Deliveries deliveries;

    /// The ids of open alerts by the registers that name them, with when each was written.
    private final Map<String, Claim> claims = new ConcurrentHashMap<>();

    private @Nullable Subscription candidacy;
    private int looksWithoutLeader;
    private volatile @Nullable Hold hold;
    private volatile boolean isReachable;
    private volatile boolean maySend;

    private record Claim(String id, Instant written) {}

    OtherConsoles(ClusterRuntime runtime, List<Receiver> receivers, Silences silences, Deliveries deliveries) {
        this.coordination = Coordination.of(runtime).within(TIMEOUT);
        this.registers = coordination.registers(SPACE, String.class);
        this.silences = silences;
        this.deliveries = deliveries;
        // A console with other receivers, or with none, must not keep this one from sending.
        this.lock = Optional.of(SPACE + "/sender-"
                        + hash(receivers.stream()
                                .map(it -> it.name() + it.least())
                                .sorted()
                                .toList()
                                .toString()))
                .filter(_ -> !receivers.isEmpty());
    }

    private static UUID hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
    }

    /// Whether this console is to send, as of the latest [#look].
    boolean maySend() {
        return maySend;
    }

    /// Exchanges what the consoles share, and decides who sends. Called by one thread.
    ///
    /// @param open the ids of this console's open alerts
    void look(Set<String> open) throws InterruptedException {
        try {
            if (!isReachable && coordination.topology().algorithm().equals("none")) {
                maySend = true;
                return;
            }
            // First, so that a new leader knows all that the last one has sent.
            boolean isSender = isSender();
            exchangeDeliveries();
            exchangeSilences();
            renewClaims(open);
            isReachable = true;
            maySend = isSender;
        } catch (CoordinationException | IllegalStateException e) {
            if (isReachable) {
                LOG.warn(
                        "this console sends alerts without asking others, until coordination is back: {}",
                        e.getMessage());
            }
            isReachable = false;
            maySend = true;
        }
    }

    private boolean isSender() throws InterruptedException {
        if (lock.isEmpty()) {
            return false;
        }
        if (candidacy == null) {
            candidacy = coordination.stand(lock.get(), LEASE, won -> {
                hold = won;
                new CountDownLatch(1).await();
            });
        }
        Optional<LockInfo> leader = coordination.lockInfo(lock.get());
        looksWithoutLeader = leader.isEmpty() ? looksWithoutLeader + 1 : 0;
        Hold own = hold;
        return leader.map(it -> own != null && own.token() == it.token())
                .orElse(looksWithoutLeader > LOOKS_WITHOUT_LEADER);
    }

    private void exchangeDeliveries() throws InterruptedException {
        Map<String, String> shared = list(SENT);
        deliveries.merge(shared);
        for (Map.Entry<String, String> each : deliveries.all().entrySet()) {
            if (!each.getValue().equals(shared.get(each.getKey()))) {
                registers.putFor(SENT + each.getKey(), each.getValue(), REGISTER_MAX, Condition.always());
            }
        }
    }

    /// Tells the others of a change now, because this console may stop before its next [#look].
    void shareSilences() throws InterruptedException {
        try {
            if (isReachable) {
                exchangeSilences();
            }
        } catch (CoordinationException | IllegalStateException e) {
            LOG.debug("the silences are shared when coordination is back", e);
        }
    }

    private synchronized void exchangeSilences() throws InterruptedException {
        Map<String, String> shared = list(SILENCE);
        shared.forEach((id, json) -> {
            try {
                silences.merge(AlertJson.MAPPER.readValue(json, Silence.class));
            } catch (IOException e) {
                LOG.debug("the register {}{} is no silence", SILENCE, id, e);
            }
        });
        for (Silence each : silences.all()) {
            String json = new String(AlertJson.bytes(each), UTF_8);
            if (!json.equals(shared.get(each.id()))) {
                registers.putFor(SILENCE + each.id(), json, REGISTER_MAX, Condition.always());
            }
        }
    }

    private Map<String, String> list(String prefix) throws InterruptedException {
        Map<String, String> all = new HashMap<>();
        registers.list(prefix).all().forEach((key, value) -> all.put(key.substring(prefix.length()), value.value()));
        return all;
    }

    /// The id that another console has given the alert of a symptom, or a new one.
    String idFor(Symptom symptom, Predicate<String> isTaken) throws InterruptedException {
        String register = "id/" + hash(symptom.key());
        String id = UUID.randomUUID().toString().replace("-", "").substring(0, 12);
        try {
            if (isReachable) {
                id = claim(register, id, isTaken);
            }
        } catch (CoordinationException | IllegalStateException e) {
            LOG.debug("the alert {} has an id of its own", id, e);
        }
        claims.put(register, new Claim(id, Instant.now()));
        return id;
    }

    private String claim(String register, String fresh, Predicate<String> isTaken) throws InterruptedException {
        Optional<Versioned<String>> known = registers.get(register);
        if (known.isPresent() && !isTaken.test(known.get().value())) {
            return known.get().value();
        }
        try {
            return registers
                    .putFor(
                            register,
                            fresh,
                            ID_KEPT,
                            known.map(Versioned::unchanged).orElse(Condition.absent()))
                    .value();
        } catch (CoordinationException e) {
            if (e.kind() != CoordinationException.Kind.CONFLICT) {
                throw e;
            }
            return registers
                    .get(register)
                    .map(Versioned::value)
                    .filter(isTaken.negate())
                    .orElse(fresh);
        }
    }

    /// Offers the id of an alert that was open before a restart to consoles that start later.
    void resume(Incident open) {
        claims.put("id/" + hash(open.main().key()), new Claim(open.id(), Instant.EPOCH));
    }

    private void renewClaims(Set<String> open) throws InterruptedException {
        for (Map.Entry<String, Claim> each : Map.copyOf(claims).entrySet()) {
            Claim claim = each.getValue();
            if (claim.written.plus(ID_KEPT.dividedBy(3)).isAfter(Instant.now())) {
                continue;
            }
            if (open.contains(claim.id)) {
                registers.putFor(each.getKey(), claim.id, ID_KEPT, Condition.always());
                claims.replace(each.getKey(), claim, new Claim(claim.id, Instant.now()));
            } else {
                claims.remove(each.getKey(), claim);
            }
        }
    }

    @Override
    public void close() {
        if (candidacy != null) {
            candidacy.close();
        }
    }
}
