package dev.grapevine.interop.validation;

import static dev.grapevine.interop.validation.Cases.field;
import static dev.grapevine.interop.validation.Cases.text;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import org.hyperledger.fabric.protos.common.ConfigPolicy;
import org.hyperledger.fabric.protos.common.Policy;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;

/** Configurations that are nested more deeply than Java's protobuf runtime reads by default. */
record ConfigurationCases(Cases cases) {

    void add() {
        deepPolicy("Deep", 300);
        deepPolicy("Deepest", 4_998);
        // This must be the last configuration. A later one would be composed from what Grapevine has read, which lacks
        // the deep groups.
        cases.configure(
                "adds policies with unknown groups that are nested 50, 101 and 600 deep",
                application -> application
                        .putPolicies("Groups50", withGroups(50))
                        .putPolicies("Groups101", withGroups(101))
                        .putPolicies("Groups600", withGroups(600)));
        invoke("Groups600");
    }

    private void deepPolicy(String name, int rules) {
        cases.configure(
                "adds a policy of " + rules + " nested rules",
                application -> application.putPolicies(
                        name, policy(PolicyCases.nested(rules)).build()));
        invoke(name);
    }

    private void invoke(String policy) {
        cases.define(
                policy,
                field(
                        ApplicationPolicy.CHANNEL_CONFIG_POLICY_REFERENCE_FIELD_NUMBER,
                        text("/Channel/Application/" + policy)),
                ByteString.EMPTY);
        cases.byEach("invokes " + policy, ChaincodeChanges.of(policy).write("key", "value"));
    }

    private static ConfigPolicy.Builder policy(ByteString envelope) {
        return ConfigPolicy.newBuilder()
                .setModPolicy("Admins")
                .setPolicy(Policy.newBuilder()
                        .setType(Policy.PolicyType.SIGNATURE_VALUE)
                        .setValue(envelope));
    }

    private static ConfigPolicy withGroups(int depth) {
        UnknownFieldSet groups = UnknownFieldSet.getDefaultInstance();
        for (int level = 0; level < depth; level++) {
            groups = UnknownFieldSet.newBuilder()
                    .addField(
                            15,
                            UnknownFieldSet.Field.newBuilder().addGroup(groups).build())
                    .build();
        }
        return policy(Cases.ORG1).setUnknownFields(groups).build();
    }
}
