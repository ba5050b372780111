package dev.grapevine.cli.reads;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.cli.client.EndorserClient;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.generate.BlockSigner;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.ledger.state.Height;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** The blocks of one seed. It takes the place of the ordering service, so that the test decides which peer gets which block. */
final class Chain {
    private final Testbed testbed;
    private final List<Block> blocks = new ArrayList<>();
    private final List<ByteString> pending = new ArrayList<>();
    private final List<Scene.Transaction> transactions = new ArrayList<>();
    private final NavigableMap<Long, Scene> scenes = new TreeMap<>();

    Chain(Testbed testbed, NetworkDescription network) throws IOException {
        this.testbed = testbed;
        blocks.add(GenesisBlock.of(network.profile(Testbed.CHANNEL)));
    }

    Block genesis() {
        return blocks.get(0);
    }

    long height() {
        return blocks.size();
    }

    /** Adds a transaction to the next block, with Org2's endorsement too, and returns its ID. */
    String add(SignedProposal signed, ProposalResponse response) {
        Proposal proposal = Invocation.parse(signed.getProposalBytes(), Proposal.parser());
        Header header = Invocation.parse(proposal.getHeader(), Header.parser());
        pending.add(EndorserClient.assemble(testbed.admin, testbed.secondEndorser, proposal, response)
                .toByteString());
        return Invocation.parse(header.getChannelHeader(), ChannelHeader.parser())
                .getTxId();
    }

    /** Adds a transaction of the workload, with the code that it must get and the number of its public writes. */
    void add(SignedProposal signed, ProposalResponse response, TxValidationCode code, int writes) {
        Height place = new Height(height(), pending.size());
        transactions.add(new Scene.Transaction(add(signed, response), place, code, writes));
    }

    void cutBlock() {
        blocks.add(new BlockSigner(testbed.orderer).make(height(), hash(Iterables.getLast(blocks)), pending, 0));
        pending.clear();
    }

    /** Makes the present height one at which peers can be read. */
    void endRound(long firstBlock) {
        List<ByteString> hashes = blocks.stream().map(Chain::hash).toList();
        scenes.put(height(), new Scene(height(), firstBlock, List.copyOf(transactions), hashes));
    }

    Scene scene(long height) {
        return Objects.requireNonNull(scenes.get(height), "no round ends at height " + height);
    }

    /** Gives a peer the blocks that it lacks, and waits until it has stored them. */
    void feed(Node node) {
        for (long number = node.ledger().height(); number < height(); number++) {
            ByteString block = blocks.get(Math.toIntExact(number)).toByteString();
            // The block is refused if another peer has sent it meanwhile.
            node.peer.addBlock(Testbed.CHANNEL, number, block).join();
        }
        eventually(() -> assertThat(node.ledger().reportedHeight()).isEqualTo(height()));
    }

    private static ByteString hash(Block block) {
        return BlockHash.ofHeader(block.getHeader());
    }
}
