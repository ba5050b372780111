package dev.grapevine.ledger.access;

import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.api.PublicApi;
import java.util.Optional;

/**
 * A public key that a transaction has read.
 *
 * @param version the position of the key's last writer at that time; empty if the key did not exist
 */
@PublicApi
public record KeyRead(String chaincode, String key, Optional<Height> version) {}
