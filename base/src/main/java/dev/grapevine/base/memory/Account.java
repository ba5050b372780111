package dev.grapevine.base.memory;

import static dev.grapevine.base.memory.Account.Area.DIRECT;
import static dev.grapevine.base.memory.Account.Area.HEAP;
import static dev.grapevine.base.memory.Account.Role.CACHE;
import static dev.grapevine.base.memory.Account.Role.CLIENTS;
import static dev.grapevine.base.memory.Account.Role.COMMITS;

import java.util.Locale;

/**
 * The named accounts of the {@link ParentBudget}. The manual's table is generated from these declarations, so the
 * descriptions are Markdown. The parent reclaims memory in this order, which is why the caches come first.
 */
public enum Account {
    CACHES(HEAP, CACHE, 16, 128, "identities and policy outcomes", "Random entries are evicted."),
    SHARED_RESPONSES(
            HEAP,
            CACHE,
            16,
            128,
            "blocks and events that further streams are about to send",
            "The least recently used block is evicted, and read again."),
    INCOMPLETE_REQUESTS(
            HEAP,
            CLIENTS,
            8,
            "requests that are arriving or waiting for room",
            "Large requests [wait on disk](limits.md#concurrent-calls), or a call is evicted."),
    SERVED_REQUESTS(
            HEAP,
            CLIENTS,
            4,
            "requests and endorsements above 8 KiB, until their transaction has ended",
            "The call [waits or fails](limits.md#concurrent-calls)."),
    CHAINCODE(HEAP, CLIENTS, 4, "read-write sets, query results and messages of chaincodes", "The transaction fails."),
    VALUE_READS(
            HEAP,
            CLIENTS,
            4,
            "values above 64 KiB while they are loaded and parsed, each counted ten times",
            "The read waits for other reads. If the parent budget still has no room, it fails."),
    QUERY_PAGES(
            HEAP,
            CLIENTS,
            8,
            "cursors, sorts and unsent responses of the system chaincode `grapevine`, and cursors and sorts of"
                    + " `ChannelLedger`",
            "The call fails and can be repeated."),
    BLOCK_READS(
            HEAP,
            CLIENTS,
            4,
            "stored blocks of 4 MiB or more that clients and other peers read",
            "Deliver and event streams wait. `ChannelLedger` and state requests wait for five seconds. QSCC fails"
                    + " with `try again`."),
    ARCHIVED_BLOCKS(
            HEAP,
            CLIENTS,
            16,
            128,
            "archived blocks that streams have read ahead",
            "The stream fetches one block at a time."),
    LARGE_BLOCKS(
            HEAP,
            COMMITS,
            2,
            "blocks and gossip messages of 4 MiB or more; `block_reads` counts against this limit too",
            "Gossip evicts its large cached blocks, and an orderer's stream waits. A gossip message is dropped and"
                    + " fetched again."),
    WAITING_BLOCKS(
            HEAP,
            COMMITS,
            16,
            128,
            "blocks that wait for their commit; each channel may also hold the block that it is committing",
            "An orderer's stream waits, and the farthest blocks are dropped and fetched again."),
    CACHED_BLOCKS(HEAP, COMMITS, 16, 128, "blocks that other peers may pull", "The oldest block is evicted."),
    GOSSIP_RECEIVED(HEAP, COMMITS, 16, 128, "gossip messages that are being processed", "The peer pauses reading."),
    GOSSIP_QUEUED(HEAP, COMMITS, 16, 128, "blocks in the send queues of gossip", "The message is dropped."),
    SIGNATURE_TABLES(
            HEAP,
            COMMITS,
            16,
            32,
            "tables that speed up the verification of busy keys, and beyond the limit one shared table of 5 MiB",
            "An idle table is evicted."),
    LARGE_RESPONSES(
            DIRECT,
            CLIENTS,
            4,
            "responses of Deliver and event streams, and those of QSCC from 256 KiB, until clients have read them",
            "Calls [wait for room](#block-and-event-streams)."),
    UNREAD_RESPONSES(
            DIRECT, CLIENTS, 4, "other responses that clients have not read", "The largest consumer loses a call."),
    GATEWAY_RESPONSES(
            DIRECT,
            CLIENTS,
            2,
            "the gateway's requests and responses from 64 KiB",
            "The gateway asks another node, or fails."),
    ARRIVING_FRAMES(
            DIRECT,
            COMMITS,
            2,
            "arriving messages from 64 KiB; orderers always get half, and gossip below 4 MiB an eighth",
            "A gossip message is skipped, and an orderer's stream is reopened."),
    RECEIVE_WINDOWS(
            DIRECT,
            COMMITS,
            32,
            "flow control windows beyond their base size",
            "Idle connections return their part, and busy ones share equally."),
    DEPARTING_FRAMES(
            DIRECT, COMMITS, 4, 512, "messages of 4 MiB or more that are being sent to peers", "The peers take turns.");

    /** The kinds of memory, each with its own parent budget. */
    public enum Area {
        HEAP,
        DIRECT
    }

    /** An account's role decides its priority in the parent budget. */
    public enum Role {
        CACHE,
        CLIENTS,
        COMMITS
    }

    private final Area area;
    private final Role role;
    private final int divisor;
    private final long maxBytes;
    private final String contents;
    private final String whenFull;

    Account(Area area, Role role, int divisor, String contents, String whenFull) {
        this(area, role, divisor, Long.MAX_VALUE >> 20, contents, whenFull);
    }

    Account(Area area, Role role, int divisor, long maxMebibytes, String contents, String whenFull) {
        this.area = area;
        this.role = role;
        this.divisor = divisor;
        this.maxBytes = maxMebibytes << 20;
        this.contents = contents;
        this.whenFull = whenFull;
    }

    /** Returns this account's state in the budget of the process. */
    public Quota quota() {
        return ParentBudget.ofProcess().quota(this);
    }

    /** Returns the limit in bytes for a heap of the given size. */
    public long limit(long heap) {
        return Math.min(maxBytes, heap / divisor);
    }

    /** Returns the name in metrics and in the manual. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public Area area() {
        return area;
    }

    public Role role() {
        return role;
    }

    /** Returns the number by which the heap's size is divided to get the limit. */
    public int divisor() {
        return divisor;
    }

    public String contents() {
        return contents;
    }

    public String whenFull() {
        return whenFull;
    }
}
