package dev.grapevine.devnet.layout;

import java.nio.file.Path;
import java.util.List;

/**
 * The facts of a Fablo project that decide its ports and names, beyond its topology.
 *
 * @param file the project's configuration
 * @param organisations all names in the order of the file, also those without peers
 * @param ordering the organisation of the first orderer
 * @param ordererHost the first orderer's name within its domain
 * @param ignored the settings of the file that have no effect
 * @param images the chaincodes that have only an image, and so do not run
 */
public record FabloProject(
        Path file,
        List<String> organisations,
        String ordering,
        String ordererHost,
        boolean tls,
        List<String> ignored,
        List<String> images) {
    /** Fablo generates its files below the working directory, wherever its configuration is. */
    public static final Path TARGET = Path.of("fablo-target");

    static final String KEYS = "fabric-config/crypto-config";

    private static final int PORTS_PER_ORGANISATION = 20;

    /** The first organisation has the ports from 7020 on if the network's base is 7050. */
    int caPort(int base, String organisation) {
        Topology.requireKnown("organisation", organisation, organisations);
        return base - 30 + PORTS_PER_ORGANISATION * organisations.indexOf(organisation);
    }

    int peerPort(int base, String organisation, int number) {
        return caPort(base, organisation) + 1 + number;
    }

    int ordererPort(int base) {
        return caPort(base, ordering) + 10;
    }
}
