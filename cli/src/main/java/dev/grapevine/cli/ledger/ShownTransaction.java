package dev.grapevine.cli.ledger;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.wire.FieldSpan;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.access.ChaincodeEvent;
import dev.grapevine.ledger.access.TransactionReader;
import dev.grapevine.ledger.form.EntryParts;
import dev.grapevine.ledger.form.ReadWriteWalk;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.Hex;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.ConfigEnvelope;
import org.hyperledger.fabric.protos.common.ConfigSignature;
import org.hyperledger.fabric.protos.common.ConfigUpdateEnvelope;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.Transaction;

/** The parts of a committed transaction that {@code ledger show} prints. An unreadable part is empty. */
final class ShownTransaction {
    /** The hashes of a block and of its predecessor, in hexadecimal. */
    record BlockHashes(String own, String previous) {
        static BlockHashes of(Block block) {
            return new BlockHashes(
                    Hex.of(BlockHash.ofHeader(block.getHeader())),
                    Hex.of(block.getHeader().getPreviousHash()));
        }
    }

    private final BlockHashes hashes;
    private final Height place;
    private final Height next;
    private final int code;
    private final String id;
    private final EntryParts parts;
    private final FieldSpan invocation;
    private final Fields action;
    private final ReadWriteWalk keys;

    private ShownTransaction(Block block, BlockHashes hashes, int index, byte code) {
        this.hashes = hashes;
        long number = block.getHeader().getNumber();
        ByteString entry = block.getData().getData(index);
        this.place = new Height(number, index);
        this.next = index + 1 < block.getData().getDataCount() ? place.next() : Height.ofBlock(number + 1);
        this.code = Byte.toUnsignedInt(code);
        this.id = TransactionParser.id(entry).toStringUtf8();
        this.parts = EntryParts.of(entry);
        this.invocation = parts.invocation();
        this.action = EntryParts.action(invocation);
        this.keys = new ReadWriteWalk(action.bytes(ChaincodeAction.RESULTS_FIELD_NUMBER));
    }

    static ShownTransaction at(Block block, long index) {
        requireIndex(block, index);
        return new ShownTransaction(
                block, BlockHashes.of(block), (int) index, codes(block).byteAt((int) index));
    }

    /** Returns the transactions of a block from an index on. Each is decoded only when the stream reaches it. */
    static Stream<ShownTransaction> allOf(Block block, long first) {
        if (first != 0) {
            requireIndex(block, first);
        }
        ByteString codes = codes(block);
        BlockHashes hashes = BlockHashes.of(block);
        return IntStream.range((int) first, block.getData().getDataCount())
                .mapToObj(index -> new ShownTransaction(block, hashes, index, codes.byteAt(index)));
    }

    private static void requireIndex(Block block, long index) {
        int count = block.getData().getDataCount();
        if (Long.compareUnsigned(index, count) >= 0) {
            throw new CommandFailure(
                    "there is no transaction " + new Height(block.getHeader().getNumber(), index)
                            + "; the last index in that block is " + (count - 1));
        }
    }

    private static ByteString codes(Block block) {
        if (block.getData().getDataCount() > 0 && !ClaimedVerdict.isValidated(block)) {
            throw new CommandFailure("the peer has no validation codes for block "
                    + block.getHeader().getNumber());
        }
        return ClaimedVerdict.of(block).codes();
    }

    BlockHashes hashes() {
        return hashes;
    }

    Height place() {
        return place;
    }

    /** Returns the position of the following transaction, which may not exist yet. */
    Height next() {
        return next;
    }

    String id() {
        return id;
    }

    String code() {
        return ClaimedVerdict.name(code);
    }

    /** Returns the name of the header type, which is absent if the header is unreadable. */
    Optional<String> type() {
        HeaderType type = HeaderType.forNumber(parts.type());
        return id.isEmpty() ? Optional.empty() : Optional.of(type == null ? "type " + parts.type() : type.name());
    }

    Optional<Instant> time() {
        return parts.header().has(ChannelHeader.TIMESTAMP_FIELD_NUMBER) ? Optional.of(parts.time()) : Optional.empty();
    }

    /** Returns the creator's serialised identity. A genesis block has none. */
    Optional<ByteString> creator() {
        return Optional.of(parts.serialisedCreator()).filter(identity -> !identity.isEmpty());
    }

    /** Visits the serialised identities of the endorsers, whether or not their endorsements count. */
    void endorsers(Consumer<ByteString> visitor) {
        each(
                invocation,
                ChaincodeActionPayload.ACTION_FIELD_NUMBER,
                endorsed -> each(
                        endorsed,
                        ChaincodeEndorsedAction.ENDORSEMENTS_FIELD_NUMBER,
                        one -> visitor.accept(
                                one.last(Endorsement.ENDORSER_FIELD_NUMBER).bytes())));
    }

    boolean isConfiguration() {
        return parts.type() == HeaderType.CONFIG_VALUE;
    }

    /** Visits the serialised identities that have signed the update from which a configuration results. */
    void updateSigners(Consumer<ByteString> visitor) {
        FieldSpan update = parts.payload()
                .last(Payload.DATA_FIELD_NUMBER)
                .last(ConfigEnvelope.LAST_UPDATE_FIELD_NUMBER, Envelope.PAYLOAD_FIELD_NUMBER)
                .last(Payload.DATA_FIELD_NUMBER);
        each(
                update,
                ConfigUpdateEnvelope.SIGNATURES_FIELD_NUMBER,
                signature -> visitor.accept(signature
                        .last(ConfigSignature.SIGNATURE_HEADER_FIELD_NUMBER)
                        .last(SignatureHeader.CREATOR_FIELD_NUMBER)
                        .bytes()));
    }

    /** Returns the name of the chaincode that has responded. */
    Optional<ByteString> chaincode() {
        return Optional.ofNullable(action.message(ChaincodeAction.CHAINCODE_ID_FIELD_NUMBER))
                .map(chaincode -> chaincode.bytes(ChaincodeID.NAME_FIELD_NUMBER));
    }

    /** Returns the function, followed by its arguments. */
    List<ByteString> call() {
        return TransactionReader.arguments(invocation);
    }

    ByteString result() {
        return action.messageOrEmpty(ChaincodeAction.RESPONSE_FIELD_NUMBER).bytes(Response.PAYLOAD_FIELD_NUMBER);
    }

    Optional<ChaincodeEvent> event() {
        return TransactionReader.event(action, id, place);
    }

    void sections(Consumer<ReadWriteWalk.Section> visitor) {
        keys.sections(visitor);
    }

    /** Whether a part was unreadable, or a second action is not shown. Ask this after visiting the {@link #sections}. */
    boolean isMalformed() {
        if (id.isEmpty() || isConfiguration()) {
            return id.isEmpty();
        }
        int[] actions = {0};
        return !parts.transaction().visit(Transaction.ACTIONS_FIELD_NUMBER, any -> ++actions[0] == 1)
                || chaincode().isEmpty()
                || creator().isEmpty()
                || keys.isMalformed()
                || hasUnreadableEvent();
    }

    private boolean hasUnreadableEvent() {
        return !action.bytes(ChaincodeAction.EVENTS_FIELD_NUMBER).isEmpty()
                && EntryParts.event(action).toByteString().isEmpty();
    }

    private static void each(FieldSpan message, int field, Consumer<FieldSpan> visitor) {
        boolean unused = message.visit(field, element -> {
            visitor.accept(element);
            return true;
        });
    }
}
