package dev.grapevine.interop.validation;

import static dev.grapevine.interop.validation.Cases.GARBAGE;
import static dev.grapevine.interop.validation.Cases.ORG1;
import static dev.grapevine.interop.validation.Cases.ORG2;
import static dev.grapevine.interop.validation.Cases.collection;
import static dev.grapevine.interop.validation.Cases.field;
import static dev.grapevine.interop.validation.Cases.hex;
import static dev.grapevine.interop.validation.Cases.shop;
import static dev.grapevine.interop.validation.Cases.signedBy;
import static dev.grapevine.interop.validation.Cases.text;
import static dev.grapevine.ledger.HandmadeChannel.ADMIN1;
import static dev.grapevine.ledger.HandmadeChannel.OTHER_PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.idemix.IdemixClient;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.proto.MspId;
import java.util.List;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.SignaturePolicy;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;

/** Endorsements under the policies of chaincodes, collections and keys. */
record PolicyCases(Cases cases) {

    void add() {
        endorsers();
        chaincodes();
        keys();
        collections();
        cases.snapshot();
    }

    /** Returns a policy that a member of Org1 satisfies, inside so many rules of one out of one. Each adds two levels of messages. */
    static ByteString nested(int rules) {
        ByteString rule = hex("08 00");
        for (int level = 0; level < rules; level++) {
            rule = field(
                    SignaturePolicy.N_OUT_OF_FIELD_NUMBER,
                    hex("08 01"),
                    field(SignaturePolicy.NOutOf.RULES_FIELD_NUMBER, rule));
        }
        return Policies.memberOf("Org1MSP").toBuilder()
                .clearRule()
                .build()
                .toByteString()
                .concat(field(SignaturePolicyEnvelope.RULE_FIELD_NUMBER, rule));
    }

    private static ChaincodeChanges writing(String chaincode) {
        return ChaincodeChanges.of(chaincode).write("key", "value");
    }

    private Envelope endorsed(String chaincode, SigningIdentity... endorsers) {
        return cases.draft(writing(chaincode)).endorsedBy(List.of(endorsers));
    }

    /** Returns a transaction that the first peer of Org1 has signed once under each of these identities. */
    private Envelope signedAs(String chaincode, ByteString... identities) {
        TransactionDraft draft = cases.draft(writing(chaincode));
        ChaincodeEndorsedAction.Builder action =
                ChaincodeEndorsedAction.newBuilder().setProposalResponsePayload(draft.response());
        for (ByteString identity : identities) {
            action.addEndorsementsBuilder()
                    .setEndorser(identity)
                    .setSignature(PEER1.sign(draft.response().concat(identity)));
        }
        return draft.submitted(action.build());
    }

    /** An endorser's second signature is checked only if its first is bad. */
    void addSecondSignatures() {
        for (SigningIdentity endorser : List.of(PEER1, IdemixClient.named("member"))) {
            String chaincode = "of-" + endorser.mspId().name();
            cases.define(
                    chaincode,
                    signedBy(Policies.memberOf(endorser.mspId().name()).toByteString()),
                    ByteString.EMPTY);
            cases.block(
                    "an endorser of " + endorser.mspId()
                            + " signs twice: badly and well, badly both times, and well and badly",
                    signedTwice(chaincode, endorser, false, true),
                    signedTwice(chaincode, endorser, false, false),
                    signedTwice(chaincode, endorser, true, false));
        }
    }

    private Envelope signedTwice(
            String chaincode, SigningIdentity endorser, boolean isFirstGood, boolean isSecondGood) {
        TransactionDraft draft = cases.draft(writing(chaincode));
        ChaincodeEndorsedAction.Builder action =
                ChaincodeEndorsedAction.newBuilder().setProposalResponsePayload(draft.response());
        for (boolean isGood : List.of(isFirstGood, isSecondGood)) {
            action.addEndorsementsBuilder()
                    .setEndorser(endorser.serialized())
                    .setSignature(endorser.sign(isGood ? draft.response().concat(endorser.serialized()) : GARBAGE));
        }
        return draft.submitted(action.build());
    }

    private void endorsers() {
        MSPPrincipal member = Policies.a(MSPRoleType.MEMBER, "Org1MSP");
        cases.define("two", signedBy(Policies.outOf(2, member, member).toByteString()), ByteString.EMPTY);
        cases.block(
                "one endorser twice, and two endorsers",
                endorsed("two", PEER1, PEER1),
                endorsed("two", PEER1, OTHER_PEER1));
        ByteString peer = PEER1.serialized();
        cases.block("one endorser in two encodings", signedAs("two", peer, peer.concat(EncodingCases.UNUSUAL_FIELDS)));
        cases.block(
                "an endorser with unusual unknown fields", signedAs("shop", peer.concat(EncodingCases.UNUSUAL_FIELDS)));
        cases.block(
                "one certificate under another organisation's name and then under its own",
                signedAs("shop", peer.concat(field(SerializedIdentity.MSPID_FIELD_NUMBER, text("Org2MSP"))), peer));
        twinOrganisation(member);
        cases.define(
                "ordered",
                signedBy(Policies.outOf(2, member, Policies.a(MSPRoleType.ADMIN, "Org1MSP"))
                        .toByteString()),
                ByteString.EMPTY);
        cases.block(
                "an administrator before and after a peer",
                endorsed("ordered", ADMIN1, PEER1),
                endorsed("ordered", PEER1, ADMIN1));
    }

