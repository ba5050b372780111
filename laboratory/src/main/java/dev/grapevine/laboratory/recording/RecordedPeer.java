package dev.grapevine.laboratory.recording;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.util.concurrent.MoreExecutors;
import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.connection.ServiceAddress;
import dev.grapevine.chaincode.connection.TemplateValues;
import dev.grapevine.chaincode.conversation.Invocation;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.definition.ChaincodeCollections.OwnCollection;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.chaincode.endorse.Endorser;
import dev.grapevine.chaincode.endorse.EndorserMetrics;
import dev.grapevine.chaincode.endorse.EndorserPorts;
import dev.grapevine.chaincode.endorse.IndexDeclarations;
import dev.grapevine.chaincode.endorse.InvokableChaincodes;
import dev.grapevine.chaincode.endorse.ProposalCheck;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.install.InstalledPackages;
import dev.grapevine.chaincode.install.Installer;
import dev.grapevine.chaincode.lifecycle.LifecycleChaincode;
import dev.grapevine.chaincode.proposal.JoinedChannels;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.services.ChannelAccess;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/** The production classes in the place of a recorded peer, with the settings it had. */
final class RecordedPeer {
    private static final String ORGANISATION = "Org1MSP";

    /** The recorded packages leave a digit of their port to each peer. */
    private static final TemplateValues TEMPLATE_VALUES = TemplateValues.ofStrings(Map.of("slot", "1"));

    /** System chaincodes that tell of the peer itself; their answers are taken over. */
    private static final Set<String> TAKEN_OVER = Set.of("cscc", "qscc");

    private final Map<String, RecordedChannel> channels;
    private final RecordedConversation conversation;
    private final NetworkTrust trust;
    private final ProposalCheck check;
    private final Endorser endorser;
    private final List<Runnable> deadlines = new ArrayList<>();

    /** @param channels with their genesis blocks at least */
    RecordedPeer(
            Map<String, RecordedChannel> channels,
            Protocol protocol,
            int totalQueryLimit,
            RecordedConversation conversation) {
        this.channels = channels;
        this.conversation = conversation;
        this.trust = trust(channels.values().iterator().next().config());
        // Certificates that were valid when the recording was made may have expired since.
        ChannelAccess rights = new ChannelAccess(trust, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
        Packages packages = new Packages();
        JoinedChannels joined = JoinedChannels.of(channels.values());
        InvokableChaincodes chaincodes = new InvokableChaincodes(ORGANISATION, joined, packages, false);
        Installer installer = new Installer(packages, RecordedPeer::build, Duration.ofMinutes(5));
        check = new ProposalCheck(joined, rights::checkMember, new EndorserMetrics(Meters.NONE));
        endorser = new Endorser(new EndorserPorts(
                joined,
                rights,
                chaincodes,
                conversation::open,
                new IndexDeclarations(ORGANISATION, packages),
                new LifecycleChaincode(ORGANISATION, protocol, installer, chaincodes, rights),
                new Invocation.Limits(totalQueryLimit, new OwnCollection(ORGANISATION, 0, 0)),
                Duration.ofSeconds(30),
                over -> {
                    deadlines.add(over);
                    return () -> deadlines.remove(over);
                },
                () -> MoreExecutors.newSequentialExecutor(Runnable::run),
                check.metrics()));
    }

    private static NetworkTrust trust(ChannelConfig config) {
        return new NetworkTrust(config.application()
                .organisation(new MspId(ORGANISATION))
                .orElseThrow(() -> new CommandFailure("the recorded peer must be of " + ORGANISATION))
                .msp());
    }

    /** The recorded peer had the builder for services and no other. */
    private static CompletableFuture<Void> build(ChaincodePackage source) {
        try {
            ServiceAddress.check(source, TEMPLATE_VALUES);
            return CompletableFuture.completedFuture(null);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Commits blocks until the channels are as high as they were at a proposal. */
    void advance(JsonNode heights) {
        channels.forEach((name, channel) -> {
            channel.advance(heights.path(name).asLong());
            trust.apply(channel.config().channel(), channel.config(), 0);
        });
    }

    /**
     * Answers a recorded proposal.
     *
     * @throws Difference at the first message to a chaincode, or part of the answer, that is not the recorded one
     */
    void play(JsonNode line) {
        RecordedAnswer expected = RecordedAnswer.of(line);
        conversation.begin(line.path("messages"));
        SignedProposal signed =
                Recording.parse(Recording.bytes(line.path("proposal")), SignedProposal.getDefaultInstance());
        CompletableFuture<Answer> answer = CompletableFuture.completedFuture(signed)
                .thenApply(UnpackedProposal::unpack)
                .thenCompose(call -> process(call, expected.recorded().getResponse()));
        try {
            conversation.follow();
            if (!answer.isDone()) {
                // The recorded chaincode has fallen silent, and the recorded peer has run into its timeout.
                conversation.requireNothingLeft();
                List.copyOf(deadlines).forEach(Runnable::run);
            }
            Difference.require(answer.isDone(), "an answer", false, true);
            expected.compare(answer);
            conversation.requireNothingLeft();
        } catch (Difference difference) {
            conversation.abandon();
            throw difference;
        }
    }

    private CompletableFuture<Answer> process(UnpackedProposal call, Response recorded) {
        return TAKEN_OVER.contains(call.chaincode())
                ? CompletableFuture.completedFuture(
                        check.all(call).orElseGet(() -> Answer.ofSystemChaincode(call, recorded)))
                : endorser.process(call, Purpose.ENDORSEMENT);
    }

    private static final class Packages implements InstalledPackages {
        private final Map<String, ByteString> files = new TreeMap<>();

        @Override
        public List<PackageId> ids() {
            return files.keySet().stream().map(PackageId::new).toList();
        }

        @Override
        public Optional<ByteString> file(PackageId id) {
            return Optional.ofNullable(files.get(id.text()));
        }

        @Override
        public void add(ChaincodePackage installed) {
            files.put(installed.id().text(), installed.file());
        }
    }
}
