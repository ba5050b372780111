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
import dev.grapevine.cli.update.KnownMember.Source;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.release.AnyRelease;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.admin.PeerQuery;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Metadata;
import org.hyperledger.fabric.protos.common.MetadataSignature;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionsResult.ChaincodeDefinition;

/** The channel before the update, as far as a block or a peer shows it. */
final class ChannelState {
    private final ChannelConfig config;
    private final long configBlock;
    private final List<KnownMember> members = new ArrayList<>();
    private final Map<String, ChaincodeDefinition> chaincodes = new TreeMap<>();
    private final List<String> unchecked = new ArrayList<>();

    private ChannelState(Block block, String origin) {
        config = Input.accepted(
                AnyRelease.read(
                        FabricRules.NEWEST,
                        rules -> ChannelConfig.ofBlock(block, SignatureProvider.bouncyCastle(), rules)),
                origin + " has no usable channel configuration");
        configBlock = block.getHeader().getNumber();
        ChannelConfig.updateSignatures(block).forEach(signed -> add(signed.identity(), Source.EARLIER_SIGNER));
    }

    static ChannelState ofBlock(Block block, String file) {
        ChannelState state = new ChannelState(block, file);
        state.addOrderers(block);
        state.unchecked.add("the peers, the chaincodes, and whether block " + state.configBlock
                + " is still the newest configuration; leave out --config-block to ask a peer");
        return state;
    }

    static ChannelState ofPeer(Connection connection, String channel) {
        PeerClient peer = new PeerClient(connection);
        ChannelState state = new ChannelState(peer.block(channel, "config"), "the peer");
        state.add(connection.identity().serialized(), Source.CALLER);
        state.attempt("the orderers", () -> state.addOrderers(peer.block(channel, "newest")));
        state.attempt(
                "the peers",
                () -> new DiscoveryClient(connection)
                        .peers(channel)
                        .getPeersByOrgMap()
                        .values()
                        .forEach(peers ->
                                peers.getPeersList().forEach(each -> state.add(each.getIdentity(), Source.PEER))));
        state.attempt("the peers without an external endpoint", () -> state.addHiddenPeers(connection, channel));
        state.attempt(
                "the chaincodes",
                () -> state.chaincodes.putAll(new LifecycleClient(connection, channel).definitions()));
        return state;
    }

    /** Service discovery omits these peers. */
    private void addHiddenPeers(Connection connection, String channel) {
        new AdminClient(connection)
                .peers(PeerQuery.newBuilder().setChannel(channel)).stream()
                        .flatMap(list -> list.getPeersList().stream())
                        .filter(peer -> !peer.getIdentity().isEmpty() && !peer.getBlocksOnly())
                        .forEach(peer -> add(peer.getIdentity(), Source.PEER));
    }

    private void attempt(String subject, Runnable request) {
        try {
            request.run();
        } catch (CommandFailure refused) {
            unchecked.add(subject + ": " + refused.getMessage());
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
                add(SignatureHeader.parseFrom(signature.getSignatureHeader()).getCreator(), Source.ORDERER);
            }
        } catch (InvalidProtocolBufferException e) {
            throw new CommandFailure("block " + block.getHeader().getNumber() + " has malformed signatures", e);
        }
    }

    private void add(ByteString identity, Source source) {
        KnownMember.of(identity, source).ifPresent(members::add);
    }

    ChannelConfig config() {
        return config;
    }

    long configBlock() {
        return configBlock;
    }

    List<KnownMember> members() {
        return Collections.unmodifiableList(members);
    }

    Map<String, ChaincodeDefinition> chaincodes() {
        return Collections.unmodifiableMap(chaincodes);
    }

    List<String> unchecked() {
        return Collections.unmodifiableList(unchecked);
    }
}