    private void twinOrganisation(MSPPrincipal member) {
        MSPConfig msp = MSPConfig.newBuilder()
                .setConfig(HandmadeChannel.ORG1.mspConfig(new MspId("TwinMSP")).toByteString())
                .build();
        ConfigGroup twin = ConfigGroup.newBuilder()
                .setModPolicy("Admins")
                .putValues(
                        "MSP",
                        ConfigValue.newBuilder()
                                .setValue(msp.toByteString())
                                .setModPolicy("Admins")
                                .build())
                .build();
        cases.configure("adds an organisation with the CA of Org1", application -> application.putGroups("Twin", twin));
        cases.define(
                "twins",
                signedBy(Policies.outOf(2, member, Policies.a(MSPRoleType.MEMBER, "TwinMSP"))
                        .toByteString()),
                ByteString.EMPTY);
        ByteString peer = PEER1.serialized();
        cases.block(
                "one certificate under the names of both organisations",
                signedAs("twins", peer, peer.concat(field(SerializedIdentity.MSPID_FIELD_NUMBER, text("TwinMSP")))));
        cases.configure("removes that organisation", application -> application.removeGroups("Twin"));
    }

    private void policy(String name, ByteString policy) {
        cases.define(name, policy, ByteString.EMPTY);
        cases.block(
                "invokes " + name + ", endorsed by both organisations and by Org2",
                cases.byBoth(writing(name)),
                cases.byOrg2(writing(name)));
    }

    private static ByteString reference(String path) {
        return field(ApplicationPolicy.CHANNEL_CONFIG_POLICY_REFERENCE_FIELD_NUMBER, text(path));
    }

    private void chaincodes() {
        policy("malformed-policy", GARBAGE);
        policy("policy-without-type", hex("78 00"));
        policy("empty-signature-policy", signedBy(ByteString.EMPTY));
        policy("policy-of-version-1", signedBy(ORG1.concat(hex("08 01"))));
        policy("policy-with-unknown-fields", signedBy(ORG1.concat(EncodingCases.UNUSUAL_FIELDS)));
        policy("policy-with-deep-groups", signedBy(ORG1).concat(hex("7b".repeat(10_001) + "7c".repeat(10_001))));
        policy("merged-policies", signedBy(ORG1).concat(signedBy(ORG2)));
        policy("reference-after-policy", signedBy(ORG1).concat(reference("/Channel/Application/Two/Endorsement")));
        policy("empty-policy-after-both", signedBy(ORG1).concat(reference("")).concat(signedBy(ByteString.EMPTY)));
        policy("relative-reference", reference("Application/Endorsement"));
        policy("empty-reference", reference(""));
        policy("deepest-policy", signedBy(nested(4_998)));
        for (String name : List.of("nowhere", "lscc", "qscc", "", "shop$$hsecret")) {
            cases.block("also writes to the namespace '" + name + "'", cases.byOrg1(shop(), writing(name)));
        }
    }

    private void keys() {
        cases.block("gives a key to Org2", shop().write("own", "1").setPolicy("own", ORG2));
        cases.byEach("writes that key", shop().write("own", "2"));
        cases.byEach("writes that key and another", shop().write("own", "3").write("other", "1"));
        cases.block(
                "a change of a key's policy that has a read conflict, and a write of the key",
                shop().read("own", null).setPolicy("other", ORG1),
                shop().write("other", "2"));
        cases.block(
                "a change of a key's policy that is not endorsed, and a write of the key",
                cases.byOrg2(shop().setPolicy("other", ORG1)),
                cases.byOrg1(shop().write("other", "3")));
        ChaincodeChanges several = shop().write("several", "1").setPolicy("several", ORG1);
        KVMetadataWrite.Builder metadata = several.keys().getMetadataWritesBuilder(0);
        metadata.addEntriesBuilder().setName("VALIDATION_PARAMETER").setValue(ORG2);
        metadata.addEntriesBuilder().setName("ANOTHER").setValue(ORG1);
        cases.block("gives a key the policies of Org1 and Org2, and another entry", several);
        cases.byEach("writes that key", shop().write("several", "2"));
        key("an empty policy", ByteString.EMPTY);
        key("a policy without a rule", hex("78 00"));
        key("a policy with unusual unknown fields", ORG2.concat(EncodingCases.UNUSUAL_FIELDS));
    }

    private void key(String name, ByteString policy) {
        cases.block("gives a key " + name, shop().write(name, "1").setPolicy(name, policy));
        cases.byEach("writes that key", shop().write(name, "2"));
    }

    private void collections() {
        cases.define(
                "vault",
                signedBy(ORG1),
                Policies.collections(
                                collection("plain"),
                                collection("empty").setEndorsementPolicy(ApplicationPolicy.getDefaultInstance()),
                                collection("own").setEndorsementPolicy(Policies.of(Policies.memberOf("Org2MSP"))),
                                collection("own"))
                        .toByteString());
        Supplier<ChaincodeChanges> vault = () -> ChaincodeChanges.of("vault");
        for (String name :
                List.of("plain", "empty", "own", "_implicit_org_Org2MSP", "_implicit_org_Org9MSP", "_implicit_org_")) {
            cases.byEach("writes to the collection " + name, vault.get().writePrivate(name, "key", "1"));
        }
        cases.block(
                "a public write, and one to a collection with an empty policy",
                vault.get().write("key", "1").writePrivate("empty", "key", "2"));
        cases.byEach(
                "sets only metadata in the collection own", WriteCases.withMetadata(vault.get(), "own", "key", ORG1));
        cases.byEach("writes that key", vault.get().writePrivate("own", "key", "2"));
        cases.block(
                "gives a key of Org2's implicit collection to Org1",
                cases.byOrg2(WriteCases.withMetadata(vault.get(), "_implicit_org_Org2MSP", "key", ORG1)));
        cases.byEach("writes that key", vault.get().writePrivate("_implicit_org_Org2MSP", "key", "2"));
    }
}
