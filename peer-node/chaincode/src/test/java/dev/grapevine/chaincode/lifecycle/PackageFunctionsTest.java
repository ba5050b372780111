package dev.grapevine.chaincode.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.chaincode.TestArchive;
import dev.grapevine.chaincode.definition.InvokableChaincode;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.install.Installer;
import dev.grapevine.chaincode.install.PackageFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryInstalledChaincodesResult.InstalledChaincode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageFunctionsTest {
    @TempDir
    Path directory;

    @Test
    void allPackagesGetTheirUsersFromOneLookAtTheChannels() throws IOException {
        PackageFolder packages = new PackageFolder(directory, () -> {});
        PackageId basic = install(packages, "basic");
        PackageId shop = install(packages, "shop");
        install(packages, "unused");
        AtomicInteger looks = new AtomicInteger();
        PackageFunctions functions = new PackageFunctions(
                new Installer(packages, _ -> CompletableFuture.completedFuture(null), Duration.ZERO), () -> {
                    looks.incrementAndGet();
                    return Map.of(
                            "north", List.of(user("cars", basic), user("orders", shop), user("vans", basic)),
                            "south", List.of(user("boats", basic)));
                });

        assertThat(functions.queryAll().getInstalledChaincodesList())
                .map(PackageFunctionsTest::users)
                .containsExactly(
                        List.of("north/cars", "north/vans", "south/boats"), List.of("north/orders"), List.of());
        assertThat(looks).hasValue(1);
    }

    private static PackageId install(PackageFolder packages, String label) {
        ChaincodePackage source = new TestArchive().asPackage("ccaas", label);
        packages.add(source);
        return source.id();
    }

    private static InvokableChaincode user(String name, PackageId id) {
        return new InvokableChaincode(name, 1, "1", id, false, "escc");
    }

    private static List<String> users(InstalledChaincode installed) {
        return installed.getReferencesMap().entrySet().stream()
                .flatMap(channel -> channel.getValue().getChaincodesList().stream()
                        .map(chaincode -> channel.getKey() + "/" + chaincode.getName()))
                .toList();
    }
}
