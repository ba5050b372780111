package com.example;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Properties;

/** One connection to SQLite or PostgreSQL, for one thread at a time. Both databases sync each commit by default. */
final class Database implements AutoCloseable {
    interface Work<A, T> {
        T run(A argument) throws SQLException;
    }

    private final String url;

    /** It is null after a failure. */
    private Connection connection;

    Database(String url) {
        this.url = url;
    }

    /** Runs one statement as a transaction. */
    <T> T statement(String sql, Work<PreparedStatement, T> work) throws SQLException {
        return transaction(open -> {
            try (PreparedStatement statement = open.prepareStatement(sql)) {
                return work.run(statement);
            }
        });
    }

    /** A failure closes the connection, which discards the transaction. The next call opens a new one. */
    <T> T transaction(Work<Connection, T> work) throws SQLException {
        if (connection == null) {
            connection = DriverManager.getConnection(url, timeouts());
        }
        boolean committed = false;
        try {
            connection.setAutoCommit(false);
            T result = work.run(connection);
            connection.commit();
            committed = true;
            return result;
        } finally {
            if (!committed) {
                close();
            }
        }
    }

    private Properties timeouts() {
        Properties timeouts = new Properties();
        if (url.startsWith("jdbc:postgresql:")) {
            timeouts.setProperty("socketTimeout", "30");
            // The server must give up a dead connection too, or its locks would block the next one.
            timeouts.setProperty("options", "-c idle_in_transaction_session_timeout=30s");
        } else {
            timeouts.setProperty("busy_timeout", "30000");
        }
        return timeouts;
    }

    static ResultSet row(PreparedStatement query) throws SQLException {
        ResultSet rows = query.executeQuery();
        if (!rows.next()) {
            throw new SQLException("the table has no such row");
        }
        return rows;
    }

    @Override
    public void close() throws SQLException {
        Connection open = connection;
        connection = null;
        if (open != null) {
            open.close();
        }
    }
}
