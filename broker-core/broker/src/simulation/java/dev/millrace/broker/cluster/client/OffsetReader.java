package dev.millrace.broker.cluster.client;

import dev.millrace.broker.cluster.invariant.History;
import dev.millrace.broker.cluster.invariant.Invariant;
import dev.millrace.broker.cluster.invariant.TransactionOutcome;
import dev.millrace.broker.cluster.world.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;

/** Reads stable offsets. None may be below an acknowledged or earlier read offset, or stem from an aborted transaction. */
final class OffsetReader extends Client {
    private final Map<String, Long> floors = new TreeMap<>();
    private final Map<GroupOffset, TransactionOutcome> transactions = new HashMap<>();

    private record GroupOffset(String group, long offset) {}

    OffsetReader(World world, History history) {
        super(world, history);
    }

    void onSent(String group, long offset, TransactionOutcome transaction) {
        transactions.put(new GroupOffset(group, offset), transaction);
    }

    void onAcknowledged(String group, long offset) {
        floors.merge(group, offset, Math::max);
    }

    @Override
    void round() {
        if (floors.isEmpty()) {
            nextRound();
        } else {
            read(caller.time().anyOf(List.copyOf(floors.keySet())), checked -> nextRound());
        }
    }

    /** Reads every group. Returns a condition that holds when all are checked. */
    BooleanSupplier readAll() {
        Set<String> unchecked = new HashSet<>(floors.keySet());
        floors.keySet().forEach(group -> readUntilChecked(group, unchecked));
        return unchecked::isEmpty;
    }

    private void readUntilChecked(String group, Set<String> unchecked) {
        read(group, checked -> {
            if (checked) {
                unchecked.remove(group);
            } else {
                caller.afterPause(() -> readUntilChecked(group, unchecked));
            }
        });
    }

    private void read(String group, Consumer<Boolean> onEnd) {
        long floor = floors.get(group);
        // Any node may be a deposed coordinator.
        int coordinator = caller.time().oneIn(2)
                ? caller.anyNode()
                : history.log(Load.OFFSETS).latestElection().leader();
        caller.<OffsetFetchResponse>send(
                coordinator,
                request(group),
                response -> {
                    check(
                            new GroupOffset(
                                    group,
                                    response.data()
                                            .groups()
                                            .get(0)
                                            .topics()
                                            .get(0)
                                            .partitions()
                                            .get(0)
                                            .committedOffset()),
                            floor);
                    onEnd.accept(true);
                },
                error -> {
                    Caller.requireRetriable(error);
                    onEnd.accept(false);
                });
    }

    private void check(GroupOffset read, long floor) {
        Invariant.OFFSET_STAYS_COMMITTED.require(read.offset() >= floor, () -> read + " is below " + floor);
        if (transactions.containsKey(read)) {
            transactions.get(read).onEnded(true);
        }
        onAcknowledged(read.group(), read.offset());
    }

    private static OffsetFetchRequest.Builder request(String group) {
        var topic = new OffsetFetchRequestData.OffsetFetchRequestTopics()
                .setName(Load.TOPIC)
                .setPartitionIndexes(List.of(0));
        var wanted = new OffsetFetchRequestData.OffsetFetchRequestGroup()
                .setGroupId(group)
                .setTopics(List.of(topic));
        return OffsetFetchRequest.Builder.forTopicNames(
                new OffsetFetchRequestData().setRequireStable(true).setGroups(List.of(wanted)), false);
    }
}
