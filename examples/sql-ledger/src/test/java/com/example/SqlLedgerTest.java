package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.grapevine.gossipservice.BlockLedgerContract;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqlLedgerTest {
    @TempDir
    Path directory;

    private SqlLedger open() throws SQLException {
        return new SqlLedger("jdbc:sqlite:" + directory.resolve("blocks.db"));
    }

    @Test
    void keepsTheContract() throws Exception {
        BlockLedgerContract.checkDurable(this::open);
    }

    @Test
    void worksAgainAfterAFailure() throws SQLException {
        try (SqlLedger ledger = open()) {
            assertThrows(SQLException.class, () -> ledger.read(0));
            assertEquals(0, ledger.height());
        }
    }
}
