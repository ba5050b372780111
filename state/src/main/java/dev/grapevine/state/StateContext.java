package dev.grapevine.state;

import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.BlockVerification;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.metrics.RejectionLog;

/**
 * The services that the parts of one channel's state stand on.
 *
 * @param waiting the blocks of all channels that wait for their turn
 */
public record StateContext(
        ChannelId channel,
        Scheduler scheduler,
        BlockVerification blocks,
        SharedBytes waiting,
        Meters meters,
        RejectionLog rejections) {}
