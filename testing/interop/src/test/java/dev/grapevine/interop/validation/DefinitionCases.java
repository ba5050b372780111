package dev.grapevine.interop.validation;

import static dev.grapevine.interop.validation.Cases.GARBAGE;
import static dev.grapevine.interop.validation.Cases.ORG1;
import static dev.grapevine.interop.validation.Cases.ORG2;
import static dev.grapevine.interop.validation.Cases.collection;
import static dev.grapevine.interop.validation.Cases.definition;
import static dev.grapevine.interop.validation.Cases.field;
import static dev.grapevine.interop.validation.Cases.hex;
import static dev.grapevine.interop.validation.Cases.shop;
import static dev.grapevine.interop.validation.Cases.signedBy;
import static dev.grapevine.interop.validation.Cases.text;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.definition.DefinitionKeys;
import java.util.List;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.ChaincodeData;
import org.hyperledger.fabric.protos.peer.CollectionConfig;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;

/** Unusual definitions of _lifecycle and lscc, and the policies that follow from the channel's configuration. */
record DefinitionCases(Cases cases) {

    void add() {
        lifecycle();
        collections();
        legacy();
        hiddenLegacy();
        configurations();
    }

    private static ChaincodeChanges writing(String chaincode) {
        return ChaincodeChanges.of(chaincode).write("key", "value");
    }

    private static ChaincodeChanges writingSecret(String chaincode) {
        return ChaincodeChanges.of(chaincode).writePrivate("secret", "key", "value");
    }

    private static ChaincodeChanges ofLifecycle() {
        return ChaincodeChanges.of(DefinitionKeys.LIFECYCLE);
    }

    private void lifecycle() {
        cases.block(
                "defines chaincodes without a plugin, without a policy and without both",
                cases.byBoth(definition("no-plugin", "", signedBy(ORG1), ByteString.EMPTY)),
                cases.byBoth(definition("no-policy", "vscc", ByteString.EMPTY, ByteString.EMPTY)),
                cases.byBoth(definition("neither", "", ByteString.EMPTY, ByteString.EMPTY)));
        cases.block("invokes them", writing("no-plugin"), writing("no-policy"), writing("neither"));
        cases.block(
                "defines a chaincode and invokes it",
                cases.byBoth(definition("early", "vscc", signedBy(ORG1), ByteString.EMPTY)),
                cases.byOrg1(writing("early")));
        ByteString secret = Policies.collections(collection("secret")).toByteString();
        cases.define("with/slash", signedBy(ORG1), secret);
        cases.block("invokes it", writing("with/slash"));
        cases.block("defines a chaincode without a name", cases.byBoth(definition("", "vscc", signedBy(ORG1), secret)));
        cases.block("also writes to the namespace without a name", cases.byOrg1(shop(), writing("")));
        cases.block(
                "deletes the sequence of a definition",
                cases.byBoth(ofLifecycle().delete(DefinitionChanges.sequenceKey("shop"))));
        cases.block("invokes that chaincode", writing("shop"));
        cases.block(
                "deletes the collections of a definition",
                cases.byBoth(ofLifecycle()
                        .delete(DefinitionChanges.sequenceKey("early"))
                        .delete(DefinitionKeys.field("early", DefinitionKeys.Field.COLLECTIONS)
                                .toStringUtf8())));
        cases.block(
                "deletes its metadata",
                cases.byBoth(
                        ofLifecycle().delete(DefinitionKeys.metadata("early").toStringUtf8())));
        cases.block("invokes that chaincode", writing("early"));
        cases.snapshot();
    }

    /** Defines a chaincode of Org2 whose collection has these further fields. */
    private void collectionWith(String chaincode, ByteString fields) {
        ByteString config = field(
                CollectionConfig.STATIC_COLLECTION_CONFIG_FIELD_NUMBER,
                collection("secret").build().toByteString(),
                fields);
        cases.define(chaincode, signedBy(ORG2), field(CollectionConfigPackage.CONFIG_FIELD_NUMBER, config));
        cases.byEach("writes to its collection", writingSecret(chaincode));
        cases.snapshot();
    }

    private void collections() {
        int policy = StaticCollectionConfig.ENDORSEMENT_POLICY_FIELD_NUMBER;
        collectionWith("collection-with-deep-policy", field(policy, signedBy(PolicyCases.nested(60))));
        collectionWith("collection-with-unordered-unknown-fields", hex("a006 01 9806 01"));
        collectionWith("collection-with-unusual-unknown-fields", EncodingCases.UNUSUAL_FIELDS);
        collectionWith("collection-whose-policy-has-only-unknown-fields", field(policy, hex("78 00")));
        collectionWith("collection-with-unusual-numbers", hex("18 ffffffff0f 20 8180808010 28 00 30 02 38 8000"));
        cases.define(
                "collection-without-type",
                signedBy(ORG1),
                field(CollectionConfigPackage.CONFIG_FIELD_NUMBER)
                        .concat(Policies.collections(collection("secret")).toByteString()));
        cases.block("invokes it", writing("collection-without-type"));
        cases.snapshot();
    }

