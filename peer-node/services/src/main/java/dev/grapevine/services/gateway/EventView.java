package dev.grapevine.services.gateway;

import com.google.common.collect.Maps;
import dev.grapevine.ledger.access.ChaincodeEvent;
import dev.grapevine.ledger.access.TransactionReader;
import dev.grapevine.services.deliver.SharedResponses;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsResponse;

/**
 * The events of a block's valid transactions, as one response for each chaincode that has any.
 *
 * @param first the index of the first transaction whose event is wanted
 */
record EventView(int first) implements SharedResponses.View<Map<String, ChaincodeEventsResponse>> {
    @Override
    public Map<String, ChaincodeEventsResponse> of(Block block) {
        Map<String, ChaincodeEventsResponse.Builder> responses = new HashMap<>();
        for (ChaincodeEvent event : TransactionReader.events(block, first)) {
            responses
                    .computeIfAbsent(event.chaincode(), name -> ChaincodeEventsResponse.newBuilder())
                    .setBlockNumber(block.getHeader().getNumber())
                    .addEventsBuilder()
                    .setChaincodeId(event.chaincode())
                    .setTxId(event.transactionId())
                    .setEventName(event.name())
                    .setPayload(event.payload());
        }
        return Map.copyOf(Maps.transformValues(responses, ChaincodeEventsResponse.Builder::build));
    }

    @Override
    public Collection<ChaincodeEventsResponse> messages(Map<String, ChaincodeEventsResponse> responses) {
        return responses.values();
    }

    @Override
    public Map<String, ChaincodeEventsResponse> encode(Map<String, ChaincodeEventsResponse> responses) {
        return Map.copyOf(Maps.transformValues(responses, SharedResponses::encoded));
    }
}
