package dev.grapevine.ledger.chain;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.Payload;

/** Makes the blocks of one channel, one after the other. */
public final class TestChain {
    public static final ChannelId CHANNEL = new ChannelId("harbour");
    private static final MspId ORG = new MspId("Org1MSP");

    private final ChannelId channel;
    private final ModelledCrypto crypto;

    public TestChain() {
        this(CHANNEL);
    }

    public TestChain(ChannelId channel) {
        this.channel = channel;
        this.crypto = new ModelledCrypto(ORG).join(channel, ORG);
    }

    public static ByteString genesis() {
        return HandmadeChannel.genesisOf(CHANNEL).toByteString();
    }

    /** The block that comes after those of {@code chain}: the same each time it is asked for. */
    public VerifiedBlock after(long number, ByteString previousHash, int size) {
        return verified(number, ModelledCrypto.block(CHANNEL, number, previousHash, List.of(payload(number, size))));
    }

    public VerifiedBlock verified(long number, ByteString bytes) {
        return ((BlockVerdict.Verified) crypto.verifyBlock(channel, number, bytes)).block();
    }

    /** A payload with a transaction id. */
    public static ByteString transaction(String id, String content) {
        ChannelHeader header = ChannelHeader.newBuilder()
                .setType(3)
                .setChannelId(CHANNEL.name())
                .setTxId(id)
                .build();
        Payload payload = Payload.newBuilder()
                .setHeader(Header.newBuilder().setChannelHeader(header.toByteString()))
                .setData(ByteString.copyFromUtf8(content))
                .build();
        return Envelope.newBuilder()
                .setPayload(payload.toByteString())
                .setSignature(ByteString.copyFromUtf8("signed"))
                .build()
                .toByteString();
    }

    /** The same block with metadata as a committing peer would have filled it in. */
    public static ByteString asAnotherPeerStores(ByteString block, byte flag) throws Exception {
        Block.Builder builder = Block.parseFrom(block).toBuilder();
        byte[] flags = new byte[builder.getData().getDataCount()];
        Arrays.fill(flags, flag);
        builder.getMetadataBuilder()
                .addMetadata(ByteString.copyFromUtf8("last config"))
                .addMetadata(ByteString.copyFrom(flags))
                .addMetadata(ByteString.copyFromUtf8("orderer"))
                .addMetadata(ByteString.copyFromUtf8("commit hash"));
        return builder.build().toByteString();
    }

    /** A block of just these transactions; only the first must name the channel. */
    public VerifiedBlock of(long number, ByteString previousHash, ByteString... transactions) {
        BlockData data =
                BlockData.newBuilder().addAllData(List.of(transactions)).build();
        BlockHeader header = BlockHeader.newBuilder()
                .setNumber(number)
                .setPreviousHash(previousHash)
                .setDataHash(Sha256.of(data.getDataList()))
                .build();
        return signed(Block.newBuilder().setHeader(header).setData(data).build());
    }

    /** The block as it would come from an ordering service that signs for this chain. */
    public VerifiedBlock signed(Block block) {
        BlockHeader header = block.getHeader();
        ByteString signature = Sha256.of(ByteString.copyFromUtf8("modelled orderer"), BlockHash.headerBytes(header));
        Block signed = block.toBuilder()
                .setMetadata(BlockMetadata.newBuilder().addMetadata(signature))
                .build();
        return verified(header.getNumber(), signed.toByteString());
    }

    /** Bytes that do not compress, so that a block has its size on the disk too. */
    private static ByteString payload(long number, int size) {
        byte[] payload = new byte[size];
        new SplittableRandom(number).nextBytes(payload);
        return ByteString.copyFrom(payload);
    }
}
