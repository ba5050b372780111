package dev.grapevine.interop.validation;

import static dev.grapevine.crypto.idemix.IdemixClient.MSP;
import static dev.grapevine.crypto.idemix.IdemixClient.OU;
import static dev.grapevine.crypto.idemix.IdemixClient.PROOF;
import static dev.grapevine.crypto.idemix.IdemixClient.ROLE;
import static dev.grapevine.interop.validation.Cases.field;
import static dev.grapevine.interop.validation.Cases.hex;
import static dev.grapevine.interop.validation.Cases.signedBy;
import static dev.grapevine.interop.validation.Cases.text;
import static dev.grapevine.ledger.HandmadeChannel.CLIENT;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.Policies.a;
import static dev.grapevine.ledger.Policies.outOf;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.idemix.IdemixClient;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.crypto.wire.FieldCursor;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.CombinedPrincipal;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPPrincipal.Classification;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;

/** Transactions whose creators and endorsers have Idemix identities, both plain and mutated. */
final class IdemixCases {
    private static final int BLOCK_SIZE = 20;
    private static final IdemixClient MEMBER = IdemixClient.named("member");
    private static final IdemixClient ADMIN = IdemixClient.named("admin");
    private static final List<IdemixClient> CLIENTS = Stream.of(
                    "member", "same-member", "admin", "client", "peer", "auditor", "foreigner")
            .map(IdemixClient::named)
            .toList();

    private final Cases cases;
    private final Map<String, SignaturePolicyEnvelope> policies = new LinkedHashMap<>();

    IdemixCases(Cases cases) {
        this.cases = cases;
        MSPPrincipal member = a(MSPRoleType.MEMBER, MSP);
        MSPPrincipal sales =
                principal(Classification.ORGANIZATION_UNIT, field(1, text(MSP)).concat(field(2, text("sales"))));
        MSPPrincipal anonymous = principal(Classification.ANONYMITY, hex("08 01"));
        CombinedPrincipal both = CombinedPrincipal.newBuilder()
                .addPrincipals(sales)
                .addPrincipals(anonymous)
                .build();
        policies.put("members", outOf(1, member));
        policies.put("admins", outOf(1, a(MSPRoleType.ADMIN, MSP)));
        policies.put("clients", outOf(1, a(MSPRoleType.CLIENT, MSP)));
        policies.put("peers", outOf(1, a(MSPRoleType.PEER, MSP)));
        policies.put("sales", outOf(1, sales));
        policies.put("anonymous", outOf(1, anonymous));
        policies.put("nominal", outOf(1, principal(Classification.ANONYMITY, ByteString.EMPTY)));
        policies.put("combined", outOf(1, principal(Classification.COMBINED, both.toByteString())));
        policies.put("named", outOf(1, principal(Classification.IDENTITY, MEMBER.serialized())));
        policies.put("two", outOf(2, member, member));
    }

    private static MSPPrincipal principal(Classification classification, ByteString bytes) {
        return MSPPrincipal.newBuilder()
                .setPrincipalClassification(classification)
                .setPrincipal(bytes)
                .build();
    }

    private TransactionDraft draft(SigningIdentity creator, String chaincode, String key) {
        return cases.draft(creator, ChaincodeChanges.of(chaincode).write(key, "value"));
    }

    private Envelope endorsed(String chaincode, SigningIdentity... endorsers) {
        return draft(CLIENT, chaincode, "key").endorsedBy(List.of(endorsers));
    }

    void add() {
        Envelope early = draft(MEMBER, "shop", "key").endorsedBy(List.of(PEER1));
        cases.block("an Idemix creator before its organisation exists", early);
        cases.configure(
                "adds an Idemix organisation",
                application -> application.putGroups("Anonymous", IdemixClient.organisation()));
        cases.block("the same transaction again", early);
        cases.block(
                "creators: a member, a holder of the role peer, and a client of another issuer",
                Stream.of(MEMBER, IdemixClient.named("peer"), IdemixClient.named("foreigner"))
                        .map(creator -> draft(creator, "shop", "key").endorsedBy(List.of(PEER1)))
                        .toArray(Envelope[]::new));
        policies.forEach((name, policy) -> {
            cases.define(name, signedBy(policy.toByteString()), ByteString.EMPTY);
            cases.block(
                    "invokes " + name + ", endorsed by a member, an administrator and a member of another OU",
                    endorsed(name, MEMBER),
                    endorsed(name, ADMIN),
                    endorsed(name, IdemixClient.named("auditor")));
        });
        pseudonyms();
        ChaincodeChanges secret = Cases.shop().writePrivate("_implicit_org_" + MSP, "key", "value");
        cases.block(
                "writes to the organisation's implicit collection, endorsed by Org1 and by a member",
                cases.byOrg1(secret),
                cases.draft(secret).endorsedBy(List.of(MEMBER)));
        cases.configuration(
                "the Idemix administrator changes its organisation", channel -> channel.idemixChange(List.of(ADMIN)));
    }

