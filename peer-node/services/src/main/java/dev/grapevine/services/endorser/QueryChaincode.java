package dev.grapevine.services.endorser;

import static dev.grapevine.services.endorser.SystemChaincode.error;
import static dev.grapevine.services.endorser.SystemChaincode.success;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.Account;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.ledger.archive.BlockReader;
import dev.grapevine.ledger.blockstore.ChainInfo;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Rejection;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import io.grpc.Context;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.hyperledger.fabric.protos.peer.ProcessedTransaction;
import org.hyperledger.fabric.protos.peer.Response;

/** QSCC: queries on a channel's ledger. */
record QueryChaincode(ServedChannels channels, AccessControl access) implements SystemChaincode {
    static final String NAME = "qscc";
    private static final long LAST = -1;
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");

    @Override
    public CompletableFuture<Response> invoke(UnpackedProposal proposal) {
        int count = proposal.arguments().size();
        if (count < 2) {
            return completedFuture(error("Incorrect number of arguments, " + count));
        }
        String function = proposal.function();
        if (!function.equals("GetChainInfo") && count < 3) {
            return completedFuture(error("missing 3rd argument for " + function));
        }
        String name = proposal.arguments().get(1).toStringUtf8();
        Optional<ServedChannel> channel = channels.find(name);
        if (channel.isEmpty()) {
            return completedFuture(error("Invalid chain ID, " + name));
        }
        Optional<Rejection> refusal =
                access.checkChannel(channel.get().id(), NAME + "/" + function, proposal.creator());
        if (refusal.isPresent()) {
            return completedFuture(error("access denied for [" + function + "][" + name + "]: ["
                    + refusal.get().detail() + "]"));
        }
        ByteString argument =
                count < 3 ? ByteString.EMPTY : proposal.arguments().get(2);
        BlockReader reader = channel.get().blocks().reader();
        return new BlockAnswer(
                        Account.LARGE_RESPONSES.quota().limit(),
                        Context.current(),
                        channel.get().readers(),
                        () -> query(function, channel.get(), reader, argument))
                .get();
    }

    /** Applications tell "not found" from a failure by these texts, so they are Fabric's to the letter. */
    private static Response query(String function, ServedChannel channel, BlockReader reader, ByteString argument) {
        String text = argument.toStringUtf8();
        return switch (function) {
            case "GetChainInfo" -> success(info(channel).toByteString());
            case "GetBlockByNumber" -> byNumber(channel, reader, text);
            case "GetBlockByHash" ->
                found(
                        reader.blockByHash(argument),
                        "block hash " + text,
                        () -> "no such block hash [" + Hex.of(argument) + "] in index");
            case "GetBlockByTxID" ->
                found(reader.blockByTransaction(text), "block for txID " + text, () -> noTransaction(channel, text));
            case "GetTransactionByID" ->
                found(
                        reader.transaction(text).map(stored -> processed(stored.envelope(), stored.code())),
                        "transaction with id " + text,
                        () -> noTransaction(channel, text));
            default -> error("Requested function " + function + " not found.");
        };
    }

    private static String noTransaction(ServedChannel channel, String id) {
        return channel.chain().isBeforeFirst(id)
                ? "details for the TXID [" + id + "] not available. Ledger " + channel.truncation()
                : "no such transaction ID [" + id + "] in index";
    }

    private static BlockchainInfo info(ServedChannel channel) {
        ChainInfo info = channel.chain().info();
        long first = channel.blocks().first();
        BlockchainInfo.Builder answer = BlockchainInfo.newBuilder()
                .setHeight(info.height())
                .setCurrentBlockHash(info.currentHash())
                .setPreviousBlockHash(info.previousHash());
        if (first > 0) {
            answer.getBootstrappingSnapshotInfoBuilder().setLastBlockInSnapshot(first - 1);
        }
        return answer.build();
    }

    /** Returns a protos.ProcessedTransaction. The envelope stays as it is stored, because Java's parser refuses some that are valid. */
    static ByteString processed(ByteString envelope, int code) {
        return Fields.serialise(ProcessedTransaction.TRANSACTIONENVELOPE_FIELD_NUMBER, envelope)
                .concat(ProcessedTransaction.newBuilder()
                        .setValidationCode(code)
                        .build()
                        .toByteString());
    }

    /** The largest 64-bit number stands for the last block, as in Fabric's block store. */
    private static Response byNumber(ServedChannel channel, BlockReader reader, String text) {
        if (!DIGITS.matcher(text).matches()) {
            return badNumber(text, "invalid syntax");
        }
        long number;
        try {
            number = Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            return badNumber(text, "value out of range");
        }
        long wanted = number == LAST ? channel.chain().height() - 1 : number;
        String shown = Long.toUnsignedString(wanted);
        return found(
                reader.block(wanted),
                "block number " + Long.toUnsignedString(number),
                () -> Long.compareUnsigned(wanted, channel.blocks().first()) < 0
                        ? "cannot serve block [" + shown + "]. " + channel.beginning()
                        : "no such block number [" + shown + "] in index");
    }

    private static Response badNumber(String text, String why) {
        return error("Failed to parse block number with error strconv.ParseUint: parsing \"" + text + "\": " + why);
    }

    private static Response found(Optional<ByteString> answer, String what, Supplier<String> whyNot) {
        return answer.map(SystemChaincode::success)
                .orElseGet(() -> error("Failed to get " + what + ", error " + whyNot.get()));
    }
}
