package dev.grapevine.replication.privdata;

import static dev.grapevine.replication.privdata.ModelChain.ORG1;
import static dev.grapevine.replication.privdata.ModelChain.ORG2;
import static dev.grapevine.replication.privdata.ModelChain.ORG3;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.replication.privdata.ModelChain.Written;
import dev.grapevine.replication.privdata.ModelNetwork.Peer;
import dev.grapevine.replication.privdata.ModelNetwork.Request;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;
import org.hyperledger.fabric.protos.gossip.RemotePvtDataResponse;
import org.junit.jupiter.api.BeforeEach;

/** A peer of Org1 that lacks sets, and three peers that it could ask. The collection {@code ours} is of Org1 and Org2. */
abstract class FetchingFixture {
    final ModelNetwork network = new ModelNetwork(1);
    final ModelChain chain = network.chain;
    final Peer us = network.add(ORG1, "us");
    final Peer endorser = network.add(ORG2, "endorser");
    final Peer member = network.add(ORG2, "member");
    final Peer outsider = network.add(ORG3, "outsider");

    @BeforeEach
    void define() {
        chain.define("ours", Set.of(ORG1, ORG2));
    }

    /** A block with one set, which these peers have been pushed. */
    Written order(Peer... holders) {
        return order(chain.draft("ours", 0, 0, endorser.identity), holders);
    }

    Written order(Written set, Peer... holders) {
        chain.blocks.add(List.of(set));
        List.of(holders).forEach(holder -> holder.ledger.pushed.put(set.transaction(), set.bytes()));
        return set;
    }

    void commit() {
        network.peers.forEach(peer -> peer.commitUntil(chain.blocks.size()));
    }

    void pass(long millis) {
        network.time.runFor(Duration.ofMillis(millis));
    }

    List<Peer> asked() {
        return us.requests.stream().map(Request::to).toList();
    }

    static GossipMessage.Builder answer(ReceivedMessage request, ByteString... payloads) {
        GossipMessage asked = request.message().message();
        return asked.toBuilder()
                .setPrivateRes(RemotePvtDataResponse.newBuilder()
                        .addElements(PvtDataElement.newBuilder()
                                .setDigest(asked.getPrivateReq().getDigests(0))
                                .addAllPayload(List.of(payloads))));
    }

    void answers(Peer peer, ByteString... payloads) {
        peer.script = request -> peer.send(answer(request, payloads).build(), us);
    }
}
