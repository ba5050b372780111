package dev.grapevine.ledger.forecast;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.configuration.Resources;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The things that a member may do with its own signature alone. */
public enum Right {
    MEMBER("be a member"),
    READ_ORDERERS("read from orderers"),
    READ_PEERS("read from peers"),
    WRITE("submit transactions"),
    CALL("call chaincodes"),
    ADMINISTER("sign as an administrator");

    static final Set<Right> OF_PEERS = Set.of(MEMBER, READ_ORDERERS, READ_PEERS);
    static final Set<Right> OF_ORDERERS = Set.of(MEMBER, READ_ORDERERS, WRITE);

    private final String verb;

    Right(String verb) {
        this.verb = verb;
    }

    /** Returns the policy that grants this right; empty if the MSP does. In maintenance mode, the orderers use their own section's policies. */
    Optional<String> policy(boolean isInMaintenance) {
        String group = isInMaintenance ? "/Channel/Orderer/" : "/Channel/";
        return switch (this) {
            case MEMBER, ADMINISTER -> Optional.empty();
            case READ_ORDERERS -> Optional.of(group + "Readers");
            case WRITE -> Optional.of(group + "Writers");
            case READ_PEERS -> Optional.of(ChannelConfig.READERS);
            case CALL -> Optional.of(Resources.WRITERS);
        };
    }

    static String verbs(Set<Right> rights) {
        return rights.stream().sorted().map(right -> right.verb).collect(Collectors.joining(", or "));
    }
}
