package dev.grapevine.devnet.check;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Ints;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.Invocation;
import dev.grapevine.chaincode.conversation.StreamListener;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;

/**
 * Assigns the contracts' messages to their simulations, and remembers the latest simulations. It is thread-safe.
 *
 * <p>It remembers 16 MiB of simulations. Only the Gateway API tells a peer that a call is a query, and only for the
 * gateway's own peer.
 */
final class Recorder implements StreamListener {
    private static final int REMEMBERED_BYTES = 4 * Simulation.RECORDED_BYTES;

    /** The simulations of each transaction ID, the newest first. */
    private final Cache<String, List<Simulation>> simulations = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(REMEMBERED_BYTES)
            .weigher((String id, List<Simulation> all) ->
                    Ints.saturatedCast(all.stream().mapToLong(Simulation::size).sum()))
            .build();

    /** Remembers a simulation, or charges for its present size if it is remembered already. */
    void remember(Simulation simulation) {
        simulations
                .asMap()
                .merge(
                        simulation.proposal().transactionId(),
                        List.of(simulation),
                        (earlier, added) -> Stream.concat(added.stream(), earlier.stream())
                                .distinct()
                                .toList());
    }

    List<Simulation> of(String transactionId) {
        return Objects.requireNonNullElse(simulations.getIfPresent(transactionId), List.of());
    }

    /** Each peer unpacks a proposal for itself, so the identity of that object tells the peers apart. */
    @Override
    @SuppressWarnings("ReferenceEquality")
    public void calling(ChaincodeStream stream, Invocation invocation) {
        UnpackedProposal proposal = invocation.proposal();
        if (invocation.channel().channel().name().equals(proposal.channel())) {
            of(proposal.transactionId()).stream()
                    .filter(simulation -> simulation.proposal() == proposal)
                    .findFirst()
                    .ifPresent(simulation -> simulation.calling(invocation.chaincode(), stream));
        }
    }

    @Override
    public void sending(ChaincodeStream stream, ChaincodeMessage message) {
        find(stream, message).ifPresent(simulation -> simulation.sending(stream, message));
    }

    @Override
    public void received(ChaincodeStream stream, ChaincodeMessage message) {
        find(stream, message).ifPresent(simulation -> simulation.received(stream, message));
    }

    private Optional<Simulation> find(ChaincodeStream stream, ChaincodeMessage message) {
        return of(message.getTxid()).stream()
                .filter(simulation ->
                        simulation.proposal().channel().equals(message.getChannelId()) && simulation.uses(stream))
                .findFirst();
    }
}
