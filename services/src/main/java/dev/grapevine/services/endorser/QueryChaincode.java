package dev.grapevine.services.endorser;

import static dev.grapevine.services.endorser.SystemChaincode.error;
import static dev.grapevine.services.endorser.SystemChaincode.success;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.ChainInfo;
import dev.grapevine.proto.Rejection;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.ProcessedTransaction;
import org.hyperledger.fabric.protos.peer.Response;

/** QSCC: queries on a channel's ledger. */
record QueryChaincode(ServedChannels channels, AccessControl access) implements SystemChaincode {
    static final String NAME = "qscc";
    private static final long LAST = -1;

    @Override
    public CompletableFuture<Response> invoke(UnpackedProposal proposal) {
        return CompletableFuture.completedFuture(answer(proposal));
    }

    private Response answer(UnpackedProposal proposal) {
        int count = proposal.arguments().size();
        if (count < 2) {
            return error("Incorrect number of arguments, " + count);
        }
        String function = proposal.function();
        if (!function.equals("GetChainInfo") && count < 3) {
            return error("missing 3rd argument for " + function);
        }
        String name = proposal.arguments().get(1).toStringUtf8();
        Optional<ServedChannel> channel = channels.find(name);
        if (channel.isEmpty()) {
            return error("Invalid chain ID, " + name);
        }
        Optional<Rejection> refusal =
                access.checkChannel(channel.get().id(), NAME + "/" + function, proposal.creator());
        if (refusal.isPresent()) {
            return error("access denied for [" + function + "][" + name + "]: ["
                    + refusal.get().detail() + "]");
        }
        return query(
                function,
                channel.get(),
                count < 3 ? ByteString.EMPTY : proposal.arguments().get(2));
    }

    private static Response query(String function, ServedChannel channel, ByteString argument) {
        return switch (function) {
            case "GetChainInfo" -> success(info(channel.chain()).toByteString());
            case "GetBlockByNumber" -> byNumber(channel, argument.toStringUtf8());
            case "GetBlockByHash" -> found(channel, channel.chain().blockByHash(argument), "block with that hash");
            case "GetBlockByTxID" ->
                found(
                        channel,
                        channel.chain().blockByTransaction(argument.toStringUtf8()),
                        "block with txID " + argument.toStringUtf8());
            case "GetTransactionByID" ->
                found(
                        channel,
                        channel.chain()
                                .transaction(argument.toStringUtf8())
                                .map(stored -> processed(stored.envelope(), stored.code())),
                        "transaction with id " + argument.toStringUtf8());
            default -> error("Requested function " + function + " not found.");
        };
    }

    private static BlockchainInfo info(Chain chain) {
        ChainInfo info = chain.info();
        BlockchainInfo.Builder answer = BlockchainInfo.newBuilder()
                .setHeight(info.height())
                .setCurrentBlockHash(info.currentHash())
                .setPreviousBlockHash(info.previousHash());
        if (chain.first() > 0) {
            answer.getBootstrappingSnapshotInfoBuilder().setLastBlockInSnapshot(chain.first() - 1);
        }
        return answer.build();
    }

    private static ByteString processed(ByteString envelope, int code) {
        try {
            return ProcessedTransaction.newBuilder()
                    .setTransactionEnvelope(Envelope.parseFrom(envelope))
                    .setValidationCode(code)
                    .build()
                    .toByteString();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a stored transaction does not parse", e);
        }
    }

    /** The largest 64-bit number stands for the last block, as in Fabric's block store. */
    private static Response byNumber(ServedChannel channel, String text) {
        long number;
        try {
            number = Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            return error("Failed to parse block number '" + text + "': it must be a decimal number");
        }
        long wanted = number == LAST ? channel.chain().height() - 1 : number;
        return found(channel, channel.block(wanted).map(Block::toByteString), "block number " + text);
    }

    private static Response found(ServedChannel channel, Optional<ByteString> answer, String what) {
        String why = channel.chain().first() == 0 ? "there is none" : "it is not here. " + channel.beginning();
        return answer.map(SystemChaincode::success).orElseGet(() -> error("Failed to get " + what + ": " + why));
    }
}
