package dev.grapevine.base.settings;

import java.time.Duration;

/** Declares the keys of connections between nodes. */
public final class ConnectionKeys {
    public static final Section SECTION = new Section("Connections");

    public static final Key<Duration> KEEPALIVE_INTERVAL =
            SECTION.duration("peer.keepalive.interval", "2h").same("Idle time before the server pings a client.");

    public static final Key<Duration> KEEPALIVE_TIMEOUT =
            SECTION.duration("peer.keepalive.timeout", "20s").same("Timeout of that ping.");

    public static final Key<Duration> KEEPALIVE_MIN_INTERVAL = SECTION.duration("peer.keepalive.minInterval", "60s")
            .different("Clients that ping more often are disconnected. A value above 5 s counts as 5 s, because a "
                    + "Go peer's gateway pings every 10 s.");

    public static final Key<Duration> KEEPALIVE_CLIENT_INTERVAL = SECTION.duration(
                    "peer.keepalive.client.interval", "60s")
            .same("Idle time before another peer is pinged. A Go peer disconnects if this is less than its "
                    + "`peer.keepalive.minInterval`.");

    public static final Key<Duration> KEEPALIVE_CLIENT_TIMEOUT =
            SECTION.duration("peer.keepalive.client.timeout", "20s").same("Timeout of that ping.");

    public static final Key<Duration> CONNECTION_TIMEOUT =
            SECTION.duration("peer.connectiontimeout", "5s").same("Timeout of incoming TLS handshakes.");

    public static final Key<Integer> MAX_RECV_MSG_SIZE = SECTION.size("peer.maxRecvMsgSize", 100 << 20)
            .atLeast(65_535)
            .different("Largest accepted message, in bytes, on connections from and to clients, peers and orderers. "
                    + "It must exceed the largest block. Fabric has no lower bound.");

    public static final Key<Integer> MAX_CONCURRENT_STREAMS = SECTION.limit("peer.maxConcurrentStreams", 0)
            .different("Most calls and streams at a time on one incoming connection. A client's further calls wait. "
                    + "With 0, only [the other limits](limits.md#concurrent-calls) apply. Fabric's default is 2500.");

    public static final Key<Integer> INCOMPLETE_REQUEST_BYTES = SECTION.size(
                    "peer.limits.incompleteRequestBytes", 32 << 20)
            .atLeast(4 << 20)
            .added("Heap for all requests that are still arriving, which also limits each request's size. At "
                    + "most an eighth of the heap applies. Larger chaincode packages are spooled to disk.");

    public static final Key<Duration> DIAL_TIMEOUT =
            SECTION.duration("peer.gossip.dialTimeout", "3s").same("Timeout for dialling a peer.");

    public static final Key<Duration> CONN_TIMEOUT =
            SECTION.duration("peer.gossip.connTimeout", "2s").same("Timeout of the gossip handshake.");

    public static final Key<Integer> RECV_BUFF_SIZE =
            SECTION.count("peer.gossip.recvBuffSize", 20).same("Receive buffer, in messages.");

    public static final Key<Integer> SEND_BUFF_SIZE = SECTION.count("peer.gossip.sendBuffSize", 200)
            .different("Send buffer per peer, in messages. Control messages and blocks have separate buffers. "
                    + "Fabric's default is 20.");

    static {
        SECTION.ignored("peer.maxSendMsgSize", "`peer.maxRecvMsgSize` limits sent gossip messages too.");
        SECTION.ignored("peer.gossip.maxRecvBytesInFlight", "As `maxRecvBytesTotal`.");
        SECTION.ignored(
                "peer.gossip.maxRecvBytesTotal",
                "The peer stops reading gossip while the [account](memory.md#the-memory-budget) `gossip_received` is full.");
        SECTION.ignored("peer.client.connTimeout", "Only for Fabric's CLI.");
    }

    private ConnectionKeys() {}
}
