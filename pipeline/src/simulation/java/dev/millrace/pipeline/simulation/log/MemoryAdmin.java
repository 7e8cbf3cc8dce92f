package dev.millrace.pipeline.simulation.log;

import dev.millrace.pipeline.simulation.loader.Overriding;
import dev.millrace.pipeline.simulation.thread.Scheduler;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AbstractOptions;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.AlterConfigsResult;
import org.apache.kafka.clients.admin.AlterConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.AlterConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.CreateTopicsResult.TopicMetadataAndConfig;
import org.apache.kafka.clients.admin.DeleteConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.DeleteConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.DeleteConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DeleteConsumerGroupsResult;
import org.apache.kafka.clients.admin.DeleteRecordsOptions;
import org.apache.kafka.clients.admin.DeleteRecordsResult;
import org.apache.kafka.clients.admin.DeleteTopicsOptions;
import org.apache.kafka.clients.admin.DeleteTopicsResult;
import org.apache.kafka.clients.admin.DeletedRecords;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsResult;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsResult;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.DescribeTransactionsOptions;
import org.apache.kafka.clients.admin.DescribeTransactionsResult;
import org.apache.kafka.clients.admin.FenceProducersOptions;
import org.apache.kafka.clients.admin.FenceProducersResult;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.ListTopicsResult;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupResult;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.internals.CoordinatorKey;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.ProducerIdAndEpoch;

/** Has the methods of {@link Admin} that the product calls. Any other fails. */
public final class MemoryAdmin {

    private static final int TIMEOUT_MS = 60_000;
    private static final long DISK_BYTES = 1L << 40;

    private final Link link = new Link();
    private final MemoryLog log = link.log;

    private MemoryAdmin() {}

    /** Replaces {@link Admin#create}. */
    public static Admin create(Map<String, Object> settings) {
        return Overriding.of(Admin.class, null, new MemoryAdmin());
    }

    /** Answers at once, or else on a thread of its own when the log can be reached. */
    private <T> KafkaFuture<T> answer(AbstractOptions<?> options, Supplier<T> request) {
        var answer = new KafkaFutureImpl<T>();
        Runnable answering = () -> {
            try {
                link.await(link::isUp, Objects.requireNonNullElse(options.timeoutMs(), TIMEOUT_MS));
                answer.complete(request.get());
            } catch (ApiException e) {
                answer.completeExceptionally(e);
            }
        };
        if (link.isUp() && !Thread.currentThread().isInterrupted()) {
            answering.run();
        } else {
            link.process.start("admin", answering);
        }
        return answer;
    }

    private <K, T> Map<K, KafkaFuture<T>> answerEach(
            Collection<K> keys, AbstractOptions<?> options, Function<K, T> request) {
        Scheduler.latency();
        return keys.stream()
                .distinct()
                .collect(Collectors.toMap(key -> key, key -> answer(options, () -> request.apply(key))));
    }

    private static <T> Map<CoordinatorKey, T> byKey(Map<String, T> byName, Function<String, CoordinatorKey> key) {
        return byName.entrySet().stream()
                .collect(Collectors.toMap(entry -> key.apply(entry.getKey()), Map.Entry::getValue));
    }

