package com.example;

import static com.example.Database.row;

import com.google.protobuf.ByteString;
import dev.grapevine.gossipservice.BlockLedger;
import dev.grapevine.gossipservice.UnvalidatedBlock;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

/** Keeps a channel's blocks in a table of SQLite or PostgreSQL. */
public final class SqlLedger implements BlockLedger, AutoCloseable {
    /** The service makes one call at a time, so one connection is enough. */
    private final Database database;

    public SqlLedger(String url) throws SQLException {
        database = new Database(url);
        database.statement(
                "CREATE TABLE IF NOT EXISTS blocks (number BIGINT PRIMARY KEY, bytes BYTEA NOT NULL)",
                PreparedStatement::execute);
    }

    @Override
    public long height() throws SQLException {
        return database.statement("SELECT COALESCE(MAX(number) + 1, 0) FROM blocks", query -> row(query).getLong(1));
    }

    @Override
    public void append(List<UnvalidatedBlock> blocks) throws SQLException {
        database.statement("INSERT INTO blocks (number, bytes) VALUES (?, ?)", insert -> {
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
        return database.statement("SELECT bytes FROM blocks WHERE number = ?", query -> {
            query.setLong(1, number);
            return ByteString.copyFrom(row(query).getBytes(1));
        });
    }

    @Override
    public void close() throws SQLException {
        database.close();
    }
}
