package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.CommandFailure;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.discovery.AuthInfo;
import org.hyperledger.fabric.protos.discovery.DiscoveryGrpc;
import org.hyperledger.fabric.protos.discovery.LocalPeerQuery;
import org.hyperledger.fabric.protos.discovery.PeerMembershipQuery;
import org.hyperledger.fabric.protos.discovery.PeerMembershipResult;
import org.hyperledger.fabric.protos.discovery.Query;
import org.hyperledger.fabric.protos.discovery.QueryResult;
import org.hyperledger.fabric.protos.discovery.Request;
import org.hyperledger.fabric.protos.discovery.SignedRequest;

/** Service discovery queries, as the {@code discover} command makes them. */
public record DiscoveryClient(Connection connection) {
    private static final long TIMEOUT_SECONDS = 30;
    /** The only reason that a node gives, so that strangers do not learn in which channels it is. */
    private static final String DENIED = "access denied";

    /** Everybody the node sees. */
    public PeerMembershipResult localPeers() {
        return members(Query.newBuilder()
                .setLocalPeers(LocalPeerQuery.getDefaultInstance())
                .build());
    }

    /** The peers in a channel; the caller must be a writer of the channel. */
    public PeerMembershipResult peers(String channel) {
        return members(Query.newBuilder()
                .setChannel(channel)
                .setPeerQuery(PeerMembershipQuery.getDefaultInstance())
                .build());
    }

    private PeerMembershipResult members(Query query) {
        ByteString payload = Request.newBuilder()
                .setAuthentication(AuthInfo.newBuilder()
                        .setClientIdentity(connection.identity().serialized())
                        .setClientTlsCertHash(connection.tlsHash()))
                .addQueries(query)
                .build()
                .toByteString();
        SignedRequest request = SignedRequest.newBuilder()
                .setPayload(payload)
                .setSignature(connection.identity().sign(payload))
                .build();
        QueryResult result = connection.call(() -> DiscoveryGrpc.newBlockingStub(connection.channel())
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .discover(request)
                .getResults(0));
        if (result.hasError()) {
            String said = result.getError().getContent();
            throw new CommandFailure(
                    said.equals(DENIED) && !query.getChannel().isEmpty()
                            ? denial(query.getChannel())
                            : "the node refused: " + said);
        }
        return result.getMembers();
    }

    /** Members of its organisation may ask a node in which channels it is. */
    private String denial(String channel) {
        try {
            return new PeerClient(connection).channels().contains(channel)
                    ? "the peer lists the members of channel " + channel + " only to its writers: " + DENIED
                    : "the node is not in channel " + channel + "; join it with 'grapevine channel join'";
        } catch (CommandFailure stranger) {
            return "the node is not in channel " + channel + ", or does not disclose that to other organisations: "
                    + DENIED;
        }
    }
}
