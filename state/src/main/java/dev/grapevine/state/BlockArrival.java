package dev.grapevine.state;

/**
 * Says how a block has reached this peer.
 *
 * @param sender the address of a peer or an orderer, or the PKI-ID of a peer whose address is unknown; empty for the embedding program
 * @param nanoTime when the block had been verified
 */
public record BlockArrival(BlockSource source, String sender, long nanoTime) {}
