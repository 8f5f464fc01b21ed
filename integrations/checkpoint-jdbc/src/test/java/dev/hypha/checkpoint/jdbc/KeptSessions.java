package dev.hypha.checkpoint.jdbc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Deque;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;

/// Sessions of a [Postgres] that are reset and used again. A new one costs the server more than most tests do with it,
/// because it must load the catalogue. Thread safe.
final class KeptSessions {
    /// They count against `max_connections`.
    private static final int IDLE_MAX = 12;

    private final DataSource server;
    private final Deque<Connection> idle = new LinkedBlockingDeque<>(IDLE_MAX);

    KeptSessions(DataSource server) {
        this.server = server;
    }

    /// Returns a session that comes back when it is closed.
    Connection borrow(String searchPath) throws SQLException {
        Connection session = take(searchPath);
        AtomicBoolean isLent = new AtomicBoolean(true);
        return (Connection) Proxy.newProxyInstance(
                KeptSessions.class.getClassLoader(), new Class<?>[] {Connection.class}, (_, method, arguments) -> {
                    if (method.getName().equals("close")) {
                        if (isLent.getAndSet(false)) {
                            giveBack(session);
                        }
                        return null;
                    }
                    if (method.getName().equals("abort")) {
                        isLent.set(false); // another thread ends the session, perhaps later
                    }
                    try {
                        return method.invoke(session, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }

    private Connection take(String searchPath) throws SQLException {
        String setting = "SET search_path = " + searchPath;
        for (Connection kept = idle.pollFirst(); kept != null; kept = idle.pollFirst()) {
            try {
                run(kept, setting);
                return kept;
            } catch (SQLException _) { // a test has killed the server
                kept.close();
            }
        }
        Connection opened = server.getConnection();
        run(opened, setting);
        return opened;
    }

    private void giveBack(Connection session) throws SQLException {
        if (!reset(session) || !idle.offerFirst(session)) {
            session.close();
        }
    }

    /// @return false if the session is broken
    private static boolean reset(Connection session) {
        try {
            if (!session.getAutoCommit()) {
                session.rollback();
                session.setAutoCommit(true);
            }
            run(session, "DISCARD ALL");
            session.setNetworkTimeout(Runnable::run, 0);
            return true;
        } catch (SQLException _) {
            return false;
        }
    }

    private static void run(Connection session, String sql) throws SQLException {
        try (Statement statement = session.createStatement()) {
            statement.execute(sql);
        }
    }
}
