package dev.grapevine.chaincode.lifecycle;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.connection.ServiceAddress;
import dev.grapevine.chaincode.connection.TemplateValues;
import dev.grapevine.chaincode.definition.InvokableChaincode;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.install.InstalledPackages;
import dev.grapevine.ledger.simulator.EndorsementException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.peer.lifecycle.GetInstalledChaincodePackageArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.GetInstalledChaincodePackageResult;
import org.hyperledger.fabric.protos.peer.lifecycle.InstallChaincodeArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.InstallChaincodeResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryInstalledChaincodeArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryInstalledChaincodeResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryInstalledChaincodesResult;

/** Installs packages and answers queries for installed packages. */
record PackageFunctions(InstalledPackages packages, TemplateValues templateValues, ChannelDefinitions definitions) {
    InstallChaincodeResult install(InstallChaincodeArgs arguments) {
        ChaincodePackage installed = ChaincodePackage.read(arguments.getChaincodeInstallPackage());
        PackageId id = installed.id();
        if (packages.file(id).isPresent()) {
            throw new EndorsementException("chaincode already successfully installed (package ID '" + id + "')");
        }
        if (!installed.type().equals(ChaincodePackage.SERVICE)) {
            throw new EndorsementException("could not build chaincode: this peer runs chaincode as a service, and the"
                    + " package is of type '" + installed.type() + "'. Build the chaincode into a program or an image"
                    + " that runs by itself, and pack its connection.json as type " + ChaincodePackage.SERVICE);
        }
        try {
            ServiceAddress.check(installed, templateValues);
        } catch (IOException e) {
            throw new EndorsementException("could not build chaincode: " + e.getMessage());
        }
        packages.add(installed);
        return InstallChaincodeResult.newBuilder()
                .setPackageId(id.text())
                .setLabel(installed.label())
                .build();
    }

    GetInstalledChaincodePackageResult get(GetInstalledChaincodePackageArgs arguments) {
        ByteString file = packages.file(new PackageId(arguments.getPackageId()))
                .orElseThrow(() -> new EndorsementException("could not load cc install package: chaincode install"
                        + " package '" + arguments.getPackageId() + "' not found"));
        return GetInstalledChaincodePackageResult.newBuilder()
                .setChaincodeInstallPackage(file)
                .build();
    }

    QueryInstalledChaincodeResult query(QueryInstalledChaincodeArgs arguments) {
        PackageId id = new PackageId(arguments.getPackageId());
        if (packages.file(id).isEmpty()) {
            throw new EndorsementException("could not find chaincode with package id '" + id + "'");
        }
        QueryInstalledChaincodeResult.Builder result = QueryInstalledChaincodeResult.newBuilder()
                .setPackageId(id.text())
                .setLabel(id.label());
        users(id)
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
        for (PackageId id : packages.ids()) {
            QueryInstalledChaincodesResult.InstalledChaincode.Builder installed =
                    QueryInstalledChaincodesResult.InstalledChaincode.newBuilder()
                            .setPackageId(id.text())
                            .setLabel(id.label());
            users(id)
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

    /** The chaincodes that run from a package, by channel. */
    private Map<String, List<InvokableChaincode>> users(PackageId id) {
        Map<String, List<InvokableChaincode>> users = new TreeMap<>();
        definitions.invokable().forEach((channel, chaincodes) -> {
            List<InvokableChaincode> ofPackage = chaincodes.stream()
                    .filter(chaincode -> chaincode.packageId().equals(id))
                    .toList();
            if (!ofPackage.isEmpty()) {
                users.put(channel, ofPackage);
            }
        });
        return users;
    }
}
