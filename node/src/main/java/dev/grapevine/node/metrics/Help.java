package dev.grapevine.node.metrics;

import java.util.Map;

/** A sentence on each meter that has more to say than its name. */
final class Help {
    private static final Map<String, String> SENTENCES = Map.ofEntries(
            Map.entry("gossip_state_height", "Ledger height of the channel after the last commit."),
            Map.entry(
                    "gossip_state_commit_duration", "Seconds from handing a block to the ledger until it was durable."),
            Map.entry("gossip_payload_buffer_size", "Blocks that wait for the one before them or for the ledger."),
            Map.entry(
                    "gossip_leader_election_leader",
                    "1 while this peer leads its organisation in the channel, else 0."),
            Map.entry("gossip_comm_messages_sent", "Messages handed to a stream."),
            Map.entry("gossip_comm_messages_received", "Messages received on streams."),
            Map.entry("gossip_comm_overflow_count", "Messages not sent because the queue to a peer was full."),
            Map.entry("gossip_comm_streams", "Open streams to peers, whoever dialled."),
            Map.entry("gossip_membership_total_peers_known", "Peers of the channel this peer knows to be alive."),
            Map.entry("gossip_rejected", "What was refused, by reason."),
            Map.entry("ledger_blockchain_height", "Number of blocks durably stored."),
            Map.entry("ledger_blockstorage_commit_time", "Seconds to write and sync one group of blocks."),
            Map.entry("ledger_transaction_count", "Transactions that were validated, by validation code."),
            Map.entry("ledger_validated_height", "Number of blocks whose transactions have been validated."),
            Map.entry("ledger_validation_stopped", "1 if this peer cannot validate the channel any further, else 0."),
            Map.entry("ledger_wal_syncs", "Syncs of the write-ahead log; each may cover several blocks."),
            Map.entry(
                    "ledger_verdict_differences",
                    "Blocks of which the peer that gave them says otherwise than we have found."),
            Map.entry(
                    "ledger_peer_verdict_differences",
                    "Blocks that this peer of another organisation, asked for it, has judged otherwise."),
            Map.entry("ledger_appended_bytes", "Bytes of blocks written."),
            Map.entry(
                    "privdata_transient_bytes", "Bytes of private data that was pushed and waits for its transaction."),
            Map.entry("privdata_refused", "Private data that was sent and not taken, by reason."),
            Map.entry("privdata_missing", "Sets of private data that this peer should have and lacks."),
            Map.entry("privdata_missing_oldest_seconds", "Seconds since the lack of the oldest missing set was noted."),
            Map.entry("privdata_late", "Sets of private data that arrived after the commit of their block."),
            Map.entry("privdata_requests_sent", "Requests for private data sent to other peers."),
            Map.entry(
                    "gossip_privdata_pull_duration", "Seconds from a request until a set that it brought was stored."),
            Map.entry("gossip_privdata_send_duration", "Seconds until the receivers of a pushed set had answered."),
            Map.entry("gossip_privdata_retrieve_duration", "Seconds to look up private data that a peer asks for."),
            Map.entry(
                    "certificate_expiration_timestamp_seconds",
                    "When a certificate of this node ends, in seconds since 1970."),
            Map.entry(
                    "endorser_successful_proposals", "Proposals that a chaincode has answered, with whatever status."),
            Map.entry("endorser_proposal_duration", "Seconds from the end of a proposal's checks to its answer."),
            Map.entry("chaincode_connected", "1 while the stream to a chaincode package is open, else 0."),
            Map.entry("chaincode_launch_duration", "Seconds of an attempt to connect to a chaincode."),
            Map.entry("node_broken_invariants", "Faults of this program that were caught on the node's loop."),
            Map.entry("process_cpu_seconds_total", "Processor time this process has used, in seconds."),
            Map.entry("process_open_fds", "Open file descriptors."),
            Map.entry("process_start_time_seconds", "When this process started, in seconds since 1970."),
            Map.entry("jvm_memory_used_bytes", "Memory in use, by area."),
            Map.entry("jvm_memory_max_bytes", "Most memory an area may use; -1 if that is not limited."),
            Map.entry("jvm_buffer_pool_used_bytes", "Memory of buffers outside the heap, by pool."),
            Map.entry("jvm_threads_current", "Live threads."),
            Map.entry("jvm_gc_collections", "Garbage collections so far, by collector."),
            Map.entry("jvm_gc_seconds", "Time spent in them, by collector."));

    private Help() {}

    static String of(String name) {
        return SENTENCES.getOrDefault(name, name.replace('_', ' ') + ".");
    }
}
