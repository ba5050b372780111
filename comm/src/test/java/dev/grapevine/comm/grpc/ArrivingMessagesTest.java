package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.comm.Messages;
import dev.grapevine.comm.grpc.admission.AdmissionLimits;
import dev.grapevine.comm.grpc.admission.ArrivingMessages.Sender;
import dev.grapevine.comm.grpc.admission.GuardedServer;
import dev.grapevine.proto.Endpoint;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ArrivingMessagesTest {
    private final Quota account = Account.ARRIVING_FRAMES.quota();

    /** Each node receives once as the server and once as the client of their stream. */
    @Test
    void aGossipMessageWithoutRoomIsSkippedAndItsLinkStays() throws Exception {
        try (NettyThreads threads = NettyThreads.create(2);
                RealNode server = new RealNode("server", SettingValues.DEFAULTS, null, threads);
                RealNode client = new RealNode("client", SettingValues.DEFAULTS, null, threads)) {
            client.send(Messages.control(1), server);
            server.next();
            for (List<RealNode> way : List.of(List.of(client, server), List.of(server, client))) {
                long refusals = account.refusals();
                try (Charge others = account.open()) {
                    others.add(account.limit());

                    way.get(0).send(Messages.block(1, LargeArrays.LARGE), way.get(1));
                    way.get(0).send(Messages.block(2, LargeArrays.LARGE / 2), way.get(1));

                    assertThat(nextBlock(way.get(1))).isEqualTo(2);
                    assertThat(account.refusals()).isEqualTo(refusals + 1);
                }
                way.get(0).send(Messages.block(3, LargeArrays.LARGE), way.get(1));

                assertThat(nextBlock(way.get(1))).isEqualTo(3);
                awaitEmptyAccount();
                assertThat(way.get(0).dead).isEmpty();
            }
        }
    }

    @Test
    void anOrdererGetsALargeBlockThroughAFullAccountUntilOrderersHaveUsedTheirHalf() throws Exception {
        MethodDescriptor<ByteString, ByteString> method = GuardedServer.method(GuardedServer.UNARY);
        Duration minute = Duration.ofMinutes(1);
        ByteString block = ByteString.copyFrom(new byte[LargeArrays.LARGE]);
        try (NettyThreads threads = NettyThreads.create(1);
                GuardedServer orderer = new GuardedServer(AdmissionLimits.ofProcess());
                Charge peers = account.open();
                Charge orderers = account.open(Sender.ORDERER)) {
            ManagedChannel channel = threads.open(new ConnectionPolicy(minute, minute, minute)
                    .channelTo(new Endpoint("127.0.0.1", orderer.port()), null, threads, Sender.ORDERER)
                    .maxInboundMessageSize(GuardedServer.LARGEST));
            peers.add(account.limit());

            assertThat(ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, block)
                            .size())
                    .isEqualTo(block.size());

            orderers.add(account.limit() / 2);
            assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, block))
                    .hasMessageContainingAll("RESOURCE_EXHAUSTED", "no memory left");
        }
        awaitEmptyAccount();
    }

    /** The network thread releases a message just after it has handed it over. */
    private void awaitEmptyAccount() {
        while (account.used() > 0 && !Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
        }
        assertThat(account.used()).isZero();
    }

    private static long nextBlock(RealNode node) throws InterruptedException {
        return node.next().message().message().getDataMsg().getPayload().getSeqNum();
    }
}
