package dev.grapevine.chaincode.lifecycle;

import dev.grapevine.chaincode.definition.InvokableChaincode;
import java.util.List;
import java.util.Map;

/** Tells which chaincodes can be invoked here. */
@FunctionalInterface
public interface ChannelDefinitions {
    /** By the names of all joined channels. */
    Map<String, List<InvokableChaincode>> invokable();
}
