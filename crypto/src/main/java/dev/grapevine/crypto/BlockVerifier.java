package dev.grapevine.crypto;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.Consenter;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.release.AnyRelease;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.hyperledger.fabric.protos.common.IdentifierHeader;
import org.hyperledger.fabric.protos.common.Metadata;
import org.hyperledger.fabric.protos.common.MetadataSignature;
import org.hyperledger.fabric.protos.common.SignatureHeader;

/**
 * Fabric's block verification under one configuration, in Fabric's order of checks, with the well-formedness scan of the
 * releases since 2.5.5. The block is parsed once and its data hashed once.
 *
 * <p>When the signatures fail, the block may still be good under a configuration we do not have yet. That is conceded
 * ({@link BlockVerdict.Premature}) only to blocks beyond the configuration in force which themselves claim that one came in
 * between, or are a configuration block and so do not say which one was in force before them. The claim is part of what
 * orderers sign, but here the signatures cannot be checked: anybody may claim, so what is held must be bounded, and a holder
 * that has applied every configuration before the block's number knows that the claim is false.
 *
 * @param configBlock number of the block that holds {@code config}
 */
public record BlockVerifier(ChannelConfig config, long configBlock) {

    /** Returns why the orderers' signatures of a block do not satisfy the configuration that precedes it. Its data is not checked. */
    public static Optional<Rejection> checkSignatures(ChannelConfig config, Block block) {
        if (block.getMetadata().getMetadataCount() == 0) {
            return fault("no-metadata", "it has no metadata");
        }
        try {
            return new BlockVerifier(config, 0)
                    .unsigned(
                            BlockSignatures.of(block.getMetadata(), BlockHash.headerBytes(block.getHeader()), config));
        } catch (InvalidProtocolBufferException e) {
            return fault("malformed-block", String.valueOf(e.getMessage()));
        }
    }

    /** Returns why a stored block's entries are not those that its header names. It needs no configuration, and checks no signature. */
    public static Optional<Rejection> checkData(Block block) {
        return faultOfData(block, FabricRules.ORIGINAL);
    }

    /** Returns why a header does not link to the header with the preceding number. Either of them may be the changed one. */
    public static Optional<Rejection> checkLink(BlockHeader previous, BlockHeader header) {
        return header.getPreviousHash().equals(BlockHash.ofHeader(previous))
                ? Optional.empty()
                : fault(
                        "wrong-previous-hash",
                        "the previous hash in block " + text(header.getNumber()) + " is not the hash of block "
                                + text(previous.getNumber()));
    }

    /** Verifies a parsed block for which this configuration is known to be in force. */
    public Optional<Rejection> check(Block block) {
        long number = block.getHeader().getNumber();
        return faultOfForm(number, block)
                .or(() -> checkSignatures(config, block)
                        .map(why -> new Rejection(
                                why.reason(),
                                "the orderers' signatures of block " + text(number)
                                        + " do not satisfy the configuration in block " + text(configBlock) + ": "
                                        + why.detail())));
    }

    /** Returns the verifier of the blocks after a configuration block, if this configuration authorises its update. */
    public Verdict<BlockVerifier> after(Block update) {
        // The orderers may run an older release. A peer's validation decides for itself whether the channel goes on.
        FabricRules preferred = config.rules();
        return AnyRelease.read(preferred, rules -> config.under(rules).then(current -> current.next(update)))
                .map(next -> new BlockVerifier(
                        next.under(preferred).accepted().orElse(next),
                        update.getHeader().getNumber()));
    }

    /** Verifies a serialised block that was announced with this number. */
    public BlockVerdict verify(long number, ByteString bytes) {
        try {
            return verify(number, bytes, BoundedParser.parse(bytes, Block.getDefaultInstance()));
        } catch (InvalidProtocolBufferException e) {
            return refused("malformed-block", "block " + text(number) + ": " + e.getMessage());
        }
    }

    /** Checks the signatures alone; false if they may be good under a configuration we do not have yet. */
    Verdict<Boolean> verifyHeader(ByteString bytes) {
        try {
            Block block = BoundedParser.parse(bytes, Block.getDefaultInstance());
            if (!block.hasHeader() || block.getMetadata().getMetadataCount() == 0) {
                return Verdict.rejected("unsigned-block", "it has no header or no metadata");
            }
            BlockSignatures signatures =
                    BlockSignatures.of(block.getMetadata(), BlockHash.headerBytes(block.getHeader()), config);
            Optional<Rejection> unsigned = unsigned(signatures);
            if (unsigned.isEmpty()) {
                return Verdict.accepted(true);
            }
            BlockVerdict verdict = unsatisfied(block.getHeader().getNumber(), signatures.lastConfig(), unsigned.get());
            return verdict instanceof BlockVerdict.Refused refused
                    ? Verdict.rejected(refused.why())
                    : Verdict.accepted(false);
        } catch (InvalidProtocolBufferException e) {
            return Verdict.rejected("malformed-block", String.valueOf(e.getMessage()));
        }
    }

    private Optional<Rejection> unsigned(BlockSignatures signatures) {
        return config.nodeSignatures(signatures.signedData()).evaluate(config.policy(ChannelConfig.BLOCK_VALIDATION));
    }

