package dev.grapevine.devnet.check;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds mistakes in the order of a simulation's reads and writes. */
final class AccessRules {
    private record Place(String contract, String collection, ByteString key) {}

    private AccessRules() {}

    /**
     * Finds a read that returned another value than the transaction had written to that key. Range queries are left out, because a contract
     * may skip its own key in their results.
     */
    static Optional<StateAccess> staleRead(List<StateAccess> accesses) {
        Map<Place, ByteString> written = new HashMap<>();
        for (StateAccess access : accesses) {
            Place place = new Place(access.contract(), access.collection(), access.key());
            ByteString own = written.get(place);
            if (access.operation() == StateAccess.Operation.WRITE) {
                written.put(place, access.value());
            } else if (own != null && contradicts(access, own)) {
                return Optional.of(access);
            }
        }
        return Optional.empty();
    }

    private static boolean contradicts(StateAccess read, ByteString written) {
        return switch (read.operation()) {
            case READ -> !read.value().equals(written);
            case READ_HASH -> !read.value().equals(written.isEmpty() ? written : Sha256.of(written));
            default -> false;
        };
    }

    static Optional<StateAccess> writeAfterRichQuery(List<StateAccess> accesses) {
        return firstWrite(
                accesses.stream().dropWhile(access -> access.operation() != StateAccess.Operation.RICH_QUERY));
    }

    /** Finds a write that a later rich query of the same contract and collection cannot see. */
    static Optional<StateAccess> writeBeforeRichQuery(List<StateAccess> accesses) {
        Map<Place, StateAccess> firstWrites = new HashMap<>();
        for (StateAccess access : accesses) {
            Place space = new Place(access.contract(), access.collection(), ByteString.EMPTY);
            if (access.operation() == StateAccess.Operation.WRITE) {
                firstWrites.putIfAbsent(space, access);
            } else if (access.operation() == StateAccess.Operation.RICH_QUERY && firstWrites.containsKey(space)) {
                return Optional.of(firstWrites.get(space));
            }
        }
        return Optional.empty();
    }

    static Optional<StateAccess> firstWrite(Stream<StateAccess> accesses) {
        return accesses.filter(StateAccess::isWrite).findFirst();
    }
}
