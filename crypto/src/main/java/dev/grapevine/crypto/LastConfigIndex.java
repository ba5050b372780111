package dev.grapevine.crypto;

import com.google.protobuf.InvalidProtocolBufferException;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.hyperledger.fabric.protos.common.LastConfig;
import org.hyperledger.fabric.protos.common.Metadata;
import org.hyperledger.fabric.protos.common.OrdererBlockMetadata;

/** Reads from a block's metadata the number of the newest configuration block up to that block. */
public final class LastConfigIndex {
    /** LAST_CONFIG, which the bindings mark as deprecated. */
    private static final int OWN_SLOT = 1;

    private LastConfigIndex() {}

    public static long of(Block block) throws InvalidProtocolBufferException {
        BlockMetadata metadata = block.getMetadata();
        if (block.getHeader().getNumber() == 0 || metadata.getMetadataCount() == 0) {
            return 0;
        }
        return of(Metadata.parseFrom(metadata.getMetadata(0)), metadata);
    }

    /** Before release 1.4.1 orderers wrote the number into a slot of its own. */
    static long of(Metadata signatures, BlockMetadata metadata) throws InvalidProtocolBufferException {
        if (!signatures.getValue().isEmpty()) {
            return OrdererBlockMetadata.parseFrom(signatures.getValue())
                    .getLastConfig()
                    .getIndex();
        }
        if (metadata.getMetadataCount() <= OWN_SLOT) {
            return 0;
        }
        Metadata slot = Metadata.parseFrom(metadata.getMetadata(OWN_SLOT));
        return LastConfig.parseFrom(slot.getValue()).getIndex();
    }
}
