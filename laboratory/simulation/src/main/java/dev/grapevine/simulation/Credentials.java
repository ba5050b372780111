package dev.grapevine.simulation;

import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.gossipservice.replication.ChannelTrust;
import dev.grapevine.proto.MspId;

/** The identities of the peers of a simulation, and their trust in each other. */
interface Credentials {
    /** The identity of an organisation's peer; the same each time. */
    SigningIdentity identity(MspId organisation, int number);

    /** The trust of a node of an organisation that has just started and joined nothing yet. */
    ChannelTrust newTrust(MspId organisation);
}
