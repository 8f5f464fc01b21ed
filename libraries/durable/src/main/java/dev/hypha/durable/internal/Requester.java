package dev.hypha.durable.internal;

import dev.hypha.TaskContext;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.store.Transaction;
import dev.hypha.durable.internal.worker.Parent;
import dev.hypha.security.Identity;
import dev.hypha.spi.internal.NodeLog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// Makes requests on behalf of some identities: within the application's transaction if there is one, and through
/// the journal of the parent that runs on this thread.
///
/// @param askers without this node
record Requester(DurableService service, List<Identity> askers) {
    private static final Logger LOG = NodeLog.of(Requester.class);

    /// Acts for the callers of the function that runs on this thread, if one does.
    static Requester current(DurableService service) {
        return new Requester(
                service,
                TaskContext.isBound()
                        ? TaskContext.current().callerIdentities().stream()
                                .map(Identity::new)
                                .toList()
                        : List.of());
    }

    Requester and(List<Identity> more) {
        return more.isEmpty()
                ? this
                : new Requester(
                        service,
                        Stream.concat(askers.stream(), more.stream()).distinct().toList());
    }

    <T> T ask(Request<T> request, Class<T> type) {
        return ask(request, type, Optional.empty(), answer -> answer);
    }

    /// @param given the connection of `Durable.in`
    /// @param check may refuse or reduce the answer before a parent's journal gets it
    <T> T ask(Request<T> request, Class<T> type, Optional<Connection> given, UnaryOperator<T> check) {
        Requester all = and(deniedOwners(request));
        try {
            return all.send(request, type, given, check);
        } catch (DurableException e) {
            if (!Errors.isOfClearedStore(e) || !renewsStoreFor(request, given)) {
                throw e;
            }
            LOG.warn("HYP-DUR-009 the tables of durable calls were emptied or dropped, so the store begins anew");
            return all.send(request, type, given, check);
        }
    }

    /// Only new work does that. A worker that did it by itself would get in the way of a backup that is restored.
    private boolean renewsStoreFor(Request<?> request, Optional<Connection> given) {
        return (request instanceof Request.Submit
                        || request instanceof Request.SendOrStart
                        || request instanceof Request.DefineLimit
                        || request instanceof Request.DefineSchedule)
                && service.answersItself(askers)
                && joined(request, given)
                        .map(Transaction::store)
                        .orElseGet(service::ownStore)
                        .renewIfCleared();
    }

    private Optional<Transaction> joined(Request<?> request, Optional<Connection> given) {
        return given.map(connection -> transactionOn(connection, _ -> {})).or(() -> frameworkTransaction(request));
    }

    /// A step must not store a call that a rule denies to the owner of its work, who may be none of its callers.
    private List<Identity> deniedOwners(Request<?> request) {
        return switch (request) {
            case Request.Submit it -> service.deniedOwners(it.call().call());
            case Request.SendOrStart it -> service.deniedOwners(it.call().call());
            case Request.DefineSchedule it -> service.deniedOwners(it.call());
            default -> List.of();
        };
    }

    private <T> T send(Request<T> request, Class<T> type, Optional<Connection> given, UnaryOperator<T> check) {
        Optional<Transaction> joined = joined(request, given);
        Optional<Parent> parent = service.currentParent();
        if (parent.isEmpty() && joined.isEmpty()) {
            return check.apply(service.ask(request, type, askers));
        }
        DurableService node =
                parent.map(it -> (DurableService) it.run().context().cluster()).orElse(service);
        Rights own = node.rightsOf(service.rightsOf(askers).askers());
        // Whoever has a connection can write the tables anyway, so the policy is asked only when the call starts.
        boolean submits = request instanceof Request.Submit;
        Rights rights = joined.isPresent() && submits ? new Rights(own.node(), own.askers(), false) : own;
        boolean changes = request.effect() != Request.Effect.READS;
        if (changes && (!submits || parent.isPresent())) { // these read first
            joined.ifPresent(it -> it.store().lockForWriting());
        }
        if (changes && !submits) {
            joined.ifPresent(it -> it.store().check(false));
        }
        Function<Transaction, T> work = in -> check.apply(request.at(new Desk(node, in, rights)));
        return parent.isPresent()
                ? parent.get().journal().ask(request.subject(), type, changes, joined, work)
                : work.apply(joined.orElseThrow());
    }

    private Transaction transactionOn(Connection connection, Consumer<Runnable> afterCommit) {
        return new Transaction(service.storeOn(connection), afterCommit);
    }

    Optional<Transaction> frameworkTransaction(Request<?> request) {
        return service.transactions()
                .flatMap(all -> all.current()
                        .filter(connection -> canJoin(connection, request))
                        .map(connection -> transactionOn(connection, all::afterCommit)));
    }

    /// Submissions and signals must not outlast a transaction, whatever is wrong with it. A read in a snapshot would
    /// never see a call end.
    private boolean canJoin(Connection connection, Request<?> request) {
        if (request instanceof Request.Submit
                || request instanceof Request.Signal
                || request instanceof Request.Send
                || request instanceof Request.SendOrStart) {
            return true;
        }
        try {
            return service.answersItself(askers)
                    && switch (request.effect()) {
                        case READS -> connection.getTransactionIsolation() <= Connection.TRANSACTION_READ_COMMITTED;
                        case JOINS -> !connection.isReadOnly();
                        case COMMITS -> false;
                    };
        } catch (SQLException e) {
            return false; // the transaction has failed
        }
    }

    /// Makes a request that older releases cannot read.
    ///
    /// @param feature what they lack, for the error
    <T> T askNewer(String feature, Request<T> request, Class<T> type) {
        try {
            return ask(request, type);
        } catch (DurableException e) {
            throw Errors.withoutCode(e).startsWith(Responder.UNREADABLE) ? Errors.olderWorkers(feature, e) : e;
        }
    }

    /// Returns empty if the id of the request is unknown.
    <T> Optional<T> askIfKnown(Request<T> request, Class<T> type) {
        try {
            return Optional.of(ask(request, type));
        } catch (DurableException e) {
            if (e.kind() != DurableException.Kind.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
