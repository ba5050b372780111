package dev.grapevine.cli.update;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.DiscoveryClient;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.release.AnyRelease;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.forecast.KnownChannel;
import dev.grapevine.ledger.forecast.KnownChannel.Gap;
import dev.grapevine.ledger.forecast.KnownMember;
import dev.grapevine.ledger.forecast.KnownMember.Source;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.PeerQuery;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Metadata;
import org.hyperledger.fabric.protos.common.MetadataSignature;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionsResult.ChaincodeDefinition;

/** Finds out as much about a channel as a block or a peer shows. */
final class ChannelReader {
    private final ChannelConfig config;
    private final long configBlock;
    private final List<KnownMember> members = new ArrayList<>();
    private final Map<String, ChaincodeDefinition> chaincodes = new TreeMap<>();
    private final Map<Gap, String> gaps = new EnumMap<>(Gap.class);

    private ChannelReader(Block block, String origin, Optional<FabricRules> release) {
        Function<FabricRules, Verdict<ChannelConfig>> reader =
                rules -> ChannelConfig.ofBlock(block, SignatureProvider.bouncyCastle(), rules);
        config = Input.accepted(
                release.map(reader).orElseGet(() -> AnyRelease.read(FabricRules.NEWEST, reader)),
                origin + " has no usable channel configuration");
        configBlock = block.getHeader().getNumber();
        ChannelConfig.updateSignatures(block).forEach(signed -> add(signed.identity(), Source.EARLIER_SIGNER));
    }

    static KnownChannel ofBlock(Path file, Optional<FabricRules> release) {
        Block block = Input.block(file);
        ChannelReader reader = new ChannelReader(block, file.toString(), release);
        reader.addOrderers(block);
        Stream.of(Gap.LATER_CONFIGURATIONS, Gap.PEERS, Gap.CHAINCODES)
                .forEach(gap -> reader.gaps.put(gap, "with --config-block, no peer is asked"));
        return reader.result();
    }

    static KnownChannel ofPeer(Connection connection, String channel, Optional<FabricRules> release) {
        PeerClient peer = new PeerClient(connection);
        ChannelReader reader = new ChannelReader(peer.block(channel, "config"), "the peer", release);
        reader.add(connection.identity().serialized(), Source.CALLER);
        reader.attempt(Gap.ORDERERS, () -> reader.addOrderers(peer.block(channel, "newest")));
        reader.attempt(
                Gap.PEERS,
                () -> new DiscoveryClient(connection)
                        .peers(channel)
                        .getPeersByOrgMap()
                        .values()
                        .forEach(peers ->
                                peers.getPeersList().forEach(each -> reader.add(each.getIdentity(), Source.PEER))));
        reader.attempt(Gap.HIDDEN_PEERS, () -> reader.addHiddenPeers(connection, channel));
        reader.attempt(
                Gap.CHAINCODES, () -> reader.chaincodes.putAll(new LifecycleClient(connection, channel).definitions()));
        return reader.result();
    }

    private KnownChannel result() {
        return new KnownChannel(config, configBlock, members, chaincodes, gaps);
    }

    /** Service discovery omits these peers. */
    private void addHiddenPeers(Connection connection, String channel) {
        new AdminClient(connection)
                .peers(PeerQuery.newBuilder().setChannel(channel)).stream()
                        .flatMap(list -> list.getPeersList().stream())
                        .filter(peer -> !peer.getIdentity().isEmpty() && !peer.getBlocksOnly())
                        .forEach(peer -> add(peer.getIdentity(), Source.PEER));
    }

    private void attempt(Gap gap, Runnable request) {
        try {
            request.run();
        } catch (CommandFailure refused) {
            gaps.put(gap, String.valueOf(refused.getMessage()));
        }
    }

    /** A Raft orderer's identity is found only in the blocks that it has signed. BFT consenters are in the configuration. */
    private void addOrderers(Block block) {
        if (block.getMetadata().getMetadataCount() == 0) {
            return;
        }
        try {
            for (MetadataSignature signature :
                    Metadata.parseFrom(block.getMetadata().getMetadata(0)).getSignaturesList()) {
                add(SignatureHeader.parseFrom(signature.getSignatureHeader()).getCreator(), Source.BLOCK_SIGNER);
            }
        } catch (InvalidProtocolBufferException e) {
            throw new CommandFailure("block " + block.getHeader().getNumber() + " has malformed signatures", e);
        }
    }

    private void add(ByteString identity, Source source) {
        KnownMember.of(identity, source).ifPresent(members::add);
    }
}
