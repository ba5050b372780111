package dev.grapevine.simulation.availability;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.memory.Frame;
import dev.grapevine.comm.memory.MemoryTransport;
import dev.grapevine.gossipservice.replication.PeerPorts;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.simulation.SimulatedOrdering;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.state.Ledger;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import java.time.Duration;
import java.util.List;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;

/**
 * Makes a simulated peer use the ordering service as a Go peer does. It pulls only while it leads, its backoff grows to an hour until a block
 * arrives, and its election learns nothing of the failures.
 */
final class ModelledGoPeer implements SimulatedPeer.Surroundings {
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(100), Duration.ofHours(1), 1.2, 0);

    private final boolean transfersState;

    private ModelledGoPeer(boolean transfersState) {
        this.transfersState = transfersState;
    }

    /** Changes a peer from its next start on. */
    static SimulatedPeer of(SimulatedPeer peer) {
        peer.reconfigure(settings -> withoutFallback(settings.with(ExtensionKeys.EXTENSIONS, false)));
        peer.standOn(new ModelledGoPeer(true));
        return peer;
    }

    /** Also switches state transfer off, which is Fabric's default. */
    static SimulatedPeer withoutStateTransfer(SimulatedPeer peer) {
        of(peer).standOn(new ModelledGoPeer(false));
        return peer;
    }

    private static boolean isStateRequest(ByteString frame) {
        try {
            return Frame.parse(frame).message().hasStateRequest();
        } catch (MalformedMessageException e) {
            throw new AssertionError(e);
        }
    }

    static SettingValues withoutFallback(SettingValues settings) {
        return settings.with(StateTransferKeys.ORDERER_FALLBACK, false);
    }

    @Override
    public PeerPorts ports(PeerPorts usual, VirtualTime.Node loop) {
        if (!transfersState) {
            ((MemoryTransport) usual.member().transport())
                    .misbehave(frame -> isStateRequest(frame) ? List.of() : List.of(frame));
        }
        OrdererStream.Source retrying =
                (endpoint, seek, listener) -> new Retrying(usual.orderers(), seek, listener, loop);
        return new PeerPorts(usual.member(), usual.trust(), retrying, usual.channelTlsRoots(), usual.deliverTlsHash());
    }

    @Override
    public Ledger ledger(Ledger usual) {
        return usual;
    }

    /** Repeats a request until it brings a block, and meanwhile looks like the stream of an idle channel. */
    private static final class Retrying implements OrdererStream, OrdererStream.Listener {
        private final OrdererStream.Source orderers;
        private final Envelope seek;
        private final OrdererStream.Listener listener;
        private final Alarm retry;
        private OrdererStream stream;
        private int failures;
        private boolean hasServed;

        Retrying(OrdererStream.Source orderers, Envelope seek, OrdererStream.Listener listener, VirtualTime.Node loop) {
            this.orderers = orderers;
            this.seek = seek;
            this.listener = listener;
            this.retry = new Alarm(loop);
            loop.execute(listener::onReached);
            open();
        }

        private void open() {
            List<OrdererEndpoint> nodes = SimulatedOrdering.nodes().endpoints();
            stream = orderers.open(nodes.get(failures % nodes.size()), seek, this);
        }

        @Override
        public void request() {
            stream.request();
        }

        @Override
        public void cancel() {
            retry.cancel();
            stream.cancel();
        }

        @Override
        public void onBlock(ByteString block) {
            hasServed = true;
            listener.onBlock(block);
        }

        @Override
        public void onStatus(Status status) {
            onClosed(status.name());
        }

        @Override
        public void onClosed(String reason) {
            if (hasServed) {
                listener.onClosed(reason);
            } else {
                retry.set(BACKOFF.after(++failures), this::open);
            }
        }
    }
}
