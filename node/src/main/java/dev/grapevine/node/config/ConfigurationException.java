package dev.grapevine.node.config;

import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.util.List;

/** A configuration cannot be used. The message has a line for each error, with the key, its value and a remedy. */
@PublicApi
public final class ConfigurationException extends Exception {
    private static final long serialVersionUID = 1L;

    @Internal
    public ConfigurationException(String source, List<String> faults) {
        super("the configuration " + source + " cannot be used:\n  " + String.join("\n  ", faults));
    }
}
