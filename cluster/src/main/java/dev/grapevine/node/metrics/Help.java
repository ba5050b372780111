package dev.grapevine.node.metrics;

import java.util.Map;

/** A sentence on each meter that has more to say than its name. */
final class Help {
    private static final Map<String, String> SENTENCES = Map.ofEntries(
            Map.entry("fabric_version", "The version of Fabric whose behaviour this peer follows."),
            Map.entry("gossip_state_height", "Ledger height of the channel after the last commit."),
            Map.entry(
                    "gossip_state_commit_duration", "Seconds from handing a block to the ledger until it was durable."),
            Map.entry("gossip_payload_buffer_size", "Blocks waiting for a predecessor or for the ledger."),
            Map.entry(
                    "gossip_leader_election_leader",
                    "1 while this peer leads its organisation in the channel, else 0."),
            Map.entry("gossip_comm_messages_sent", "Gossip messages sent."),
            Map.entry("gossip_comm_messages_received", "Gossip messages received."),
            Map.entry("gossip_comm_overflow_count", "Messages not sent because the queue to a peer was full."),
            Map.entry("gossip_comm_saved_bytes", "Bytes that were not sent because blocks were compressed."),
            Map.entry("gossip_comm_streams", "Open gossip streams, inbound and outbound."),
            Map.entry("gossip_membership_total_peers_known", "Other live peers in the channel."),
            Map.entry("gossip_rejected", "Rejected messages and connections, by reason."),
            Map.entry("ledger_blockchain_height", "Number of blocks durably stored."),
            Map.entry("ledger_blockstorage_commit_time", "Seconds to write a block and sync it."),
            Map.entry(
                    "ledger_blockstorage_and_pvtdata_commit_time",
                    "Seconds to write a block with its private data and sync it."),
            Map.entry(
                    "ledger_statedb_commit_time", "Seconds to write a block with its state updates, without the sync."),
            Map.entry("ledger_block_processing_time", "Seconds to validate a block against the state."),
            Map.entry("logging_entries_checked", "Log entries that were checked against the level of their logger."),
            Map.entry("logging_entries_written", "Log entries that were written."),
            Map.entry("ledger_transaction_count", "Transactions that were validated, by validation code."),
            Map.entry("ledger_validated_height", "Number of blocks whose transactions have been validated."),
            Map.entry("ledger_validation_stopped", "1 if this peer has stopped validating the channel, else 0."),
            Map.entry("ledger_damaged", "1 if damage was found in the channel's ledger and is not repaired, else 0."),
            Map.entry(
                    "ledger_verified_timestamp_seconds", "Unix time at which the ledger was last checked for damage."),
            Map.entry("ledger_wal_syncs", "Syncs of the write-ahead log; each may cover several blocks."),
            Map.entry(
                    "ledger_verdict_differences",
                    "Blocks whose sender had other validation codes or another commit hash."),
            Map.entry(
                    "ledger_peer_verdict_differences",
                    "Comparisons after which this other peer had other validation results."),
            Map.entry(
                    "ledger_agreed_height",
                    "Height at which a peer of the organisation last had the same validation results."),
            Map.entry(
                    "ledger_organisation_differs",
                    "1 while a peer of the organisation has other validation results, else 0."),
            Map.entry(
                    "ledger_forked",
                    "1 while two other organisations agree with each other and not with this peer, else 0."),
            Map.entry("ledger_appended_bytes", "Bytes of blocks written."),
            Map.entry("privdata_transient_bytes", "Size of the transient store in bytes."),
            Map.entry("privdata_refused", "Private data that was received and refused, by reason."),
            Map.entry("privdata_missing", "Missing private write sets that this peer is eligible for."),
            Map.entry("privdata_missing_oldest_seconds", "Age of the oldest missing private write set in seconds."),
            Map.entry("privdata_late", "Private write sets that arrived after their block was committed."),
            Map.entry("privdata_requests_sent", "Requests for private data sent to other peers."),
            Map.entry(
                    "gossip_privdata_pull_duration",
                    "Seconds from a private data pull request until its data was stored."),
            Map.entry(
                    "gossip_privdata_send_duration",
                    "Seconds until the receivers of a private data push had responded."),
            Map.entry("gossip_privdata_retrieve_duration", "Seconds to look up private data that a peer asks for."),
            Map.entry(
                    "certificate_expiration_timestamp_seconds", "Expiry of a certificate of this node, in Unix time."),
            Map.entry("endorser_successful_proposals", "Proposals that were endorsed, or answered outside a channel."),
            Map.entry("endorser_proposal_duration", "Seconds to process a proposal that passed its checks."),
            Map.entry("chaincode_connected", "1 while the stream to a chaincode package is open, else 0."),
            Map.entry("chaincode_launch_duration", "Seconds of an attempt to launch a chaincode or connect to it."),
            Map.entry(
                    "dockercontroller_chaincode_container_build_duration",
                    "Seconds to build the image of a chaincode."),
            Map.entry("node_broken_invariants", "Internal errors caught on the event loop."),
            Map.entry("process_cpu_seconds_total", "CPU time of this process in seconds."),
            Map.entry("process_resident_memory_bytes", "Resident memory of this process in bytes."),
            Map.entry("process_virtual_memory_bytes", "Virtual memory of this process in bytes."),
            Map.entry("process_virtual_memory_max_bytes", "Limit of virtual memory in bytes."),
            Map.entry("process_max_fds", "Limit of open file descriptors."),
            Map.entry("process_open_fds", "Open file descriptors."),
            Map.entry("process_start_time_seconds", "Start of this process in Unix time."),
            Map.entry("jvm_memory_used_bytes", "Memory in use, by area."),
            Map.entry("jvm_memory_max_bytes", "Maximum memory by area; -1 if unlimited."),
            Map.entry("jvm_buffer_pool_used_bytes", "Off-heap buffer memory, by pool."),
            Map.entry("jvm_threads_current", "Live threads."),
            Map.entry("jvm_gc_collections", "Garbage collections so far, by collector."),
            Map.entry("jvm_gc_seconds", "Seconds spent in garbage collection, by collector."));

    private Help() {}

    static String of(String name) {
        return SENTENCES.getOrDefault(name, name.replace('_', ' ') + ".");
    }
}
