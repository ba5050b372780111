package dev.grapevine.interop.coexistence;

import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.Folders;
import dev.grapevine.interop.lab.Genesis;
import dev.grapevine.interop.lab.Organisation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The directory of a sweep, with the keys and the product that all runs share, and the files of each run. */
record Workspace(Path directory) {
    static Workspace prepare(Path checkout) throws IOException {
        FabricNetwork keys = FabricNetwork.prepare("coexistence/keys", Map.of());
        Genesis.usual(keys);
        Workspace workspace = new Workspace(keys.folder().getParent());
        workspace.product().install(checkout);
        return workspace;
    }

    Product product() {
        return new Product(directory.resolve("product"));
    }

    Path network(Plan plan) {
        return directory.resolve(plan.name());
    }

    Path outcome(Plan plan) {
        return network(plan).resolve("outcome.txt");
    }

    Path journal(Plan plan) {
        return directory.resolve(plan.name() + ".log");
    }

    /** In the lab's keys peer1 has the smallest PKI-ID, so the member may have to swap identities with it. */
    void copyKeys(Plan plan, FabricNetwork network) throws IOException {
        Folders.copy(directory.resolve("keys/crypto"), network.folder().resolve("crypto"));
        if (plan.smallestId()) {
            Organisation org1 = network.peer1().organisation();
            Path spare = Files.move(org1.peer("peer1"), org1.peer("spare"));
            Files.move(org1.peer("peer2"), org1.peer("peer1"));
            Files.move(spare, org1.peer("peer2"));
        }
    }
}
