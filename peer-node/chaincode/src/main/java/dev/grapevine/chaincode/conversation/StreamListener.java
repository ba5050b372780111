package dev.grapevine.chaincode.conversation;

import org.hyperledger.fabric.protos.peer.ChaincodeMessage;

/** Watches the messages between a peer and its chaincodes. It is called on any thread, and must neither block nor throw. */
public interface StreamListener {
    StreamListener NONE = new StreamListener() {};

    /** Announces that the peer is about to call a chaincode. */
    default void calling(ChaincodeStream stream, Invocation invocation) {}

    /** Takes a message of the peer before the chaincode can have it. */
    default void sending(ChaincodeStream stream, ChaincodeMessage message) {}

    /** Takes a chaincode's request or result before the peer handles it, also if its transaction has ended. */
    default void received(ChaincodeStream stream, ChaincodeMessage message) {}
}
