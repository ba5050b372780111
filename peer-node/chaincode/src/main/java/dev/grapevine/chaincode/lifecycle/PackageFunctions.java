package dev.grapevine.chaincode.lifecycle;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.ParentBudget;
import dev.grapevine.chaincode.definition.InvokableChaincode;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.Archive;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.install.Installer;
import dev.grapevine.chaincode.proposal.SpooledPackage;
import dev.grapevine.comm.grpc.admission.SpooledFile;
import dev.grapevine.ledger.simulator.EndorsementException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.lifecycle.GetInstalledChaincodePackageArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.GetInstalledChaincodePackageResult;
import org.hyperledger.fabric.protos.peer.lifecycle.InstallChaincodeArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.InstallChaincodeResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryInstalledChaincodeArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryInstalledChaincodeResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryInstalledChaincodesResult;

/** Installs packages and answers queries for installed packages. */
record PackageFunctions(Installer installer, ChannelDefinitions definitions) {
    /** A response is copied several times on its way to the client. */
    private static final int SHARE_OF_HEAP = 6;

    CompletableFuture<InstallChaincodeResult> install(
            InstallChaincodeArgs arguments, Optional<SpooledPackage> spooled) {
        ChaincodePackage source = ChaincodePackage.read(spooled.map(SpooledPackage::archive)
                .orElseGet(() -> Archive.Packed.of(arguments.getChaincodeInstallPackage())));
        Optional<SpooledFile> held = spooled.map(SpooledPackage::request).filter(SpooledFile::hold);
        return installer
                .install(source, () -> held.ifPresent(SpooledFile::release))
                .thenApply(done -> InstallChaincodeResult.newBuilder()
                        .setPackageId(source.id().text())
                        .setLabel(source.label())
                        .build());
    }

    GetInstalledChaincodePackageResult get(GetInstalledChaincodePackageArgs arguments) {
        PackageId id = new PackageId(arguments.getPackageId());
        long size = installer.packages().archive(id).map(Archive.Packed::size).orElse(0L);
        long largest = ParentBudget.ofProcess().heap() / SHARE_OF_HEAP;
        if (size > largest) {
            throw new EndorsementException(
                    "the package has " + size + " bytes, and this peer sends packages of at most " + largest
                            + " bytes, a sixth of its heap; copy the file from lifecycle/chaincodes");
        }
        ByteString file = installer
                .packages()
                .file(id)
                .orElseThrow(() -> new EndorsementException(
                        "could not load cc install package: chaincode install" + " package '" + id + "' not found"));
        return GetInstalledChaincodePackageResult.newBuilder()
                .setChaincodeInstallPackage(file)
                .build();
    }

    QueryInstalledChaincodeResult query(QueryInstalledChaincodeArgs arguments) {
        PackageId id = new PackageId(arguments.getPackageId());
        if (!installer.packages().ids().contains(id)) {
            throw new EndorsementException("could not find chaincode with package id '" + id + "'");
        }
        QueryInstalledChaincodeResult.Builder result = QueryInstalledChaincodeResult.newBuilder()
                .setPackageId(id.text())
                .setLabel(id.label());
        usersByPackage()
                .getOrDefault(id, Map.of())
                .forEach((channel, users) -> result.putReferences(
                        channel,
                        QueryInstalledChaincodeResult.References.newBuilder()
                                .addAllChaincodes(users.stream()
                                        .map(user -> QueryInstalledChaincodeResult.Chaincode.newBuilder()
                                                .setName(user.name())
                                                .setVersion(user.version())
                                                .build())
                                        .toList())
                                .build()));
        return result.build();
    }

    QueryInstalledChaincodesResult queryAll() {
        QueryInstalledChaincodesResult.Builder result = QueryInstalledChaincodesResult.newBuilder();
        Map<PackageId, Map<String, List<InvokableChaincode>>> usersByPackage = usersByPackage();
        for (PackageId id : installer.packages().ids()) {
            QueryInstalledChaincodesResult.InstalledChaincode.Builder installed =
                    QueryInstalledChaincodesResult.InstalledChaincode.newBuilder()
                            .setPackageId(id.text())
                            .setLabel(id.label());
            usersByPackage
                    .getOrDefault(id, Map.of())
                    .forEach((channel, users) -> installed.putReferences(
                            channel,
                            QueryInstalledChaincodesResult.References.newBuilder()
                                    .addAllChaincodes(users.stream()
                                            .map(user -> QueryInstalledChaincodesResult.Chaincode.newBuilder()
                                                    .setName(user.name())
                                                    .setVersion(user.version())
                                                    .build())
                                            .toList())
                                    .build()));
            result.addInstalledChaincodes(installed);
        }
        return result.build();
    }

    /** The chaincodes that run from each package, by channel. */
    private Map<PackageId, Map<String, List<InvokableChaincode>>> usersByPackage() {
        Map<PackageId, Map<String, List<InvokableChaincode>>> users = new HashMap<>();
        definitions.invokable().forEach((channel, chaincodes) -> {
            for (InvokableChaincode chaincode : chaincodes) {
                users.computeIfAbsent(chaincode.packageId(), _ -> new TreeMap<>())
                        .computeIfAbsent(channel, _ -> new ArrayList<>())
                        .add(chaincode);
            }
        });
        return users;
    }
}
