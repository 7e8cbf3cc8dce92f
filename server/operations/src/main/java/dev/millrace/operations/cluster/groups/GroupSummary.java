package dev.millrace.operations.cluster.groups;

import dev.millrace.operations.cluster.Orders;
import dev.millrace.operations.cluster.Sums;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.jspecify.annotations.Nullable;

/**
 * A group with its figures. A figure is null until it is measured, and while a broker that it needs does not answer.
 *
 * @param type classic, consumer, share or streams
 * @param protocol the kind of clients in a classic group, such as consumer or connect; empty if none has ever joined
 * @param topics the lag in each topic for which the group has offsets
 * @param lag the sum over those topics; null without any
 */
public record GroupSummary(
        String name,
        String type,
        String protocol,
        String state,
        @Nullable Integer members,
        Map<String, @Nullable Long> topics,
        @Nullable Long lag) {

    public static final Orders<GroupSummary> ORDERS = new Orders<>(GroupSummary::name)
            .with("state", GroupSummary::state)
            .with("members", GroupSummary::members)
            .with("lag", GroupSummary::lag);

    /** Returns a group without figures. Brokers before Apache Kafka 3.8 name no type, and have only classic groups. */
    static GroupSummary of(GroupListing listing) {
        return new GroupSummary(
                listing.groupId(),
                listing.type().orElse(GroupType.CLASSIC).name().toLowerCase(Locale.ROOT),
                listing.protocol(),
                listing.groupState().orElse(GroupState.UNKNOWN).toString(),
                null,
                Map.of(),
                null);
    }

    GroupSummary with(@Nullable Membership membership, List<GroupPartition> partitions) {
        Map<String, @Nullable Long> lags = new TreeMap<>();
        partitions.stream()
                .filter(partition -> partition.offset() != null)
                .collect(Collectors.groupingBy(GroupPartition::topic))
                .forEach((topic, committed) -> lags.put(topic, Sums.of(committed, GroupPartition::lag)));
        return new GroupSummary(
                name,
                type,
                protocol,
                membership == null ? state : membership.state(),
                membership == null ? null : membership.members().size(),
                lags,
                lags.isEmpty() ? null : Sums.of(lags.keySet(), lags::get));
    }

    /** Returns the group with its lag in one topic as its lag. */
    public GroupSummary in(String topic) {
        Long part = topics.get(topic);
        return new GroupSummary(name, type, protocol, state, members, Collections.singletonMap(topic, part), part);
    }

    GroupType groupType() {
        return GroupType.parse(type);
    }
}
