package dev.grapevine.crypto.config;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.proto.MspId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The orderer section of a channel's configuration.
 *
 * @param organisations the organisations with X.509 MSPs, by their names in the configuration
 * @param mspIds the MSP IDs of all organisations by their names, including the Idemix organisations, which have no orderers
 * @param consensusType "etcdraft" or "BFT"; historic "solo" and "kafka"
 * @param maintenance whether it is being changed to another type: then it orders no transactions and serves no peers
 * @param consensusMetadata what only orderers of that type understand
 * @param consenters of a BFT ordering service; none otherwise
 */
public record OrdererSection(
        SortedMap<String, Organisation> organisations,
        SortedMap<String, MspId> mspIds,
        String consensusType,
        boolean maintenance,
        ByteString consensusMetadata,
        BatchLimits batch,
        List<Consenter> consenters,
        Capabilities capabilities) {

    /**
     * When an orderer cuts a block.
     *
     * @param maxMessages transactions in a block, at most
     * @param absoluteMaxBytes bytes of transactions in a block, at most
     * @param preferredMaxBytes bytes that are exceeded only by a single larger transaction
     * @param timeout how long the first transaction waits for others
     */
    public record BatchLimits(long maxMessages, long absoluteMaxBytes, long preferredMaxBytes, Duration timeout) {
        /** @throws IllegalArgumentException if Fabric would refuse it */
        public BatchLimits {
            if (maxMessages <= 0 || preferredMaxBytes <= 0 || preferredMaxBytes > absoluteMaxBytes) {
                throw new IllegalArgumentException(maxMessages + " messages, " + preferredMaxBytes + " of "
                        + absoluteMaxBytes
                        + " bytes preferred; all must be positive and the preferred bytes at most the absolute");
            }
        }
    }

    /**
     * An organisation that runs orderers.
     *
     * @param name its name within the configuration, which need not be its MSP ID
     * @param endpoints "host:port" of its orderers; possibly none before capability V3_0
     */
    public record Organisation(String name, Msp msp, List<String> endpoints) {
        public Organisation {
            endpoints = List.copyOf(endpoints);
        }
    }

    public Optional<Consenter> consenter(int id) {
        return consenters.stream().filter(consenter -> consenter.id() == id).findFirst();
    }
}
