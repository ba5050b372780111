package dev.grapevine.comm;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Decides which holder gives way when a resource that is open to all hosts is full. A host's share binds only while other hosts want the
 * resource. A holder that is new or takes little is served even if other holders of its host are greedy.
 */
public final class FairShare {
    private static final int GROUPS_OF_A_NETWORK = 4;

    private FairShare() {}

    /**
     * The holder of the share that an address belongs to: the host without the port. Of IPv6 the first 64 bits count, since the owner of one
     * such address has them all.
     *
     * @param address {@code 10.0.0.1:7051} or {@code [2001:db8:0:0:0:0:0:1]:7051}
     */
    public static String hostOf(String address) {
        int port = address.lastIndexOf(':');
        String host = port < 0 ? address : address.substring(0, port);
        int end = -1;
        for (int group = 0; group < GROUPS_OF_A_NETWORK; group++) {
            end = host.indexOf(':', end + 1);
            if (end < 0) {
                return host;
            }
        }
        return host.substring(0, end);
    }

    /**
     * Of the host whose users take most together, the one that takes most; the first of equals.
     *
     * @param users in the order in which they came
     * @param share what one takes; those of 0 never give way
     */
    public static <T> Optional<T> greediest(Collection<T> users, Function<T, String> host, ToLongFunction<T> share) {
        Map<String, Long> byHost = new HashMap<>();
        users.forEach(user -> byHost.merge(host.apply(user), share.applyAsLong(user), Long::sum));
        T greediest = null;
        long most = 0;
        long mostOfHost = 0;
        for (T user : users) {
            long own = share.applyAsLong(user);
            long ofHost = byHost.getOrDefault(host.apply(user), 0L);
            if (own > 0 && (ofHost > mostOfHost || (ofHost == mostOfHost && own > most))) {
                greediest = user;
                most = own;
                mostOfHost = ofHost;
            }
        }
        return Optional.ofNullable(greediest);
    }
}
