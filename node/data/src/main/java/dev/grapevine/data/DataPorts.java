package dev.grapevine.data;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.base.time.Workers;
import dev.grapevine.crypto.MessageCrypto;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.metrics.RejectionLog;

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