    /** Policies count a pseudonym once, but what it satisfies depends on the rest of the identity. */
    private void pseudonyms() {
        IdemixClient unproven = MEMBER.with(PROOF, ByteString.EMPTY);
        IdemixClient borrowing = MEMBER.with(PROOF, ADMIN.field(PROOF)).with(ROLE, ADMIN.field(ROLE));
        cases.block(
                "two pseudonyms of one member, one pseudonym twice, and one pseudonym with two proofs",
                endorsed("two", MEMBER, IdemixClient.named("same-member")),
                endorsed("two", MEMBER, MEMBER),
                endorsed("two", MEMBER, borrowing));
        cases.block(
                "a pseudonym with its proof, without a proof, and with both in either order",
                endorsed("members", MEMBER),
                endorsed("members", unproven),
                endorsed("members", unproven, MEMBER),
                endorsed("members", MEMBER, unproven));
        cases.block(
                "a pseudonym with its own proof and with an administrator's",
                endorsed("admins", MEMBER),
                endorsed("admins", borrowing));
    }

    /** Adds transactions in each of which a seed has altered the identity or the signature of the creator or of an endorser. */
    void addMutations(int count) {
        List<Envelope> block = new ArrayList<>();
        for (int seed = 0; seed < count; seed++) {
            block.add(mutated(new SplittableRandom(seed)));
            if (block.size() == BLOCK_SIZE || seed == count - 1) {
                cases.block("the mutations up to seed " + seed, block.toArray(Envelope[]::new));
                block.clear();
            }
        }
    }

    private Envelope mutated(SplittableRandom random) {
        boolean ofCreator = random.nextBoolean();
        boolean ofSignature = random.nextInt(4) == 0;
        IdemixClient original = pick(CLIENTS, random);
        IdemixClient signer = ofSignature ? original : mutated(original, random);
        String key = "key" + random.nextInt(50);
        if (ofCreator) {
            Envelope plain = draft(signer, "shop", key).endorsedBy(List.of(PEER1));
            return ofSignature
                    ? plain.toBuilder()
                            .setSignature(mutated(plain.getSignature(), random))
                            .build()
                    : plain;
        }
        TransactionDraft draft = draft(CLIENT, pick(List.copyOf(policies.keySet()), random), key);
        ChaincodeEndorsedAction.Builder action =
                ChaincodeEndorsedAction.newBuilder().setProposalResponsePayload(draft.response());
        List<IdemixClient> endorsers = new ArrayList<>();
        if (random.nextInt(3) == 0) {
            endorsers.add(random.nextBoolean() ? original : pick(CLIENTS, random));
        }
        int position = random.nextInt(endorsers.size() + 1);
        endorsers.add(position, signer);
        for (IdemixClient endorser : endorsers) {
            ByteString signature = endorser.sign(draft.response().concat(endorser.serialized()));
            boolean isAltered = ofSignature && action.getEndorsementsCount() == position;
            action.addEndorsementsBuilder()
                    .setEndorser(endorser.serialized())
                    .setSignature(isAltered ? mutated(signature, random) : signature);
        }
        return draft.submitted(action.build());
    }

    private static IdemixClient mutated(IdemixClient client, SplittableRandom random) {
        int number = pick(List.of(OU, ROLE, PROOF, PROOF, PROOF), random);
        return switch (random.nextInt(5)) {
            case 0 -> new IdemixClient(mutated(client.idBytes(), random), client.secret(), client.blinding());
            case 1 -> client.with(number, pick(CLIENTS, random).field(number));
            default -> client.with(number, mutated(client.field(number), random));
        };
    }

    /** Alters one field of a message. Many of the alterations keep its meaning. */
    private static ByteString mutated(ByteString message, SplittableRandom random) {
        List<ByteString> fields = new ArrayList<>();
        for (FieldCursor cursor = new FieldCursor(message); cursor.next(); ) {
            fields.add(cursor.field());
        }
        int index = random.nextInt(fields.size());
        FieldCursor chosen = new FieldCursor(fields.get(index));
        ByteString value = chosen.next() && chosen.wireType() == FieldCursor.BYTES ? chosen.value() : ByteString.EMPTY;
        switch (random.nextInt(10)) {
            case 0 -> fields.remove(index);
            case 1 -> fields.add(fields.get(index));
            case 2 -> fields.add(fields.remove(index));
            case 3 -> fields.add(index, EncodingCases.UNUSUAL_FIELDS);
            case 4 -> fields.add(index, field(chosen.number()));
            case 5 -> fields.set(index, field(chosen.number(), hex("00"), value));
            case 6 -> fields.set(index, field(chosen.number(), value.substring(0, random.nextInt(value.size() + 1))));
            case 7 ->
                fields.add(ByteString.copyFrom(
                        new byte[] {(byte) (random.nextInt(1, 16) << 3), (byte) random.nextInt(6)}));
            default -> {
                byte[] flipped = fields.get(index).toByteArray();
                flipped[random.nextInt(flipped.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                fields.set(index, ByteString.copyFrom(flipped));
            }
        }
        return ByteString.copyFrom(fields);
    }

    private static <T> T pick(List<T> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
