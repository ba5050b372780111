package dev.grapevine.crypto.policy;

import dev.grapevine.proto.Rejection;
import java.util.List;
import java.util.Optional;

/** Stands where there is no policy, and refuses everybody. */
record MissingPolicy(String name) implements Policy {
    @Override
    public Optional<Rejection> evaluate(List<? extends Signatory> signatories) {
        return Optional.of(new Rejection("no-such-policy", "there is no policy '" + name + "'"));
    }

    @Override
    public Demand demand() {
        return new Demand.Missing(name);
    }
}
