package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import dev.grapevine.devnet.ca.CaTargets;
import dev.grapevine.gossipservice.orderer.OrdererResponses;
import dev.grapevine.ledger.archive.SegmentTarget;
import dev.grapevine.ledger.backup.ManifestTarget;
import dev.grapevine.migration.takeover.GoPeerTargets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.DeliverResponse;
import org.jspecify.annotations.Nullable;

/** Where Jazzer comes in: gives its inputs to the target that its argument names. */
public final class Fuzzer {
    /** Makes a target. */
    interface Source {
        Target make() throws Exception;
    }

    /** All targets, by name. */
    static final Map<String, Source> TARGETS = new TreeMap<>(Map.ofEntries(
            Map.entry("gossip-frame", Frames::target),
            Map.entry("gossip-member", Members::target),
            Map.entry("identity", Trusts::identity),
            Map.entry("certificate", Trusts::certificate),
            Map.entry("signature", Trusts::signature),
            Map.entry("block", Trusts::block),
            Map.entry("transaction", Trusts::transaction),
            Map.entry("configuration", Trusts::configuration),
            Map.entry("policy", Trusts::policy),
            Map.entry("private-set", PrivateData::set),
            Map.entry("private-attachment", PrivateData::attachment),
            Map.entry("private-transaction", PrivateData::transaction),
            Map.entry("private-message", PrivateData::message),
            Map.entry("orderer", Fuzzer::orderer),
            Map.entry("client-request", Clients::request),
            Map.entry("client-proposal", Clients::proposal),
            Map.entry("chaincode-proposal", Chaincodes::proposal),
            Map.entry("chaincode-messages", Chaincodes::messages),
            Map.entry("chaincode-package", Chaincodes::archive),
            Map.entry("chaincode-connection", Chaincodes::connection),
            Map.entry("rich-query", RichQueries::query),
            Map.entry("rich-query-bookmark", RichQueries::bookmark),
            Map.entry("rich-query-index", RichQueries::index),
            Map.entry("rich-query-document", RichQueries::document),
            Map.entry("client-seek", Clients::seek),
            Map.entry("client-discovery", Clients::discovery),
            Map.entry("client-administration", Clients::administration),
            Map.entry("client-event", Clients::eventOfTransaction),
            Map.entry("idemix-configuration", IdemixTargets::configuration),
            Map.entry("idemix-identity", IdemixTargets::identity),
            Map.entry("idemix-signature", IdemixTargets::signatureAndPrincipal),
            Map.entry("go-leveldb-log", GoPeerTargets::log),
            Map.entry("go-leveldb-table", GoPeerTargets::table),
            Map.entry("go-leveldb-row", GoPeerTargets::row),
            Map.entry("go-block-file", GoPeerTargets::blockFile),
            Map.entry("archive-segment", () -> SegmentTarget.of(MadeNetwork.GENESIS)),
            Map.entry("backup-manifest", ManifestTarget::target),
            Map.entry("ca-request", () -> new CaTargets().request()),
            Map.entry("ca-csr", () -> new CaTargets().csr()),
            Map.entry("file-peers", LocalFiles::peers),
            Map.entry("file-shared-data", LocalFiles::sharedData),
            Map.entry("file-incarnation", LocalFiles::incarnation),
            Map.entry("file-core-yaml", LocalFiles::coreYaml),
            Map.entry("file-crypto-config", LocalFiles::cryptoConfigYaml),
            Map.entry("file-msp-yaml", LocalFiles::mspYaml),
            Map.entry("file-pem", LocalFiles::pem),
            Map.entry("file-inspected", Inspections::target)));

    private static @Nullable Target target;

    private Fuzzer() {}

    /** Called by Jazzer before the first input. */
    public static void fuzzerInitialize(String[] arguments) throws Exception {
        target = named(arguments[0]);
    }

    /** Called by Jazzer with each input. */
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        if (target != null) {
            target.reader().read(ByteString.copyFrom(input));
        }
    }

    private static Target orderer() {
        List<ByteString> seeds = List.of(
                DeliverResponse.newBuilder()
                        .setBlock(MadeNetwork.GENESIS)
                        .build()
                        .toByteString(),
                DeliverResponse.newBuilder().setStatus(Status.SUCCESS).build().toByteString());
        return new Target(seeds, OrdererResponses::read);
    }

    private static Target named(String name) throws Exception {
        Source known = TARGETS.get(name);
        if (known == null) {
            throw new IllegalArgumentException("'" + name + "' is no target; there are " + TARGETS.keySet());
        }
        return known.make();
    }

    /** Writes the seeds of a target into a folder, a file each: NAME FOLDER. Without arguments, prints the names of the targets. */
    public static void main(String[] arguments) throws Exception {
        if (arguments.length == 0) {
            TARGETS.keySet().forEach(System.out::println);
            return;
        }
        Path folder = Files.createDirectories(Path.of(arguments[1]));
        int number = 0;
        for (ByteString seed : named(arguments[0]).seeds()) {
            Files.write(folder.resolve("seed-" + number++), seed.toByteArray());
        }
    }
}
