package dev.grapevine.interop.update;

import static dev.grapevine.crypto.generate.ConfigEdits.all;
import static dev.grapevine.crypto.generate.ConfigEdits.in;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.ConfigChange;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.generate.SignedEnvelope;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.RawBroadcast;
import dev.grapevine.ledger.compose.DefinedChaincode;
import dev.grapevine.proto.ChannelId;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.ConfigEnvelope;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;

/** A channel that begins with a given configuration. Each step makes one attempt and says whether it is done, so many channels can wait together. */
final class TrialChannel {
    /** A new leader may drop what its predecessor has taken, so an envelope is sent again after this time. */
    private static final Duration RESEND = Duration.ofSeconds(15);

    final ChannelId id;
    final Block genesis;
    private final Proving nodes;
    private final Map<Object, Long> sentAt = new HashMap<>();
    private final List<Envelope> definitions = new ArrayList<>();
    private ChannelConfig config;
    private String lastAnswer = "";

    TrialChannel(Proving nodes, String name, ConfigGroup group) throws IOException {
        this.nodes = nodes;
        this.id = new ChannelId(name);
        Block model = Input.block(nodes.network.genesis());
        ConfigEnvelope content = ConfigEnvelope.newBuilder()
                .setConfig(Config.newBuilder().setChannelGroup(group))
                .build();
        ByteString envelope = SignedEnvelope.of(id, HeaderType.CONFIG, content.toByteString(), nodes.admins.getFirst())
                .toByteString();
        genesis = model.toBuilder()
                .setHeader(model.getHeader().toBuilder().setDataHash(Sha256.of(envelope)))
                .setData(BlockData.newBuilder().addData(envelope))
                .build();
        config =
                ChannelConfig.ofBlock(genesis, SignatureProvider.bouncyCastle()).value();
    }

    Path genesisFile() throws IOException {
        return Files.write(nodes.network.folder().resolve(id + ".block"), genesis.toByteArray());
    }

    void joinOrderers() throws IOException {
        nodes.network.joinOrderers(id.name(), genesisFile());
    }

    void joinPeers() {
        nodes.peers.forEach(
                peer -> new PeerClient(nodes.atPeer(peer, peer.organisation().admin())).join(genesis.toByteString()));
    }

    String lastAnswer() {
        return lastAnswer;
    }

    /** Returns an update that all members have signed, because a mod_policy may name any of them. */
    Envelope update(ConfigGroup wanted) {
        return ConfigChange.between(config, wanted)
                .signedBy(Stream.concat(nodes.admins.stream(), nodes.users.stream())
                        .distinct()
                        .toList());
    }

    /** Sends an envelope to the orderers until one takes it, or to all under BFT. The result is empty while none can answer. */
    Optional<Boolean> offer(Envelope envelope) {
        Optional<Boolean> isTaken = Optional.empty();
        for (Connection orderer : nodes.atOrderers(nodes.admins.getFirst())) {
            try {
                BroadcastResponse response = RawBroadcast.submit(orderer.channel(), envelope.toByteString());
                lastAnswer = response.getStatus() + " " + response.getInfo();
                if (response.getStatus() == Status.SUCCESS) {
                    isTaken = Optional.of(true);
                    if (!isBft()) {
                        break;
                    }
                } else if (isTaken.isEmpty() && isFinal(response)) {
                    isTaken = Optional.of(false);
                }
            } catch (StatusRuntimeException unreachable) {
                lastAnswer = unreachable.getMessage();
                // An orderer recovers from a panic over an update, such as one with an unknown consensus type, and
                // closes the stream.
                if (isTaken.isEmpty() && lastAnswer.contains("No value received")) {
                    isTaken = Optional.of(false);
                }
            }
        }
        return isTaken;
    }

    /** BFT orderers refuse an update as if they were unavailable, if their own rules or the size of a request forbid it. */
    private boolean isFinal(BroadcastResponse response) {
        String info = response.getInfo();
        return response.getStatus() != Status.SERVICE_UNAVAILABLE
                || (isBft()
                        && (!info.contains("failed to submit request")
                                || info.contains("bigger than request max bytes")));
    }

