package dev.grapevine.chaincode.builder;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.TestArchive;
import dev.grapevine.chaincode.TestHost;
import dev.grapevine.chaincode.connection.ServiceLauncher;
import dev.grapevine.chaincode.connection.TemplateValues;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.launch.Launches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;

/** A peer whose external builders are real processes. The tests play their chaincodes, with TLS. */
abstract class BuilderFixture {
    static final String METADATA = "{\"type\": \"golang\", \"label\": \"shop\", \"path\": \"$(id)\", \"own\": 1}";
    static final ChaincodePackage SHOP = new TestArchive()
            .file("src/main.go", "package main")
            .file("src/tool", ByteString.EMPTY, 04777)
            .file("META-INF/statedb/couchdb/indexes/packaged.json", "{}")
            .asPackage(METADATA);

    final PackageId shop = SHOP.id();
    final ScriptedBuilders builders;
    final Path builds;
    final Path kept;

    @AutoClose
    final TestHost host;

    BuilderFixture(Path directory) throws IOException {
        builders = new ScriptedBuilders(Files.createDirectory(directory.resolve("my builders")));
        host = new TestHost(directory.resolve("peer; data"));
        builds = directory.resolve("peer; data/externalbuilder/builds");
        kept = builds.resolve(shop.text().replace(':', '-'));
    }

    /** Starts a peer with these builders, behind which the built-in launcher stands. */
    Launches peer(ExternalBuilder... configured) {
        return host.launches(
                new BuilderLauncher(List.of(configured), builds, host.dialer(), host.context(true)),
                new ServiceLauncher(host.dialer(), TemplateValues.NONE),
                source -> CompletableFuture.failedFuture(new IOException("the last launcher was asked")));
    }

    Launches installed(ExternalBuilder... configured) {
        Launches peer = peer(configured);
        host.install(peer, SHOP);
        return peer;
    }
}
