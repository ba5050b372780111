package dev.grapevine.node;

import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.base.time.Workers;
import dev.grapevine.comm.Transport;
import dev.grapevine.crypto.MessageCrypto;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.discovery.store.IncarnationStore;
import dev.grapevine.discovery.store.MembershipSnapshotStore;
import dev.grapevine.proto.InnerMessages;
import dev.grapevine.proto.Meters;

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
