package dev.grapevine.gossipservice.replication;

import com.google.protobuf.ByteString;
import dev.grapevine.node.MemberPorts;
import dev.grapevine.state.OrdererStream;
import java.util.List;
import java.util.function.Consumer;

/**
 * Everything a peer touches of the world.
 *
 * @param member the ports that every member has; their crypto is that of {@code trust}
 * @param channelTlsRoots takes, on the loop, the PEM certificates of all TLS authorities the joined channels name, whenever they change
 * @param deliverTlsHash SHA-256 of our TLS client certificate if the ordering service binds requests to it, else empty
 */
public record PeerPorts(
        MemberPorts member,
        ChannelTrust trust,
        OrdererStream.Source orderers,
        Consumer<List<ByteString>> channelTlsRoots,
        ByteString deliverTlsHash) {}
