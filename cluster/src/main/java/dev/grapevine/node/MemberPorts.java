package dev.grapevine.node;

import dev.grapevine.comm.Transport;
import dev.grapevine.crypto.MessageCrypto;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.discovery.store.IncarnationStore;
import dev.grapevine.discovery.store.MembershipSnapshotStore;
import dev.grapevine.proto.InnerMessages;
import dev.grapevine.proto.MemoryBudget;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.time.Scheduler;
import dev.grapevine.proto.time.Workers;

/** Everything a member touches of the world. */
public record MemberPorts(
        Scheduler scheduler,
        Workers workers,
        Transport transport,
        SigningIdentity self,
        MessageCrypto crypto,
        IncarnationStore incarnations,
        MembershipSnapshotStore snapshots,
        InnerMessages messages,
        MemoryBudget memory,
        Meters meters) {}
