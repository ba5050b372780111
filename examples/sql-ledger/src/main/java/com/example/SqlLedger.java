package com.example;

import com.google.protobuf.ByteString;
import dev.grapevine.gossipservice.BlockLedger;
import dev.grapevine.gossipservice.UnvalidatedBlock;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Keeps a channel's blocks in a table of SQLite or PostgreSQL. Both sync each commit by default. */
public final class SqlLedger implements BlockLedger, AutoCloseable {
    private interface Work<T> {
        T run(PreparedStatement statement) throws SQLException;
    }

    private final String url;

    /** The service makes one call at a time, so one connection is enough. It is null after a failure. */
    private Connection connection;

    public SqlLedger(String url) throws SQLException {
        this.url = url;
        transaction(
                "CREATE TABLE IF NOT EXISTS blocks (number BIGINT PRIMARY KEY, bytes BYTEA NOT NULL)",
                PreparedStatement::execute);
    }

    @Override
    public long height() throws SQLException {
        return transaction("SELECT COALESCE(MAX(number) + 1, 0) FROM blocks", query -> row(query).getLong(1));
    }

    @Override
    public void append(List<UnvalidatedBlock> blocks) throws SQLException {
        transaction("INSERT INTO blocks (number, bytes) VALUES (?, ?)", insert -> {
            for (UnvalidatedBlock block : blocks) {
                insert.setLong(1, block.number());
                insert.setBytes(2, block.bytes().toByteArray());
                insert.addBatch();
            }
            return insert.executeBatch();
        });
    }

    @Override
    public ByteString read(long number) throws SQLException {
        return transaction("SELECT bytes FROM blocks WHERE number = ?", query -> {
            query.setLong(1, number);
            return ByteString.copyFrom(row(query).getBytes(1));
        });
    }

    private static ResultSet row(PreparedStatement query) throws SQLException {
        ResultSet rows = query.executeQuery();
        if (!rows.next()) {
            throw new SQLException("the table 'blocks' has no such row");
        }
        return rows;
    }

    /** A failure closes the connection, which discards the transaction. The service's retry then opens a new one. */
    private <T> T transaction(String sql, Work<T> work) throws SQLException {
        if (connection == null) {
            connection = DriverManager.getConnection(url);
        }
        boolean committed = false;
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            connection.setAutoCommit(false);
            T result = work.run(statement);
            connection.commit();
            committed = true;
            return result;
        } finally {
            if (!committed) {
                close();
            }
        }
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
