package dev.grapevine.cli.node.init;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.tls.CertificateFaults;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.node.doctor.Contact;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.MspId;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/**
 * The one node of the network that the user has named: a peer of any organisation, or an ordering node.
 *
 * @param authorities PEM certificates, one of which vouches for the node
 * @param peer its identity, if it is a peer
 */
record EntryNode(String address, ByteString authorities, Optional<SerializedIdentity> peer) {
    /** A channel as the node has it. */
    record Channel(Block genesis, ChannelConfig config, OrdererHistory history) {
        String name() {
            return config.channel().name();
        }
    }

    /**
     * The genesis block decides whom the peer trusts from then on. So it is taken only from a node that an authority vouches for which the
     * user has.
     *
     * @throws CommandFailure if no such node answers
     */
    static EntryNode of(Contact contact, ByteString authorities) {
        String address = contact.address();
        if (contact.unreachable().isPresent()) {
            throw new CommandFailure(
                    address + " cannot be reached: " + contact.unreachable().get() + "; check --network");
        }
        if (contact.certificates().isEmpty()) {
            throw new CommandFailure(
                    address + " does not respond with TLS; check --network. For a network without TLS, write the"
                            + " core.yaml yourself");
        }
        X509Certificate shown = contact.certificates().get(0);
        requireTrusted(
                "the TLS certificate of " + address, contact.certificates(), authorities, "give that CA in --tls-ca");
        if (!ClientChannels.isFor(Endpoint.parse(address).value().host(), shown)) {
            throw new CommandFailure("the TLS certificate of " + address + " is for other hosts; its subject is "
                    + shown.getSubjectX500Principal() + ". In --network, use a host name from that certificate");
        }
        return new EntryNode(address, authorities, contact.identity());
    }

    /** @param remedy for a certificate whose CA is not among the authorities */
    static void requireTrusted(String name, List<X509Certificate> chain, ByteString authorities, String remedy) {
        List<X509Certificate> cas = new PemText("the TLS CAs", authorities).certificates();
        Optional<String> reason = TlsTrust.refusal(chain, cas);
        if (reason.isPresent()) {
            throw new CommandFailure(
                    reason.get().startsWith(CertificateFaults.UNKNOWN_CA)
                            ? name + " was issued by an unknown CA (" + reason.get() + "); " + remedy
                            : name + " is refused, because " + reason.get());
        }
    }

    /**
     * Fetches the genesis block and the current configuration of channels.
     *
     * @param wanted their names; none for all that the node is in, which only a peer of the own organisation tells
     */
    List<Channel> channels(Caller caller, SigningIdentity own, List<String> wanted) {
        if (wanted.isEmpty() && peer.filter(caller::isOfOwnOrganisation).isEmpty()) {
            throw new CommandFailure(address + " is " + (peer.isPresent() ? "in another organisation" : "not a peer")
                    + " and does not list its channels; name them with --channel, or a peer of your organisation in"
                    + " --network");
        }
        try (Connection connection = caller.connect(address, own, authorities, true)) {
            List<String> names = wanted.isEmpty() ? new PeerClient(connection).channels() : wanted;
            BlockClient blocks = peer.isPresent() ? BlockClient.ofPeer(connection) : BlockClient.ofOrderer(connection);
            return names.stream()
                    .distinct()
                    .map(name -> fetch(blocks, name, own.mspId()))
                    .toList();
        }
    }

    private Channel fetch(BlockClient blocks, String name, MspId organisation) {
        Channel channel;
        try {
            Block genesis = blocks.block(name, 0);
            Block newest = blocks.configuration(name);
            channel = new Channel(
                    genesis,
                    Input.accepted(
                            ChannelConfig.ofBlock(newest, SignatureProvider.bouncyCastle()),
                            "the configuration of channel " + name + " cannot be used"),
                    OrdererHistory.read(blocks, name, genesis, newest));
        } catch (CommandFailure refused) {
            throw new CommandFailure(address + ", asked as a peer of " + organisation + ": " + refused.getMessage()
                    + ". Check --channel and --msp-id. A peer that joined from a snapshot has no genesis"
                    + " block; in that case, name an orderer in --network");
        }
        if (channel.config().application().organisation(organisation).isEmpty()) {
            throw new CommandFailure(organisation + " is not a peer organisation of channel " + name
                    + "; have the channel's administrators add it, or check --from and --msp-id");
        }
        return channel;
    }
}
