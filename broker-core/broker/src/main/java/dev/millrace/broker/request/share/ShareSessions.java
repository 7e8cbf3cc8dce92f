package dev.millrace.broker.request.share;

import dev.millrace.broker.coordinator.CoordinatorRuntime;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.ApiException;

/**
 * Owns the share sessions of this broker. All sessions and share-partitions of a group belong to one loop, so a fetch takes
 * no lock, however many partitions it has. Any thread.
 */
final class ShareSessions {
    private record Shard(Loop loop, Map<String, GroupSessions> groups) {}

    private final ShareContext context;
    private final SessionLimits limits;
    private final List<Shard> shards;

    /** The connections that have asked for a session. The end of any other costs nothing. */
    private final Set<String> connections = ConcurrentHashMap.newKeySet();

    ShareSessions(ShareContext context) {
        this.context = context;
        this.limits =
                new SessionLimits(context.sessionsMax(), Runtime.getRuntime().maxMemory());
        this.shards = context.loops().stream()
                .map(loop -> new Shard(loop, new LinkedHashMap<>()))
                .toList();
    }

    /** Runs the task on the group's loop. An {@link ApiException} from it fails the callback. */
    void inGroup(String groupId, ResponseCallback<?> callback, Consumer<GroupSessions> task) {
        Shard shard = shards.get(CoordinatorRuntime.partitionFor(groupId, shards.size()));
        shard.loop().executeInlineIfIdle(() -> {
            GroupSessions group = shard.groups()
                    .computeIfAbsent(
                            groupId,
                            id -> new GroupSessions(
                                    id,
                                    shard.loop(),
                                    context,
                                    limits,
                                    unused -> shard.groups().remove(id, unused)));
            try {
                task.accept(group);
            } catch (ApiException e) {
                callback.fail(e);
            }
            group.maybeUnload();
        });
    }

    /** Makes the end of this connection close its sessions. */
    void watch(ApiRequest.Peer peer) {
        connections.add(peer.connectionId());
    }

    void onDisconnected(ApiRequest.Peer peer) {
        if (connections.remove(peer.connectionId())) {
            for (Shard shard : shards) {
                shard.loop()
                        .execute(() -> List.copyOf(shard.groups().values())
                                .forEach(group -> group.onDisconnected(peer.connectionId())));
            }
        }
    }
}
