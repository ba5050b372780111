package dev.grapevine.state;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;

/** A Deliver stream from an ordering node. On the loop only. */
public interface OrdererStream {
    /** Asks for one more message; nothing is delivered that was not asked for. */
    void request();

    /** Whether a message has begun to arrive, and its bytes keep coming. */
    default boolean isArriving() {
        return false;
    }

    /** Ends the stream; the listener hears nothing more. */
    void cancel();

    /** Receives the events of a stream. */
    interface Listener {
        /** The orderer has responded on this connection. The stream itself stays silent while the channel is idle. */
        default void onReached() {}

        /** A serialised common.Block. */
        void onBlock(ByteString block);

        /** The next block has so many bytes, which this process cannot hold. {@link #onClosed} follows. */
        default void onTooLarge(long size) {}

        /** The service refused or ended the request. */
        void onStatus(Status status);

        /** The stream ended or never came to be. */
        void onClosed(String reason);

        /** The stream has ended within a block. */
        default void onBrokenOff(String reason) {
            onClosed(reason);
        }
    }

    /** Receives the result of a dial, which says nothing about a channel or a request. */
    interface DialListener {
        default void onConnected() {}

        /** No connection could be established. {@link Listener#onClosed} follows. */
        default void onUnreachable(String reason) {}
    }

    interface Source {
        /**
         * Dials an ordering node and sends one seek envelope. The first message is asked for already.
         *
         * <p>The listener hears nothing before this returns. A source gives up dialling after its connection timeout and says
         * so with {@link Listener#onClosed}; once the connection stands, silence is no failure while the node is there.
         *
         * @param seek a signed DELIVER_SEEK_INFO envelope
         */
        OrdererStream open(OrdererEndpoint endpoint, Envelope seek, Listener listener);

        /** Opens a stream, and also reports the result of its dial. A source that cannot tell reports nothing. */
        default OrdererStream open(OrdererEndpoint endpoint, Envelope seek, Listener listener, DialListener dial) {
            return open(endpoint, seek, listener);
        }

        /** Reports the round trip to an ordering node once, perhaps before this returns. It is empty if the node does not respond, or if the source cannot tell. */
        default void measure(OrdererEndpoint endpoint, Consumer<Optional<Duration>> done) {
            done.accept(Optional.empty());
        }
    }
}