    private BlockVerdict verify(long number, ByteString bytes, Block block) throws InvalidProtocolBufferException {
        Optional<Rejection> fault = faultOfForm(number, block);
        if (fault.isPresent()) {
            return new BlockVerdict.Refused(fault.get());
        }
        ByteString headerBytes = BlockHash.headerBytes(block.getHeader());
        BlockSignatures signatures = BlockSignatures.of(block.getMetadata(), headerBytes, config);
        Optional<Rejection> unsigned = unsigned(signatures);
        if (unsigned.isPresent()) {
            return unsatisfied(number, signatures.lastConfig(), unsigned.get());
        }
        boolean isConfig = block.getData().getDataCount() == 1
                && TransactionHeader.of(block.getData().getData(0))
                        .filter(TransactionHeader::isChannelConfiguration)
                        .isPresent();
        return new BlockVerdict.Verified(new VerifiedBlock(
                config.channel(),
                bytes,
                block,
                Sha256.of(headerBytes),
                signatures.lastConfig(),
                isConfig,
                configBlock));
    }

    /** Returns the fault that a block has under any configuration. */
    private Optional<Rejection> faultOfForm(long number, Block block) {
        if (!block.hasHeader()) {
            return fault("no-header", "block " + text(number) + " has no header");
        }
        BlockHeader header = block.getHeader();
        if (header.getNumber() != number) {
            return fault(
                    "wrong-number",
                    "the block was announced as number " + text(number) + ", but its header has number "
                            + text(header.getNumber()));
        }
        List<ByteString> entries = block.getData().getDataList();
        Optional<Rejection> otherChannel = faultOfChannel(number, entries);
        if (otherChannel.isPresent()) {
            return otherChannel;
        }
        if (block.getMetadata().getMetadataCount() == 0) {
            return fault("no-metadata", "block " + text(number) + " has no metadata");
        }
        return faultOfData(block, config.rules());
    }

    private static Optional<Rejection> faultOfData(Block block, FabricRules rules) {
        BlockHeader header = block.getHeader();
        long number = header.getNumber();
        Optional<Rejection> malformed = TransactionScan.check(block.getData().getDataList(), rules);
        if (malformed.isPresent()) {
            return malformed.map(
                    why -> new Rejection(why.reason(), "block " + text(number) + " is malformed: " + why.detail()));
        }
        return BlockHash.ofData(block).equals(header.getDataHash())
                ? Optional.empty()
                : fault(
                        "wrong-data-hash",
                        "the data hash in the header of block " + text(number) + " does not match its data");
    }

    private Optional<Rejection> faultOfChannel(long number, List<ByteString> entries) {
        if (entries.isEmpty()) {
            return fault("empty-block", "block " + text(number) + " has no transactions");
        }
        ChannelId channel = config.channel();
        String claimed = TransactionHeader.of(entries.get(0))
                .map(TransactionHeader::channel)
                .orElse("");
        return claimed.equals(channel.name())
                ? Optional.empty()
                : fault(
                        "wrong-channel",
                        "block " + text(number) + " belongs to channel '" + claimed + "', not to " + channel);
    }

    private BlockVerdict unsatisfied(long number, long lastConfig, Rejection why) {
        boolean ahead = Long.compareUnsigned(number, configBlock + 1) > 0;
        if (ahead && lastConfig == number) {
            return new BlockVerdict.Premature(configBlock + 1);
        }
        boolean claimsNewerConfig =
                Long.compareUnsigned(lastConfig, configBlock) > 0 && Long.compareUnsigned(lastConfig, number) < 0;
        return claimsNewerConfig
                ? new BlockVerdict.Premature(lastConfig)
                : refused("unsigned-block", "block " + text(number) + ": " + why.detail());
    }

    private static Optional<Rejection> fault(String reason, String detail) {
        return Optional.of(new Rejection(reason, detail));
    }

    private static BlockVerdict refused(String reason, String detail) {
        return new BlockVerdict.Refused(new Rejection(reason, detail));
    }

    private static String text(long number) {
        return Long.toUnsignedString(number);
    }

    /**
     * The signatures of the orderers of a block.
     *
     * @param signedData one entry per signature, except those of consenters that the configuration does not know
     * @param lastConfig number of the last configuration block, as the signed metadata says
     */
    private record BlockSignatures(List<SignedData> signedData, long lastConfig) {
        private static final int SIGNATURES = 0;

        /** @throws InvalidProtocolBufferException if the metadata or a header in it is malformed, which fails the block */
        static BlockSignatures of(BlockMetadata blockMetadata, ByteString headerBytes, ChannelConfig config)
                throws InvalidProtocolBufferException {
            Metadata metadata =
                    BoundedParser.parse(blockMetadata.getMetadata(SIGNATURES), Metadata.getDefaultInstance());
            List<SignedData> signedData = new ArrayList<>();
            for (MetadataSignature signature : metadata.getSignaturesList()) {
                boolean byNumber = config.capabilities().isBft()
                        && signature.getSignatureHeader().isEmpty()
                        && !signature.getIdentifierHeader().isEmpty();
                ByteString signatureHeader =
                        byNumber ? signature.getIdentifierHeader() : signature.getSignatureHeader();
                ByteString data = metadata.getValue().concat(signatureHeader).concat(headerBytes);
                Optional<ByteString> signer = byNumber
                        ? consenter(signatureHeader, config)
                        : Optional.of(SignatureHeader.parseFrom(signatureHeader).getCreator());
                signer.ifPresent(identity -> signedData.add(new SignedData(identity, data, signature.getSignature())));
            }
            return new BlockSignatures(signedData, LastConfigIndex.of(metadata, blockMetadata));
        }

        private static Optional<ByteString> consenter(ByteString identifierHeader, ChannelConfig config)
                throws InvalidProtocolBufferException {
            int id = IdentifierHeader.parseFrom(identifierHeader).getIdentifier();
            return config.orderer().flatMap(orderer -> orderer.consenter(id)).map(Consenter::identity);
        }
    }
}
