package dev.millrace.operations.cluster.groups;

import dev.millrace.operations.cluster.Catalog;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.ClusterException;
import dev.millrace.operations.cluster.Deadline;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Reads groups with their members and lag. Any thread. */
public final class Groups implements Catalog.Source<GroupSummary> {
    private final ClusterClient client;
    private final MarkerProbe probe;
    private volatile @Nullable String gap;

    /**
     * Creates a reader.
     *
     * @param consumerSettings the address and security settings for a consumer of the same cluster
     */
    public Groups(ClusterClient client, Map<String, Object> consumerSettings) {
        this.client = client;
        this.probe = new MarkerProbe(client, consumerSettings);
    }

    /** Returns the groups of the brokers that answer. */
    @Override
    public Map<String, GroupSummary> list() {
        // Each broker lists its own groups, and the result waits for the slowest one.
        ListGroupsResult result = client.admin().listGroups(new ListGroupsOptions().timeoutMs((int)
                        client.patience().toMillis()));
        Map<String, GroupSummary> groups = new TreeMap<>();
        client.get("list the groups", result.valid())
                .forEach(listing -> groups.put(listing.groupId(), GroupSummary.of(listing)));
        Optional<Throwable> error =
                client.get("list the groups", result.errors()).stream().findFirst();
        if (error.isPresent() && groups.isEmpty()) {
            throw client.failure(
                    "list the groups",
                    error.get().getCause() == null ? error.get() : error.get().getCause());
        }
        gap = error.isPresent() ? "a broker has not listed its groups, so some may be missing" : null;
        return groups;
    }

    /** Returns a warning if the latest list was incomplete. */
    public Optional<String> gap() {
        return Optional.ofNullable(gap);
    }

    @Override
    public Map<String, GroupSummary> measure(List<GroupSummary> listed) {
        Deadline deadline = client.deadline();
        var memberships = memberships(listed);
        var commits = deadline.awaitEach(commits(listed));
        return combine(listed, deadline.awaitEach(memberships), commits);
    }

    /** Measures those of the groups that have offsets in a topic, with their lag in that topic alone. */
    public Map<String, GroupSummary> measureIn(String topic, List<GroupSummary> listed) {
        var commits = client.deadline().awaitEach(commits(listed));
        commits.values()
                .forEach(group ->
                        group.keySet().removeIf(partition -> !partition.topic().equals(topic)));
        commits.values().removeIf(Map::isEmpty);
        List<GroupSummary> readers = listed.stream()
                .filter(group -> commits.containsKey(group.name()))
                .toList();
        return combine(readers, client.deadline().awaitEach(memberships(readers)), commits);
    }

    private Map<String, GroupSummary> combine(
            List<GroupSummary> listed,
            Map<String, Membership> memberships,
            Map<String, Map<TopicPartition, Commit>> commits) {
        var lags = new Lags(client, probe, commits.values(), Set.of());
        Map<String, GroupSummary> groups = new TreeMap<>();
        for (GroupSummary group : listed) {
            List<GroupPartition> partitions = lags.of(commits.getOrDefault(group.name(), Map.of()), Map.of());
            groups.put(group.name(), group.with(memberships.get(group.name()), partitions));
        }
        return groups;
    }

    private Map<String, KafkaFuture<Membership>> memberships(List<GroupSummary> groups) {
        return byType(groups, (type, names) -> Membership.request(client.admin(), type, names));
    }

    private Map<String, KafkaFuture<Map<TopicPartition, Commit>>> commits(List<GroupSummary> groups) {
        return byType(groups, (type, names) -> Commit.request(client.admin(), type, names));
    }

    /** Returns a group without its figures, and refuses the name of none. */
    public GroupSummary find(String name) {
        Map<String, GroupSummary> groups = list();
        GroupSummary group = groups.get(name);
        if (group == null) {
            throw ClusterException.missing("group", name, groups.keySet(), gap().orElse("millrace groups lists them"));
        }
        return group;
    }

    public GroupDetails details(GroupSummary group) {
        String name = group.name();
        var membershipAsked = Membership.request(client.admin(), group.groupType(), List.of(name));
        var commitsAsked = Commit.request(client.admin(), group.groupType(), List.of(name));
        Membership membership = client.get("describe group " + name, Objects.requireNonNull(membershipAsked.get(name)));
        Map<TopicPartition, Commit> commits =
                client.get("read the offsets of group " + name, Objects.requireNonNull(commitsAsked.get(name)));
        Map<TopicPartition, String> readers = membership.readers();
        List<GroupPartition> partitions =
                new Lags(client, probe, List.of(commits), readers.keySet()).of(commits, readers);
        return new GroupDetails(
                group.with(membership, partitions),
                membership.coordinator(),
                membership.assignor(),
                membership.members(),
                partitions);
    }

    /** Returns the changes to this cluster's groups. */
    public GroupChanges changes(boolean dryRun) {
        return new GroupChanges(client, this, dryRun);
    }

    private static <T> Map<String, T> byType(
            List<GroupSummary> groups, BiFunction<GroupType, List<String>, Map<String, T>> request) {
        Map<String, T> answers = new HashMap<>();
        groups.stream()
                .collect(Collectors.groupingBy(
                        GroupSummary::groupType, Collectors.mapping(GroupSummary::name, Collectors.toList())))
                .forEach((type, names) -> answers.putAll(request.apply(type, names)));
        return answers;
    }
}
