package dev.grapevine.data;

import dev.grapevine.crypto.MessageCrypto;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.RejectionLog;
import dev.grapevine.proto.time.Scheduler;
import dev.grapevine.proto.time.Workers;

/** Shared data needs these parts of the node. */
public record DataPorts(
        Scheduler scheduler,
        Workers workers,
        DataPeers peers,
        DataStorage storage,
        WriteRules rules,
        SigningIdentity self,
        MessageCrypto crypto,
        RejectionLog rejections,
        Meters meters) {}
