package dev.grapevine.ledger.forecast;

import dev.grapevine.ledger.configuration.Resources;
import java.util.List;

/** Judges the names of the resources in the ACLs. {@link PolicyEffects} judges their policies. */
record AclRules(Transition change, Outlook outlook) {
    static final List<String> FIELDS = ValueFields.names("Application/ACLs", "acls");

    void check() {
        change.after().application().acls().forEach((resource, policy) -> {
            if (!policy.equals(change.before().application().acls().get(resource)) && !Resources.followsAcl(resource)) {
                outlook.doubt(
                        "the ACL of " + resource,
                        "peers have no such resource, or do not take its policy from the channel",
                        "correct the name, which is case-sensitive, or remove the ACL");
            }
        });
    }
}