    /** Most results have no public constructor. */
    private static <T> T result(Class<T> type, Object... parts) {
        try {
            Constructor<?> constructor = Stream.of(type.getDeclaredConstructors())
                    .filter(each -> each.getParameterCount() == parts.length)
                    .findAny()
                    .orElseThrow();
            constructor.setAccessible(true);
            return type.cast(constructor.newInstance(parts));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    public DescribeClusterResult describeCluster(DescribeClusterOptions options) {
        return result(
                DescribeClusterResult.class,
                answer(options, () -> List.of(MemoryLog.NODE)),
                answer(options, () -> MemoryLog.NODE),
                answer(options, () -> "memory"),
                answer(options, () -> null));
    }

    public DescribeLogDirsResult describeLogDirs(Collection<Integer> brokers, DescribeLogDirsOptions options) {
        return result(
                DescribeLogDirsResult.class,
                answerEach(
                        brokers,
                        options,
                        broker -> Map.of("memory", new LogDirDescription(null, Map.of(), DISK_BYTES, DISK_BYTES))));
    }

    public CreateTopicsResult createTopics(Collection<NewTopic> topics, CreateTopicsOptions options) {
        Map<String, NewTopic> byName = topics.stream().collect(Collectors.toMap(NewTopic::name, topic -> topic));
        return result(CreateTopicsResult.class, answerEach(byName.keySet(), options, name -> {
            int partitions = Math.max(1, byName.get(name).numPartitions());
            Map<String, String> settings =
                    Objects.requireNonNullElse(byName.get(name).configs(), Map.of());
            Topic topic = options.shouldValidateOnly() && !log.topics.containsKey(name)
                    ? new Topic(name, partitions, settings)
                    : log.create(name, partitions, settings);
            return new TopicMetadataAndConfig(topic.id, partitions, 1, configOf(topic));
        }));
    }

    public DeleteTopicsResult deleteTopics(TopicCollection topics, DeleteTopicsOptions options) {
        return result(DeleteTopicsResult.class, null, answerEach(namesOf(topics), options, name -> {
            log.delete(name);
            return null;
        }));
    }

    private static Collection<String> namesOf(TopicCollection topics) {
        return ((TopicCollection.TopicNameCollection) topics).topicNames();
    }

    public ListTopicsResult listTopics(ListTopicsOptions options) {
        return result(
                ListTopicsResult.class,
                answer(
                        options,
                        () -> log.topics.values().stream()
                                .collect(Collectors.toMap(
                                        topic -> topic.name, topic -> new TopicListing(topic.name, topic.id, false)))));
    }

    public DescribeTopicsResult describeTopics(TopicCollection topics, DescribeTopicsOptions options) {
        List<Node> replicas = List.of(MemoryLog.NODE);
        return result(DescribeTopicsResult.class, null, answerEach(namesOf(topics), options, name -> {
            List<TopicPartitionInfo> partitions = log.require(name).describe().stream()
                    .map(each -> new TopicPartitionInfo(each.partition(), MemoryLog.NODE, replicas, replicas))
                    .toList();
            return new TopicDescription(name, false, partitions, null, log.require(name).id);
        }));
    }

    public DescribeConfigsResult describeConfigs(Collection<ConfigResource> resources, DescribeConfigsOptions options) {
        return result(
                DescribeConfigsResult.class,
                answerEach(
                        resources,
                        options,
                        resource -> resource.type() == ConfigResource.Type.TOPIC
                                ? configOf(log.require(resource.name()))
                                : new Config(List.of())));
    }

    private static Config configOf(Topic topic) {
        return new Config(Stream.concat(Topic.DEFAULTS.keySet().stream(), topic.settings.keySet().stream())
                .map(name -> new ConfigEntry(
                        name,
                        topic.setting(name),
                        topic.settings.containsKey(name)
                                ? ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                                : ConfigEntry.ConfigSource.DEFAULT_CONFIG,
                        false,
                        false,
                        List.of(),
                        ConfigEntry.ConfigType.UNKNOWN,
                        null))
                .toList());
    }

    public AlterConfigsResult incrementalAlterConfigs(
            Map<ConfigResource, Collection<AlterConfigOp>> changes, AlterConfigsOptions options) {
        return result(AlterConfigsResult.class, answerEach(changes.keySet(), options, resource -> {
            Map<String, String> settings = log.require(resource.name()).settings;
            for (AlterConfigOp change : changes.get(resource)) {
                switch (change.opType()) {
                    case SET ->
                        settings.put(
                                change.configEntry().name(),
                                change.configEntry().value());
                    case DELETE -> settings.remove(change.configEntry().name());
                    default -> throw new UnsupportedOperationException("not simulated");
                }
            }
            return null;
        }));
    }

    private Partition require(TopicPartition id) {
        return Optional.ofNullable(log.find(id))
                .orElseThrow(() -> new UnknownTopicOrPartitionException("This server does not host " + id));
    }

    public ListOffsetsResult listOffsets(Map<TopicPartition, OffsetSpec> wanted, ListOffsetsOptions options) {
        return new ListOffsetsResult(answerEach(wanted.keySet(), options, id -> {
            OffsetSpec spec = wanted.get(id);
            if (!(spec instanceof OffsetSpec.EarliestSpec || spec instanceof OffsetSpec.LatestSpec)) {
                throw new UnsupportedOperationException("not simulated");
            }
            long offset = spec instanceof OffsetSpec.EarliestSpec
                    ? require(id).start
                    : require(id).endFor(options.isolationLevel());
            return new ListOffsetsResultInfo(offset, -1, Optional.empty());
        }));
    }

    public DeleteRecordsResult deleteRecords(
            Map<TopicPartition, RecordsToDelete> wanted, DeleteRecordsOptions options) {
        return new DeleteRecordsResult(answerEach(wanted.keySet(), options, id -> {
            if (!log.require(id.topic())
                    .setting(TopicConfig.CLEANUP_POLICY_CONFIG)
                    .contains(TopicConfig.CLEANUP_POLICY_DELETE)) {
                throw new PolicyViolationException("Request parameters do not satisfy the configured policy.");
            }
            long offset = wanted.get(id).beforeOffset();
            require(id).deleteBefore(offset < 0 ? require(id).end : offset);
            log.version++;
            return new DeletedRecords(require(id).start);
        }));
    }

    /** A group without members and offsets is as good as none. */
    private Stream<Group> groups() {
        return log.groups.values().stream().filter(group -> group.generation > 0 || !group.offsets.isEmpty());
    }

    private Group requireGroup(String id) {
        return groups().filter(group -> group.id.equals(id))
                .findAny()
                .orElseThrow(() -> new GroupIdNotFoundException("Group " + id + " not found."));
    }

    public ListGroupsResult listGroups(ListGroupsOptions options) {
        return result(
                ListGroupsResult.class,
                answer(
                        options,
                        () -> groups().map(group -> new GroupListing(
                                        group.id, Optional.of(GroupType.CLASSIC), "consumer", Optional.of(group.state)))
                                .toList()));
    }

    public DescribeConsumerGroupsResult describeConsumerGroups(
            Collection<String> ids, DescribeConsumerGroupsOptions options) {
        return new DescribeConsumerGroupsResult(answerEach(ids, options, id -> {
            Group group = requireGroup(id);
            List<MemberDescription> members =
                    group.members.stream().map(MemoryAdmin::describe).toList();
            return new ConsumerGroupDescription(
                    id,
                    false,
                    members,
                    "",
                    GroupType.CLASSIC,
                    group.state,
                    MemoryLog.NODE,
                    null,
                    Optional.empty(),
                    Optional.empty());
        }));
    }

    private static MemberDescription describe(Group.Member member) {
        var partitions =
                new MemberAssignment(member.assignment == null ? Set.of() : Set.copyOf(member.assignment.partitions()));
        return new MemberDescription(
                member.id,
                member.instance,
                Optional.empty(),
                "",
                "memory",
                partitions,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public DeleteConsumerGroupsResult deleteConsumerGroups(
            Collection<String> ids, DeleteConsumerGroupsOptions options) {
        return result(DeleteConsumerGroupsResult.class, answerEach(ids, options, id -> {
            if (!requireGroup(id).members.isEmpty()) {
                throw new GroupNotEmptyException("The group is not empty.");
            }
            log.groups.remove(id);
            return null;
        }));
    }

    public RemoveMembersFromConsumerGroupResult removeMembersFromConsumerGroup(
            String id, RemoveMembersFromConsumerGroupOptions options) {
        KafkaFuture<Map<MemberIdentity, Errors>> outcome = answer(options, () -> {
            Group group = requireGroup(id);
            Map<MemberIdentity, Errors> errors = new HashMap<>();
            options.members()
                    .forEach(wanted -> errors.put(identityOf(wanted.groupInstanceId()), Errors.UNKNOWN_MEMBER_ID));
            for (Group.Member member : List.copyOf(group.members)) {
                if (options.removeAll()
                        || errors.replace(identityOf(member.instance.orElse("")), Errors.NONE) != null) {
                    group.remove(member);
                }
            }
            return errors;
        });
        return result(RemoveMembersFromConsumerGroupResult.class, outcome, options.members());
    }

    private static MemberIdentity identityOf(String instance) {
        return new MemberIdentity().setGroupInstanceId(instance).setMemberId("");
    }

    public ListConsumerGroupOffsetsResult listConsumerGroupOffsets(
            Map<String, ListConsumerGroupOffsetsSpec> wanted, ListConsumerGroupOffsetsOptions options) {
        Map<String, KafkaFuture<Map<TopicPartition, OffsetAndMetadata>>> answers =
                answerEach(wanted.keySet(), options, id -> {
                    Map<TopicPartition, OffsetAndMetadata> all = log.group(id).offsets;
                    Map<TopicPartition, OffsetAndMetadata> found = new HashMap<>();
                    Objects.requireNonNullElse(wanted.get(id).topicPartitions(), all.keySet())
                            .forEach(partition -> found.put(partition, all.get(partition)));
                    return found;
                });
        return result(ListConsumerGroupOffsetsResult.class, byKey(answers, CoordinatorKey::byGroupId));
    }

    public AlterConsumerGroupOffsetsResult alterConsumerGroupOffsets(
            String id, Map<TopicPartition, OffsetAndMetadata> offsets, AlterConsumerGroupOffsetsOptions options) {
        return result(AlterConsumerGroupOffsetsResult.class, changeEach(offsets.keySet(), options, partition -> {
            if (!log.group(id).members.isEmpty()) {
                return Errors.UNKNOWN_MEMBER_ID;
            }
            log.group(id).offsets.put(partition, offsets.get(partition));
            return Errors.NONE;
        }));
    }

    public DeleteConsumerGroupOffsetsResult deleteConsumerGroupOffsets(
            String id, Set<TopicPartition> partitions, DeleteConsumerGroupOffsetsOptions options) {
        KafkaFuture<Map<TopicPartition, Errors>> outcome = changeEach(partitions, options, partition -> {
            Group group = requireGroup(id);
            if (group.isSubscribedTo(partition.topic())) {
                return Errors.GROUP_SUBSCRIBED_TO_TOPIC;
            }
            group.offsets.remove(partition);
            return Errors.NONE;
        });
        return result(DeleteConsumerGroupOffsetsResult.class, outcome, partitions);
    }

    /** Applies a change to each partition that exists. */
    private KafkaFuture<Map<TopicPartition, Errors>> changeEach(
            Set<TopicPartition> partitions, AbstractOptions<?> options, Function<TopicPartition, Errors> change) {
        return answer(
                options,
                () -> partitions.stream()
                        .collect(Collectors.toMap(
                                partition -> partition,
                                partition -> log.find(partition) == null
                                        ? Errors.UNKNOWN_TOPIC_OR_PARTITION
                                        : change.apply(partition))));
    }

    public FenceProducersResult fenceProducers(Collection<String> ids, FenceProducersOptions options) {
        Map<String, KafkaFuture<ProducerIdAndEpoch>> answers =
                answerEach(ids, options, id -> new ProducerIdAndEpoch(0, (short) log.transactions.fence(id).epoch));
        return result(FenceProducersResult.class, byKey(answers, CoordinatorKey::byTransactionalId));
    }

    public DescribeTransactionsResult describeTransactions(
            Collection<String> names, DescribeTransactionsOptions options) {
        Map<String, KafkaFuture<TransactionDescription>> answers = answerEach(names, options, name -> {
            Transactions.Id id = Optional.ofNullable(log.transactions.ids.get(name))
                    .orElseThrow(() -> new TransactionalIdNotFoundException(name + " is not known"));
            return new TransactionDescription(1, id.state, 0, id.epoch, id.timeoutMs, OptionalLong.empty(), Set.of());
        });
        return result(DescribeTransactionsResult.class, byKey(answers, CoordinatorKey::byTransactionalId));
    }

    public void close(Duration timeout) {}
}
