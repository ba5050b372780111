package dev.grapevine.interop.update;

import dev.grapevine.base.Checkout;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.Organisation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs the commands of docs/operate/channel-changes.md as an administrator of the lab's Org1. */
final class PageShell {
    private static final Pattern BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");
    private static final String MIGRATION = "## Migrating from Raft to BFT";

    final Map<String, String> variables = new HashMap<>();
    final Path folder;
    private String functions;

    PageShell(FabricNetwork network) throws IOException {
        folder = Files.createDirectories(network.folder().resolve("page"));
        String definitions = blocks(0).next();
        functions = definitions
                + GrapevineNode.program().stream()
                        .map(word -> "'" + word + "'")
                        .collect(Collectors.joining(" ", "grapevine() { ", " \"$@\"; }\n"));
        Organisation org1 = network.peer0().organisation();
        variables.put(
                "PATH",
                Path.of(System.getProperty("fabric.bin")).toAbsolutePath()
                        + File.pathSeparator
                        + System.getenv("PATH"));
        variables.put("FABRIC_CFG_PATH", network.folder().resolve("config").toString());
        variables.put("CORE_PEER_CLIENT_CONNTIMEOUT", "30s");
        variables.put("CORE_PEER_LOCALMSPID", "Org1MSP");
        variables.put(
                "CORE_PEER_MSPCONFIGPATH", org1.user("Admin").resolve("msp").toString());
        variables.put("CORE_PEER_ADDRESS", network.peer0().address());
        variables.put("CORE_PEER_TLS_ENABLED", "true");
        variables.put("CORE_PEER_TLS_ROOTCERT_FILE", org1.tlsAuthority().toString());
        variables.put("CHANNEL", FabricNetwork.CHANNEL);
        variables.put("ORDERER", network.ordering().entrance());
        variables.put("ORDERER_CA", network.orderers().tlsAuthority().toString());
        variables.put(
                "ORG2_ADMIN",
                network.peer0OfOrg2()
                        .organisation()
                        .user("Admin")
                        .resolve("msp")
                        .toString());
    }

    /** Returns the blocks before the migration, without the first, which defines the functions. */
    static Iterator<String> changes() throws IOException {
        Iterator<String> blocks = blocks(0);
        blocks.next();
        return blocks;
    }

    static Iterator<String> migration() throws IOException {
        return blocks(1);
    }

    private static Iterator<String> blocks(int part) throws IOException {
        String page = Files.readString(Checkout.path("docs/operate/channel-changes.md"));
        return BLOCK.matcher(page.split(MIGRATION, 2)[part])
                .results()
                .map(match -> match.group(1))
                .iterator();
    }

    void define(String more) {
        functions += more;
    }

    Command.Result run(String block) {
        return Command.run(folder, variables, List.of("bash", "-eo", "pipefail", "-c", functions + block));
    }
}
