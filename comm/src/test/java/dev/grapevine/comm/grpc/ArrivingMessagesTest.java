package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.comm.CommConfig;
import dev.grapevine.comm.Messages;
import dev.grapevine.proto.large.LargeArrays;
import dev.grapevine.proto.memory.Account;
import dev.grapevine.proto.memory.Charge;
import dev.grapevine.proto.memory.Quota;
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
                RealNode server = new RealNode("server", CommConfig.defaults(), null, threads);
                RealNode client = new RealNode("client", CommConfig.defaults(), null, threads)) {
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
                assertThat(account.used()).isZero();
                assertThat(way.get(0).dead).isEmpty();
            }
        }
    }

    private static long nextBlock(RealNode node) throws InterruptedException {
        return node.next().message().message().getDataMsg().getPayload().getSeqNum();
    }
}
