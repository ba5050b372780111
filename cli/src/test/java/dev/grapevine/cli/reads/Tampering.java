package dev.grapevine.cli.reads;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ValidationResult;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.hyperledger.fabric.protos.peer.lifecycle.ChaincodeValidationInfo;
import org.hyperledger.fabric.protos.peer.lifecycle.StateData;

/** Changes the files of a stopped peer, to make it differ from a healthy peer that has the same blocks and software. */
final class Tampering {
    private Tampering() {}

    /** Stores what a faulty validator would have stored for a block with one valid transaction. */
    static void invalidate(Path storage, long block) {
        ValidationResult wrong = new ValidationResult(
                ByteString.copyFrom(new byte[] {TxValidationCode.MVCC_READ_CONFLICT_VALUE}),
                Sha256.of(Texts.bytes("fork")));
        try (BlockStore store = open(storage)) {
            store.write((tables, batch) -> batch.put(tables.of(Table.VERDICTS), Keys.number(block), wrong.toBytes()));
            store.sync();
        }
    }

    /** Renames the chaincode's validation plugin. With any name but {@code vscc}, the peer lacks a plugin that the healthy peer has. */
    static void setValidationPlugin(Path storage, String plugin) {
        byte[] key = StateKeys.entry(
                Space.ofPublic(DefinitionKeys.LIFECYCLE),
                DefinitionKeys.field(RelayChaincode.NAME, DefinitionKeys.Field.VALIDATION_INFO));
        ByteString info = ChaincodeValidationInfo.newBuilder()
                .setValidationPlugin(plugin)
                .setValidationParameter(Workload.definition(1).getValidationParameter())
                .build()
                .toByteString();
        try (BlockStore store = open(storage)) {
            StateEntry before = StateKeys.entry(store.get(Table.STATE, key).orElseThrow());
            StateEntry after = new StateEntry(
                    StateData.newBuilder().setBytes(info).build().toByteString(), before.metadata(), before.version());
            store.write((tables, batch) -> batch.put(tables.of(Table.STATE), key, StateKeys.value(after)));
            store.sync();
        }
    }

    private static BlockStore open(Path storage) {
        return BlockStore.open(Testbed.CHANNEL, LedgerFile.DATABASE.in(storage, Testbed.CHANNEL));
    }
}