    private boolean isBft() {
        return config.orderer().orElseThrow().consensusType().equals("BFT");
    }

    private void send(Object subject, Supplier<Envelope> envelope) {
        Long last = sentAt.get(subject);
        if ((last == null || System.nanoTime() - last > RESEND.toNanos())
                && offer(envelope.get()).orElse(false)) {
            sentAt.put(subject, System.nanoTime());
        }
    }

    /** Brings the orderers to the configuration with a sequence number, by an edit of the one before. */
    boolean commits(long sequence, UnaryOperator<ConfigGroup> edit) {
        if (config.sequence() < sequence) {
            send(sequence, () -> update(edit.apply(config.message().getChannelGroup())));
            nodes.atOrderers(nodes.admins.getFirst()).stream()
                    .limit(2)
                    .flatMap(orderer ->
                            attempt(() -> BlockClient.ofOrderer(orderer).configuration(id.name())).stream())
                    .map(block -> config.orOfBlock(block).value())
                    .filter(newest -> newest.sequence() == sequence)
                    .findFirst()
                    .ifPresent(newest -> config = newest);
        }
        return config.sequence() >= sequence;
    }

    long sequence() {
        return config.sequence();
    }

    boolean isInMaintenance() {
        return config.orderer().orElseThrow().maintenance();
    }

    /** An edit that needs the mod_policy of each of the three main groups. */
    static UnaryOperator<ConfigGroup> furtherChange() {
        UnaryOperator<ConfigGroup> probe = ConfigEdits.policy("Probe", "Org1MSP", MSPRoleType.ADMIN);
        return all(List.of(probe, in("Application", probe), in("Orderer", probe)));
    }

    /** Whether both peers have found a transaction valid. It defines a chaincode, which needs no process. */
    boolean commitsTransaction() {
        if (definitions.isEmpty()) {
            nodes.users.forEach(
                    user -> definitions.add(new DefinedChaincode(id, "probe", user, nodes.endorsers).definition()));
        }
        for (Envelope definition : definitions) {
            send(definition, () -> definition);
            if (sentAt.containsKey(definition)) {
                return nodes.peers.stream()
                        .allMatch(peer -> anybody(
                                peer,
                                client -> client.validTransaction(id.name(), transactionId(definition))
                                        .isPresent()));
            }
        }
        return false;
    }

    private static String transactionId(Envelope envelope) {
        try {
            return ChannelHeader.parseFrom(
                            Payload.parseFrom(envelope.getPayload()).getHeader().getChannelHeader())
                    .getTxId();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }

    boolean peersHaveTheConfiguration() {
        return nodes.peers.stream()
                .allMatch(peer ->
                        anybody(peer, client -> client.config(id.name()).sequence() == config.sequence()));
    }

    boolean servesEachResource() {
        return nodes.peers.stream().allMatch(peer -> served(peer, nodes.users).equals(ResourceProbe.RESOURCES));
    }

    /** Returns the resources that a peer serves to any of some users, once {@link #commitsTransaction} is done. */
    List<String> served(LabPeer peer, List<SigningIdentity> users) {
        String committed = transactionId(
                definitions.stream().filter(sentAt::containsKey).findFirst().orElseThrow());
        List<String> served = ResourceProbe.RESOURCES.stream()
                .filter(resource -> users.stream()
                        .anyMatch(user ->
                                new ResourceProbe(nodes.atPeer(peer, user), id, committed).isAdmitted(resource)))
                .toList();
        lastAnswer = peer + " serves only " + served;
        return served;
    }

    /** Returns the answer of the first user that the peer serves. */
    private boolean anybody(LabPeer peer, Predicate<PeerClient> question) {
        return nodes.users.stream()
                .map(user -> attempt(() -> question.test(new PeerClient(nodes.atPeer(peer, user)))))
                .filter(Optional::isPresent)
                .findFirst()
                .flatMap(answer -> answer)
                .orElse(false);
    }

    private <T> Optional<T> attempt(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (CommandFailure refused) {
            return Optional.empty();
        }
    }
}
