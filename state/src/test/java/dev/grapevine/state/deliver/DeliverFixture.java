package dev.grapevine.state.deliver;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.crypto.BlockVerification;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RecordingMeters;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.metrics.RejectionLog;
import dev.grapevine.state.BlockPipeline;
import dev.grapevine.state.ConfigurationGate;
import dev.grapevine.state.InMemoryLedger;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.StateContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** One channel's deliver client among scripted ordering nodes, in virtual time. */
class DeliverFixture {
    static final ChannelId CHANNEL = new ChannelId("mychannel");
    static final MspId ORG = new MspId("Org1MSP");
    static final ByteString TLS_HASH = ByteString.copyFromUtf8("hash of our TLS certificate");

    final VirtualTime time = new VirtualTime(3);
    final VirtualTime.Node node = time.newNode();
    final SigningIdentity self = ModelledCrypto.identity(ORG, "peer0");
    final ReconfigurableCrypto crypto = new ReconfigurableCrypto(new ModelledCrypto(ORG).join(CHANNEL, ORG));
    final ScriptedOrderers orderers = new ScriptedOrderers(node);

    final RecordingMeters metrics = new RecordingMeters();
    final SharedBytes waiting = new SharedBytes(MemoryBudget.AMPLE);
    long inForce;
    final List<Long> unreachableAt = new ArrayList<>();
    final List<ByteString> chain = ModelledCrypto.chain(CHANNEL, 40, 100);
    final BlockPipeline pipeline = new BlockPipeline(
            new StateContext(
                    CHANNEL,
                    node,
                    new BlockVerification(node, node, crypto::verifyBlock),
                    waiting,
                    metrics,
                    new RejectionLog(node, metrics)),
            SettingValues.DEFAULTS,
            new InMemoryLedger(node, Duration.ZERO, chain.get(0)),
            new ConfigurationGate() {
                @Override
                public long inForce() {
                    return inForce;
                }

                @Override
                public void apply(VerifiedBlock config, Consumer<Optional<Rejection>> done) {
                    throw new AssertionError("the sink keeps all blocks");
                }
            });
    final RecordingSink sink = new RecordingSink(pipeline);
    int liars;
    boolean maintenance;
    List<OrdererEndpoint> endpoints = endpoints("a:1", "b:2", "c:3");
    final DeliverClient client = client(new DeliverConfig(SettingValues.DEFAULTS));

    DeliverClient client(DeliverConfig config) {
        DeliverContext context = new DeliverContext(
                node,
                node,
                crypto::verifyHeader,
                self,
                TLS_HASH,
                orderers,
                waiting,
                metrics,
                new RejectionLog(node, metrics));
        return new DeliverClient(
                CHANNEL,
                config,
                context,
                () -> new OrderingNodes(endpoints, liars, maintenance),
                sink,
                () -> unreachableAt.add(time.nanoTime()));
    }

    static List<OrdererEndpoint> endpoints(String... addresses) {
        return Stream.of(addresses)
                .map(address -> new OrdererEndpoint(address, List.of(ByteString.copyFromUtf8("root of " + address))))
                .toList();
    }

    void applyConfiguration(long block) {
        inForce = block;
        pipeline.configurationApplied();
        client.configurationApplied();
    }

    void everyOrderer(ScriptedOrderers.Script script) {
        endpoints.forEach(endpoint -> orderers.script(endpoint.address(), script));
    }

    void runFor(Duration duration) {
        time.runFor(duration);
    }

    void runFor(int seconds) {
        runFor(Duration.ofSeconds(seconds));
    }

    static List<Long> numbers(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }
}
