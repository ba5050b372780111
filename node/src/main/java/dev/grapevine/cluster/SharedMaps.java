package dev.grapevine.cluster;

import com.google.protobuf.ByteString;
import dev.grapevine.data.Scope;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.Subscriptions;
import dev.grapevine.node.data.SharedData;
import dev.grapevine.node.data.SharedMap;
import dev.grapevine.proto.admin.SharedMapUse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Shared maps for administrators. */
record SharedMaps(NodeRuntime<?> runtime) {
    /**
     * Changes a map if that is asked for, and returns what the wanted keys have then.
     *
     * <p>An {@link IllegalArgumentException}, thrown or in the future, says that the node has no such map or that a limit forbids the change.
     */
    CompletableFuture<Map<String, ByteString>> use(SharedMapUse wanted) {
        if (wanted.getMap().isEmpty() || (!wanted.hasKey() && (wanted.hasValue() || wanted.getRemove()))) {
            throw new IllegalArgumentException("a map needs a name, and a change needs a key");
        }
        Scope scope = new Scope(wanted.getScope());
        if (!runtime.parts().member().data().entries().loaded(scope).isDone()) {
            // SharedData would wait for the disk, which the thread of a call must not do.
            return runtime.<Boolean>begin((parts, done) ->
                            parts.member().data().entries().whenLoaded(scope, () -> done.complete(true)))
                    .thenCompose(loaded -> use(wanted));
        }
        SharedMap map = new SharedData(runtime, new Subscriptions<>(runtime), scope).map(wanted.getMap());
        return change(map, wanted).thenCompose(changed -> runtime.onServices(() -> values(map, wanted)));
    }

    private static Map<String, ByteString> values(SharedMap map, SharedMapUse wanted) {
        return wanted.hasKey()
                ? map.get(wanted.getKey())
                        .map(value -> Map.of(wanted.getKey(), value))
                        .orElse(Map.of())
                : map.all();
    }

    private static CompletableFuture<Void> change(SharedMap map, SharedMapUse wanted) {
        if (wanted.hasValue()) {
            return wanted.getTimeToLive() == 0
                    ? map.put(wanted.getKey(), wanted.getValue())
                    : map.put(wanted.getKey(), wanted.getValue(), Duration.ofMillis(wanted.getTimeToLive()));
        }
        return wanted.getRemove() ? map.remove(wanted.getKey()) : CompletableFuture.completedFuture(null);
    }
}
