package dev.grapevine.interop.application;

import dev.grapevine.interop.lab.LabPeer;

/** The official client libraries. */
public enum Client {
    JAVA {
        @Override
        public boolean isGiven() {
            return true;
        }

        @Override
        public Application connect(LabPeer peer) {
            return new JavaApplication(peer);
        }
    },
    NODE {
        @Override
        public boolean isGiven() {
            return NodeApplication.modules().isPresent();
        }

        @Override
        public Application connect(LabPeer peer) {
            return new NodeApplication(peer);
        }
    };

    /** Why sessions of an absent library are skipped. */
    public static final String MISSING =
            "needs a folder where `npm install @hyperledger/fabric-gateway` was run: give -Dfabric.node=DIR";

    /** Whether the library is here. */
    public abstract boolean isGiven();

    /** A session of {@code User1} of the peer's organisation. */
    public abstract Application connect(LabPeer peer);
}
