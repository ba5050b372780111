package dev.grapevine.channel.spread;

import java.time.Duration;

/** The numbers by which blocks are spread among Grapevine peers. None of them need be the same at all peers. */
public final class SpreadTuning {
    /**
     * Numbers beyond our own height that may be wanted, and behind the newest block that are still taken: at a thousand blocks a second one
     * that is late by a quarter of a second is that far behind.
     */
    public static final int AHEAD = 256;

    /** Blocks that are held for peers that ask, memory permitting. */
    public static final int HELD = 64;

    /**
     * The number of peers to which a peer passes a block on. With hops of latency L and a time S to send one copy, a network of N peers is
     * reached in about log(N) / log(FAN_OUT) · (L + FAN_OUT · S / 2); 4 is near the least for blocks of 100 KB on 100 Mbit/s. More makes
     * the load of one block more uneven, which evens out over many.
     */
    static final int FAN_OUT = 4;

    /** The same for who has the block from the ordering service, always the same peer; 1 keeps its load at the mean. */
    static final int ROOT_FAN_OUT = 1;

    /**
     * Peers that each peer tells of a block besides those it has it from; 2 reach each peer twice, from far off on the ring. More find
     * losses sooner and cost a small message each.
     */
    static final int DIGESTS = 2;

    /** The time until they are told; by then most have the block. */
    static final Duration DIGEST_DELAY = Duration.ofMillis(20);

    /**
     * The same where acknowledgements come quickly. Nobody would act on an earlier digest there, and it would compete with the block for CPU
     * time.
     */
    static final Duration DIGEST_DELAY_IN_LAN = Duration.ofMillis(40);

    /** How long acknowledgements and digests are gathered that follow others. */
    static final Duration GATHER = Duration.ofMillis(10);

    /** A smaller block never takes long enough by itself for its receiver to report progress. */
    static final int LARGE_BLOCK = 64 << 10;

    /** The least time for which a peer that has been told waits for the tree, before it asks for the block. */
    static final Duration LEAST_PATIENCE = Duration.ofMillis(30);

    /** A busy link excuses a block for no longer, because it may be busy with other messages. */
    static final Duration LONGEST_TRANSFER = Duration.ofMinutes(1);

    /** Attempts for one part of the ring, of which its head has the first two. */
    static final int ATTEMPTS = 7;

    /** Blocks heard of and not yet here, remembered at once. */
    static final int WANTED = 512;

    /** The most wanted blocks that one peer's announcements can cause. */
    static final int WANTED_PER_PEER = 256;

    /** Blocks whose acknowledgements are awaited, or that may still be asked of us. */
    static final int SPREADING = 256;

    private SpreadTuning() {}
}
