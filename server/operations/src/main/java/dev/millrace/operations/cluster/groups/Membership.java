package dev.millrace.operations.cluster.groups;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ClassicGroupDescription;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/**
 * The coordinator's description of a group, in one form for all protocols.
 *
 * @param assignor empty if the group has none, or its protocol names none
 */
record Membership(String state, int coordinator, String assignor, List<Member> members) {
    Membership {
        members = members.stream()
                .sorted(Comparator.comparing(Member::clientId).thenComparing(Member::id))
                .toList();
    }

    /** Asks for the descriptions of groups of one type. */
    static Map<String, KafkaFuture<Membership>> request(Admin admin, GroupType type, List<String> groups) {
        return switch (type) {
            case CONSUMER -> convert(admin.describeConsumerGroups(groups).describedGroups(), Membership::ofConsumer);
            case SHARE -> convert(admin.describeShareGroups(groups).describedGroups(), Membership::ofShare);
            case STREAMS -> convert(admin.describeStreamsGroups(groups).describedGroups(), Membership::ofStreams);
            case CLASSIC, UNKNOWN ->
                convert(admin.describeClassicGroups(groups).describedGroups(), Membership::ofClassic);
        };
    }

    private static <T> Map<String, KafkaFuture<Membership>> convert(
            Map<String, KafkaFuture<T>> answers, Function<T, Membership> conversion) {
        Map<String, KafkaFuture<Membership>> converted = new HashMap<>();
        answers.forEach((group, answer) -> converted.put(group, answer.thenApply(conversion::apply)));
        return converted;
    }

    private static Membership ofClassic(ClassicGroupDescription group) {
        return new Membership(
                group.state().toString(), group.coordinator().id(), group.protocolData(), members(group.members()));
    }

    private static Membership ofConsumer(ConsumerGroupDescription group) {
        return new Membership(
                group.groupState().toString(),
                group.coordinator().id(),
                group.partitionAssignor(),
                members(group.members()));
    }

    private static List<Member> members(Collection<MemberDescription> members) {
        return members.stream()
                .map(member -> Member.of(
                        member.consumerId(),
                        member.groupInstanceId(),
                        member.clientId(),
                        member.host(),
                        member.assignment().topicPartitions()))
                .toList();
    }

    private static Membership ofShare(ShareGroupDescription group) {
        List<Member> members = group.members().stream()
                .map(member -> Member.of(
                        member.consumerId(),
                        Optional.empty(),
                        member.clientId(),
                        member.host(),
                        member.assignment().topicPartitions()))
                .toList();
        return new Membership(group.groupState().toString(), group.coordinator().id(), "", members);
    }

    private static Membership ofStreams(StreamsGroupDescription group) {
        List<Member> members = group.members().stream()
                .map(member -> Member.of(
                        member.memberId(),
                        member.instanceId(),
                        member.clientId(),
                        member.clientHost(),
                        inputs(group, member)))
                .toList();
        return new Membership(group.groupState().toString(), group.coordinator().id(), "", members);
    }

    /** A task reads the partition with its number from each input of its subtopology. */
    private static Set<TopicPartition> inputs(StreamsGroupDescription group, StreamsGroupMemberDescription member) {
        Set<TopicPartition> inputs = new HashSet<>();
        for (var tasks : member.assignment().activeTasks()) {
            for (StreamsGroupSubtopologyDescription part : group.subtopologies()) {
                if (part.subtopologyId().equals(tasks.subtopologyId())) {
                    Stream.concat(part.sourceTopics().stream(), part.repartitionSourceTopics().keySet().stream())
                            .forEach(topic ->
                                    tasks.partitions().forEach(task -> inputs.add(new TopicPartition(topic, task))));
                }
            }
        }
        return inputs;
    }

    /** Returns the client id of each assigned partition's member. In a share group it is one of several. */
    Map<TopicPartition, String> readers() {
        Map<TopicPartition, String> readers = new HashMap<>();
        for (Member member : members) {
            member.assignment()
                    .forEach((topic, partitions) -> partitions.forEach(
                            partition -> readers.putIfAbsent(new TopicPartition(topic, partition), member.clientId())));
        }
        return readers;
    }
}