    private static ChaincodeChanges instantiation(String chaincode, String plugin, ByteString policy) {
        ByteString data = ChaincodeData.newBuilder()
                .setName(chaincode)
                .setVersion("1")
                .setVscc(plugin)
                .build()
                .toByteString();
        return ChaincodeChanges.of("lscc")
                .write(chaincode, data.concat(field(ChaincodeData.POLICY_FIELD_NUMBER, policy)));
    }

    private void legacy(String description, String plugin, ByteString policy) {
        cases.block("instantiates a chaincode with " + description, instantiation("old", plugin, policy));
        cases.byEach("invokes it", writing("old"));
    }

    /** Defining lscc as an ordinary chaincode lets a transaction under V2_0 write what lscc once wrote. */
    private void legacy() {
        cases.define("lscc", signedBy(ORG1), ByteString.EMPTY);
        legacy("no policy", "vscc", ByteString.EMPTY);
        legacy("no plugin", "", ORG2);
        legacy("a malformed policy", "vscc", GARBAGE);
        legacy(
                "an application policy",
                "vscc",
                field(
                        ApplicationPolicy.CHANNEL_CONFIG_POLICY_REFERENCE_FIELD_NUMBER,
                        text("/Channel/Application/Two/Endorsement")));
        legacy("a policy with unusual unknown fields", "vscc", ORG2.concat(EncodingCases.UNUSUAL_FIELDS));
        ByteString collections = Policies.collections(collection("secret")
                        .setBlockToLive(2)
                        .setEndorsementPolicy(Policies.of(Policies.memberOf("Org1MSP"))))
                .toByteString();
        cases.block(
                "gives it a collection with a policy of Org1",
                ChaincodeChanges.of("lscc").write("old~collection", collections));
        cases.byEach("writes to that collection", writingSecret("old"));
        cases.block(
                "gives that key to Org1",
                cases.byOrg2(WriteCases.withMetadata(ChaincodeChanges.of("old"), "secret", "key", ORG1)));
        cases.byEach("writes that key", writingSecret("old"));
        cases.block("upgrades the chaincode", instantiation("old", "vscc", ORG2));
        cases.block(
                "writes another key of lscc for the chaincode",
                ChaincodeChanges.of("lscc").write("old~other", "1"));
        cases.block("deletes that key", ChaincodeChanges.of("lscc").delete("old~other"));
        cases.snapshot();
    }

    private void hiddenLegacy() {
        ByteString collections = Policies.collections(
                        collection("secret").setEndorsementPolicy(Policies.of(Policies.memberOf("Org1MSP"))),
                        collection("plain"))
                .toByteString();
        cases.block(
                "instantiates a chaincode of Org2, and defines it with collections but neither plugin nor policy",
                cases.byOrg1(instantiation("both", "vscc", ORG2)),
                cases.byBoth(definition("both", "", ByteString.EMPTY, collections)));
        cases.byEach("invokes it", writing("both"));
        for (String name : List.of("secret", "plain", "_implicit_org_Org1MSP")) {
            cases.byEach(
                    "writes to its collection " + name,
                    ChaincodeChanges.of("both").writePrivate(name, "key", "1"));
        }
        cases.define(
                "old",
                signedBy(ORG1),
                Policies.collections(collection("secret").setBlockToLive(2), collection("new"))
                        .toByteString());
        cases.byEach("invokes the chaincode that was instantiated before", writing("old"));
        cases.block("upgrades it with lscc again", instantiation("old", "vscc", ORG2));
        cases.snapshot();
    }

    private void configurations() {
        ChaincodeChanges implicit = ChaincodeChanges.of("vault").writePrivate("_implicit_org_Org2MSP", "other", "1");
        cases.configure(
                "removes the lifecycle's policy and Org2's endorsement policy",
                application -> application
                        .removePolicies("LifecycleEndorsement")
                        .putGroups(
                                "Two",
                                application.getGroupsOrThrow("Two").toBuilder()
                                        .removePolicies("Endorsement")
                                        .build()));
        ChaincodeChanges lifecycle = ofLifecycle().write("key", "1");
        cases.block(
                "writes to _lifecycle, endorsed by Org1 and by both", cases.byOrg1(lifecycle), cases.byBoth(lifecycle));
        cases.byEach("writes to Org2's implicit collection", implicit);
        cases.configure("removes Org2", application -> application.removeGroups("Two"));
        cases.byEach("writes to Org2's implicit collection", implicit);
        cases.block(
                "writes the key of that collection that was given to Org1",
                ChaincodeChanges.of("vault").writePrivate("_implicit_org_Org2MSP", "key", "3"));
        cases.block("writes to _lifecycle", lifecycle);
    }
}
