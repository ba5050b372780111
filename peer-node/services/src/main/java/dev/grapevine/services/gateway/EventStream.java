package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.services.deliver.AuthorisedReader;
import dev.grapevine.services.deliver.DeliverChain;
import dev.grapevine.services.deliver.SharedResponses;
import dev.grapevine.services.deliver.StreamPump;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import io.grpc.Status.Code;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsResponse;
import org.jspecify.annotations.Nullable;

/** One client's chaincode events: a response for each block that has any. Reads no further than the client does. */
final class EventStream implements StreamPump.Source {
    /**
     * The events that a client wants.
     *
     * @param first the number of the first block
     * @param after the ID of the last transaction whose event is not wanted; empty to begin at once
     */
    record Selection(String chaincode, long first, String after) {}

    private final ServerCallStreamObserver<ChaincodeEventsResponse> client;
    private final DeliverChain chain;
    private final AuthorisedReader reader;
    private final Selection selection;
    private final StreamPump<ChaincodeEventsResponse> pump;
    private final SharedResponses.Cursor<Map<String, ChaincodeEventsResponse>> cursor;

    // Only the pump touches these.
    private @Nullable Runnable unsubscribe;
    private boolean isSkipping;
    private boolean ended;

    EventStream(
            ServerCallStreamObserver<ChaincodeEventsResponse> client,
            DeliverChain chain,
            AuthorisedReader reader,
            Selection selection,
            Executor executor) {
        this.client = client;
        this.chain = chain;
        this.reader = reader;
        this.selection = selection;
        this.isSkipping = !selection.after().isEmpty();
        this.cursor = SharedResponses.ofProcess().open(chain, new EventView(0), selection.first());
        this.pump = new StreamPump<>(client, this, executor);
    }

    /** Must be called before the call's method returns. */
    void begin() {
        client.setOnReadyHandler(pump::wake);
        client.setOnCancelHandler(pump::wake);
        pump.wake();
    }

    @Override
    public OptionalLong backlog() {
        return OptionalLong.of(ended ? 0 : cursor.backlog());
    }

    @Override
    public boolean step() {
        if (ended || client.isCancelled()) {
            close();
            return false;
        }
        if (unsubscribe == null) {
            unsubscribe = chain.onChange(pump::wake);
        }
        if (chain.isClosed()) {
            throw GatewayErrors.channelClosed();
        }
        if (!chain.serves(cursor.number()) || !pump.maySend()) {
            return false;
        }
        boolean isDone = isSkipping ? sendUnseen(chain.block(cursor.number())) : send(cursor.read());
        if (isDone) {
            cursor.advance();
        }
        return isDone;
    }

    /** Sends the events behind the client's last transaction, if that is in this block. */
    private boolean sendUnseen(Block block) {
        List<ByteString> entries = block.getData().getDataList();
        for (int index = 0; index < entries.size(); index++) {
            if (TransactionParser.id(entries.get(index)).toStringUtf8().equals(selection.after())) {
                isSkipping = !send(new EventView(index + 1).of(block));
                return !isSkipping;
            }
        }
        return true;
    }

    /** Returns false if the response has to wait for memory. */
    private boolean send(Map<String, ChaincodeEventsResponse> responses) {
        ChaincodeEventsResponse events = responses.get(selection.chaincode());
        if (events == null) {
            return true;
        }
        if (!reader.mayStay()) {
            throw GatewayErrors.of(Code.PERMISSION_DENIED, "the client may no longer read the channel's events");
        }
        return pump.trySend(events);
    }

    @Override
    public void fail(RuntimeException failure) {
        close();
        client.onError(chain.isClosed() ? GatewayErrors.channelClosed() : GatewayErrors.of(failure));
    }

    private void close() {
        if (!ended) {
            ended = true;
            cursor.close();
            if (unsubscribe != null) {
                unsubscribe.run();
            }
        }
    }
}
