package dev.hypha.console.internal.cluster;

import com.fasterxml.jackson.databind.util.RawValue;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.SpaceUsage;
import dev.hypha.coordination.Versioned;
import dev.hypha.coordination.internal.SpaceUse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The routes for registers and spaces, and for releasing a lock. A user needs the permissions that a client would.
final class RegisterRoutes {
    private static final QueryParameter<String> KEY = QueryParameter.text("key", "Only the register with this key.");
    private static final QueryParameter<String> PREFIX = QueryParameter.text("prefix", "The beginning of the keys.");

    private final Coordination coordination;

    record SpaceList(List<SpaceUsage> spaces) {}

    /// A register, whose value is the text of its JSON, so that no number is rounded on its way.
    record RegisterRow(String key, long revision, String json) {}

    record RegisterList(List<RegisterRow> registers, int total) {}

    /// A write.
    ///
    /// @param ifRevision 0 if the register must not exist
    record RegisterPut(String key, String json, Optional<Long> ifRevision, Optional<Duration> ttlSeconds) {}

    record RegisterDeletion(String key, Optional<Long> ifRevision) {}

    record PrefixDeletion(String prefix) {}

    record DeletedPrefix(String prefix, int registers) {}

    record LockRelease(String name, long token) {}

    RegisterRoutes(Coordination coordination) {
        this.coordination = coordination;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/spaces", "Lists the spaces that have registers, and how full they are.")
                        .answers(SpaceList.class, translated(_ -> new SpaceList(coordination.spaces()))),
                Route.get("/registers/{space}", "Lists the registers of a space in the order of their keys.")
                        .forAnyUser()
                        .query(KEY, PREFIX, QueryParameter.LIMIT)
                        .answers(RegisterList.class, translated(this::list)),
                Route.post("/registers/{space}/put", "Writes a register.")
                        .forAnyUser()
                        .body(RegisterPut.class)
                        .answers(RegisterRow.class, translated(this::put)),
                Route.post("/registers/{space}/delete", "Deletes a register, if it exists.")
                        .forAnyUser()
                        .body(RegisterDeletion.class)
                        .answers(RegisterDeletion.class, translated(this::delete)),
                Route.post("/registers/{space}/delete-prefix", "Deletes all registers with a prefix in one step.")
                        .forAnyUser()
                        .body(PrefixDeletion.class)
                        .answers(DeletedPrefix.class, translated(this::deletePrefix)),
                Route.post("/lock-release", "Takes a lock away from the holder that has a token.")
                        .body(LockRelease.class)
                        .answers(LockRelease.class, translated(this::release)));
    }

    private Registers<RawValue> registers(ApiRequest request, SpaceUse use) {
        String space = request.path("space");
        use.rightsTo(space, request.user().hasPolicyVersion())
                .forEach(right -> request.user().require(right.permission(), right.function()));
        return coordination.registers(space, RawValue.class);
    }

    private Registers<RawValue> writable(ApiRequest request) {
        return registers(request, SpaceUse.WRITE);
    }

    /// Writes take keys with the whitespace at their ends, so an exact match goes first.
    private RegisterList list(ApiRequest request) throws InterruptedException {
        Registers<RawValue> registers = registers(request, SpaceUse.READ);
        String key = request.get(KEY);
        String prefix = request.get(PREFIX);
        String exactKey = request.exactQuery(KEY.name()).orElse("");
        String exactPrefix = request.exactQuery(PREFIX.name()).orElse("");
        Map<String, Versioned<RawValue>> found = find(registers, exactKey, exactPrefix);
        if (found.isEmpty() && !(key.equals(exactKey) && prefix.equals(exactPrefix))) {
            found = find(registers, key, prefix);
        }
        return new RegisterList(
                found.entrySet().stream()
                        .limit(request.get(QueryParameter.LIMIT))
                        .map(each -> row(each.getKey(), each.getValue()))
                        .toList(),
                found.size());
    }

    private static Map<String, Versioned<RawValue>> find(Registers<RawValue> registers, String key, String prefix)
            throws InterruptedException {
        return key.isEmpty()
                ? registers.list(prefix).all()
                : registers
                        .get(key)
                        .filter(_ -> key.startsWith(prefix))
                        .map(one -> Map.of(key, one))
                        .orElse(Map.of());
    }

    private RegisterRow put(ApiRequest request) throws InterruptedException {
        Registers<RawValue> registers = writable(request);
        RegisterPut put = request.body(RegisterPut.class);
        RawValue value = new RawValue(put.json().strip());
        if (value.equals(new RawValue("null"))) {
            throw ApiException.Kind.INVALID.because("json must not be null; delete the register instead");
        }
        Condition condition = conditionOf(put.ifRevision());
        return row(
                put.key(),
                put.ttlSeconds().isEmpty()
                        ? registers.put(put.key(), value, condition)
                        : registers.putFor(put.key(), value, put.ttlSeconds().get(), condition));
    }

    private RegisterDeletion delete(ApiRequest request) throws InterruptedException {
        Registers<RawValue> registers = writable(request);
        RegisterDeletion deletion = request.body(RegisterDeletion.class);
        registers.delete(deletion.key(), conditionOf(deletion.ifRevision()));
        return deletion;
    }

    private DeletedPrefix deletePrefix(ApiRequest request) throws InterruptedException {
        Registers<RawValue> registers = writable(request);
        String prefix = request.body(PrefixDeletion.class).prefix();
        return new DeletedPrefix(prefix, registers.deleteAll(prefix));
    }

    private LockRelease release(ApiRequest request) throws InterruptedException {
        LockRelease release = request.body(LockRelease.class);
        if (!coordination.forceRelease(release.name(), release.token())) {
            throw ApiException.Kind.CONFLICT.because("the lock '" + release.name() + "' is not held with token "
                    + release.token() + "; GET /locks shows its holder");
        }
        return release;
    }

    private static RegisterRow row(String key, Versioned<RawValue> register) {
        return new RegisterRow(
                key, register.revision(), String.valueOf(register.value().rawValue()));
    }

    private static Condition conditionOf(Optional<Long> revision) {
        return revision.map(number -> number == 0 ? Condition.absent() : new Condition.Unchanged(number))
                .orElse(Condition.always());
    }

    private static <T extends Record> Route.Handler<T> translated(Route.Handler<T> handler) {
        return request -> {
            try {
                return handler.handle(request);
            } catch (IllegalArgumentException e) {
                throw ApiException.Kind.INVALID.because(String.valueOf(e.getMessage()));
            } catch (IllegalStateException e) { // a member has not been upgraded
                throw ApiException.Kind.UNAVAILABLE.because(String.valueOf(e.getMessage()));
            } catch (CoordinationException e) {
                ApiException.Kind kind = switch (e.kind()) {
                    case UNAVAILABLE, CLOSED -> ApiException.Kind.UNAVAILABLE;
                    case CONFLICT, NOT_HELD, BUSY -> ApiException.Kind.CONFLICT;
                    case TOO_LARGE -> ApiException.Kind.TOO_LARGE;
                    case BAD_VALUE -> ApiException.Kind.INVALID;
                    case DENIED -> ApiException.Kind.DENIED;
                };
                throw kind.because(String.valueOf(e.getMessage()));
            }
        };
    }
}
