package dev.grapevine.ledger.access;

import dev.grapevine.ledger.state.Height;
import java.util.Optional;

/**
 * A public key that a transaction read.
 *
 * @param version the place of the transaction that had written it last; empty if there was no such key
 */
public record KeyRead(String chaincode, String key, Optional<Height> version) {}
