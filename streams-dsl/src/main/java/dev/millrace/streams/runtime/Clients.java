package dev.millrace.streams.runtime;

import dev.millrace.streams.config.KnownKeys;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.plan.TopicLayout;
import dev.millrace.streams.process.schedule.Clock;
import dev.millrace.streams.runtime.commit.ManyTopics;
import dev.millrace.streams.runtime.commit.TransactionTimeout;
import dev.millrace.streams.runtime.group.GroupView;
import dev.millrace.streams.runtime.group.Membership;
import dev.millrace.streams.runtime.group.StandbyMembership;
import dev.millrace.streams.runtime.group.TaskAssignor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Creates the Kafka clients of an application from the user's settings. Settings that the engine depends on override them.
 */
public final class Clients {

    /** The default of Kafka's consumer. */
    private static final long MAX_POLL_INTERVAL_MS = 300_000;

    private static final int OUTLINE_BYTES_MAX = 30 * 1024 * 1024;

    /**
     * A producer sleeps this long whenever it has looked up a coordinator, which a start does twice. The admin client keeps Kafka's default of
     * 100: with less, it floods the log while no broker answers.
     */
    private static final long RETRY_BACKOFF_MS = 20;

    /** Steps follow each other closely, and Apache Kafka refuses a transaction's offsets until it has written the markers of the one before. */
    private static final long STEP_RETRY_BACKOFF_MS = 4;

    /** A partition that is resumed waits for the running fetch of the others. Kafka's default is 500. */
    private static final int FETCH_WAIT_MS_MAX = 100;

    /** A restoration reads records that exist. A fetch at the end of one changelog only holds up the others. */
    private static final int RESTORE_FETCH_WAIT_MS_MAX = 10;

    /** Kafka's default of 50 MB for a whole fetch would let a few jobs with many partitions fill their worker's heap. */
    private static final int PARTITIONS_PER_FETCH = 8;

    private static final int BATCH_BYTES = 64 * 1024;
    private static final int POLL_RECORDS_MAX = 1000;

    /** Restoring a record takes so little time that the thread's loop around a smaller poll would be a large part of it. */
    private static final int RESTORE_POLL_RECORDS_MAX = 5000;

    /** The operating system grows a socket's buffer as needed. Kafka's fixed sizes cut a fetch into many small reads. */
    private static final int BUFFER_OF_SYSTEM = -1;

    private static final Map<String, Object> SERIALIZERS = Map.of(
            ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class,
            ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
    private static final Map<String, Object> DESERIALIZERS = Map.of(
            ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class,
            ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);

    final GroupView group;
    final ManyTopics manyTopics;
    private static final int LEAVE_TIMEOUT_MS = 10_000;

    private final Settings settings;
    private final TopicLayout topics;
    private final ClientSupplier supplier;
    private final String processId;

    /** The prefix of the transactional ids. No setting has it: two instances with the same id would end each other's transactions. */
    private final String instanceId;

    private final long commitWaitMsMax;
    private final String compression;
    private final boolean sharesMemory;

    /** An aborted transaction of a mirror is no state of its source, whatever the application's own guarantee. */
    private final boolean mayFollowMirror;

    Clients(Settings settings, FrontEnd frontEnd, String processId, Hosting hosting) {
        this.settings = settings;
        this.group = new GroupView(
                Objects.toString(settings.given().get("application.server"), "").strip());
        this.topics = frontEnd.topics();
        this.manyTopics = ManyTopics.of(topics);
        this.supplier = frontEnd.clients();
        this.processId = processId;
        this.instanceId = settings.applicationId() + "-" + Objects.requireNonNullElse(hosting.instanceId(), processId);
        this.commitWaitMsMax = frontEnd.commitWaitMsMax();
        this.compression = frontEnd.compression();
        this.sharesMemory = hosting.memory() != null;
        this.mayFollowMirror = hosting.input() != null && hosting.input().mayFollowMirror();
    }

    /**
     * Checks each of the user's settings for clients, without creating one.
     *
     * @throws org.apache.kafka.common.config.ConfigException naming the setting
     */
    public static void check(Settings settings) {
        check(settings, AdminClientConfig.configDef(), KnownKeys.ADMIN_PREFIX);
        check(settings, ProducerConfig.configDef(), KnownKeys.PRODUCER_PREFIX);
        for (String prefix : List.of(KnownKeys.MAIN_CONSUMER_PREFIX, KnownKeys.RESTORE_CONSUMER_PREFIX)) {
            check(settings, ConsumerConfig.configDef(), KnownKeys.CONSUMER_PREFIX, prefix);
        }
    }

    private static void check(Settings settings, ConfigDef definition, String... prefixes) {
        Map<String, Object> config = given(settings, definition.names(), prefixes);
        config.putAll(SERIALIZERS);
        config.putAll(DESERIALIZERS);
        var unused = new AbstractConfig(definition, config, false);
    }

    public Admin admin() {
        Map<String, Object> config = given(settings, AdminClientConfig.configNames(), KnownKeys.ADMIN_PREFIX);
        config.put(AdminClientConfig.CLIENT_ID_CONFIG, clientId("admin"));
        return supplier.admin(config);
    }

    /** @param fetchBytes the size of one partition's fetch in a host that runs many applications */
    Consumer<byte[], byte[]> mainConsumer(
            int thread, int fetchBytes, Membership membership, @Nullable StandbyMembership standbys) {
        Map<String, Object> config = consumer(KnownKeys.MAIN_CONSUMER_PREFIX);
        limitFetches(config, fetchBytes);
        if (standbys != null) {
            standbys.configure(config);
        }
        config.putIfAbsent(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, POLL_RECORDS_MAX);
        config.putIfAbsent(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, FETCH_WAIT_MS_MAX);
        config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none"); // OffsetReset applies the policy of each topic.
        config.put(ConsumerConfig.CLIENT_ID_CONFIG, clientId(thread + "-consumer"));
        config.put(ConsumerConfig.GROUP_ID_CONFIG, settings.applicationId());
        config.put(ConsumerConfig.GROUP_PROTOCOL_CONFIG, "classic");
        config.put(ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG, TaskAssignor.class.getName());
        config.put(TaskAssignor.TOPICS_CONFIG, topics);
        config.put(TaskAssignor.GROUP_CONFIG, group);
        config.put(TaskAssignor.MEMBERSHIP_CONFIG, membership);
        config.put(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, groupInstanceId(thread));
        return supplier.mainConsumer(config);
    }

    /** Has the brokers remove a thread's consumer from the group, without that consumer's help. */
    Future<?> removeFromGroup(Admin admin, int thread) {
        var member = new RemoveMembersFromConsumerGroupOptions(List.of(new MemberToRemove(groupInstanceId(thread))));
        member.timeoutMs(LEAVE_TIMEOUT_MS);
        return admin.removeMembersFromConsumerGroup(settings.applicationId(), member)
                .all();
    }

    private String groupInstanceId(int thread) {
        Object given = consumer(KnownKeys.MAIN_CONSUMER_PREFIX).get(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG);
        return (given == null ? processId : given) + "-" + thread;
    }

    /**
     * Returns how a main consumer closes: it leaves the group, unless the user has asked for static membership.
     *
     * @param forGood whether a static member leaves too, since it does not come back
     */
    CloseOptions mainConsumerClosing(boolean forGood) {
        boolean stays = !forGood
                && consumer(KnownKeys.MAIN_CONSUMER_PREFIX).get(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG) != null;
        return CloseOptions.groupMembershipOperation(
                stays
                        ? CloseOptions.GroupMembershipOperation.DEFAULT
                        : CloseOptions.GroupMembershipOperation.LEAVE_GROUP);
    }

    /** Returns the longest time between two polls before the group reassigns a thread's tasks. */
    long maxPollIntervalMs() {
        Object given = consumer(KnownKeys.MAIN_CONSUMER_PREFIX).get(ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG);
        return given == null
                ? MAX_POLL_INTERVAL_MS
                : Long.parseLong(String.valueOf(given).trim());
    }

    /** Returns where a topic without a valid offset is read from. No record of a repartition topic may be lost. */
    String offsetReset(String topic) {
        String own = topics.repartitionTopics().contains(topic) ? "earliest" : topics.offsetReset(topic);
        return own != null
                ? own
                : consumer(KnownKeys.MAIN_CONSUMER_PREFIX)
                        .getOrDefault(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest")
                        .toString()
                        .trim();
    }

    Consumer<byte[], byte[]> restoreConsumer(int thread, int fetchBytes) {
        Map<String, Object> config = withoutGroup(thread + "-restore-consumer", RESTORE_FETCH_WAIT_MS_MAX, "earliest");
        limitFetches(config, fetchBytes);
        return supplier.restoreConsumer(config);
    }

    private void limitFetches(Map<String, Object> config, int fetchBytes) {
        if (sharesMemory && config.putIfAbsent(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, fetchBytes) == null) {
            config.putIfAbsent(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, PARTITIONS_PER_FETCH * fetchBytes);
        }
    }

    /** A standby whose position is gone may have missed deletions, so its consumer resets no offset. */
    Consumer<byte[], byte[]> standbyConsumer(int thread, int fetchBytes) {
        Map<String, Object> config = withoutGroup(thread + "-standby-restore-consumer", FETCH_WAIT_MS_MAX, "none");
        limitFetches(config, fetchBytes);
        return supplier.restoreConsumer(config);
    }

    /** Returns the consumer of global tables, which has the settings of the restore consumers. */
    Consumer<byte[], byte[]> globalConsumer(int fetchBytes) {
        Map<String, Object> config = withoutGroup("global-consumer", FETCH_WAIT_MS_MAX, "earliest");
        limitFetches(config, fetchBytes);
        return supplier.restoreConsumer(config);
    }

    private Map<String, Object> withoutGroup(String name, int fetchWaitMsMax, String offsetReset) {
        Map<String, Object> config = consumer(KnownKeys.RESTORE_CONSUMER_PREFIX);
        config.putIfAbsent(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, RESTORE_POLL_RECORDS_MAX);
        config.putIfAbsent(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, fetchWaitMsMax);
        config.put(ConsumerConfig.CLIENT_ID_CONFIG, clientId(name));
        config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, offsetReset);
        config.remove(ConsumerConfig.GROUP_ID_CONFIG);
        config.remove(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG);
        return config;
    }

    /** Returns a producer for single records outside any transaction. */
    Producer<byte[], byte[]> plainProducer() {
        Map<String, Object> config = given(settings, ProducerConfig.configNames(), KnownKeys.PRODUCER_PREFIX);
        config.remove(ProducerConfig.TRANSACTIONAL_ID_CONFIG);
        config.putAll(SERIALIZERS);
        config.put(ProducerConfig.CLIENT_ID_CONFIG, clientId("setup-producer"));
        config.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
        config.put(ProducerConfig.ACKS_CONFIG, "all");
        config.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        // The outline of a large topology names all inputs for each store. Brokers limit only its compressed size.
        config.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "gzip");
        config.putIfAbsent(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, OUTLINE_BYTES_MAX);
        return supplier.producer(config);
    }

    TransactionTimeout transactionTimeout(Clock clock) {
        return new TransactionTimeout(
                settings.commitIntervalMs() + commitWaitMsMax + manyTopics.transactionMs(), clock::runningMs);
    }

    Producer<byte[], byte[]> producer(int thread, TransactionTimeout timeout) {
        Map<String, Object> config = given(settings, ProducerConfig.configNames(), KnownKeys.PRODUCER_PREFIX);
        config.putIfAbsent(
                CommonClientConfigs.RETRY_BACKOFF_MS_CONFIG,
                mayFollowMirror ? STEP_RETRY_BACKOFF_MS : RETRY_BACKOFF_MS);
        config.putIfAbsent(ProducerConfig.LINGER_MS_CONFIG, 100);
        manyTopics.addDefaults(config, BATCH_BYTES);
        config.putIfAbsent(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES);
        config.putIfAbsent(ProducerConfig.COMPRESSION_TYPE_CONFIG, compression);
        config.putIfAbsent(CommonClientConfigs.SEND_BUFFER_CONFIG, BUFFER_OF_SYSTEM);
        config.put(ProducerConfig.CLIENT_ID_CONFIG, clientId(thread + "-producer"));
        config.putAll(SERIALIZERS);
        if (settings.exactlyOnce()) {
            config.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
            config.put(ProducerConfig.ACKS_CONFIG, "all");
            config.putIfAbsent(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, timeout.millis());
            config.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId(thread));
        } else {
            config.remove(ProducerConfig.TRANSACTIONAL_ID_CONFIG);
        }
        return supplier.producer(config);
    }

    private String transactionalId(int thread) {
        return instanceId + "-" + thread;
    }

    StandbyMembership.Identity identity(int thread) {
        return StandbyMembership.Identity.of(
                processId, settings.stateDir(), settings.exactlyOnce() ? transactionalId(thread) : null);
    }

    /** Returns whether the producers choose partitions as Kafka's do by default. */
    boolean partitionsByHash() {
        Map<String, Object> config = given(settings, ProducerConfig.configNames(), KnownKeys.PRODUCER_PREFIX);
        return !config.containsKey(ProducerConfig.PARTITIONER_CLASS_CONFIG)
                && !config.containsKey(ProducerConfig.PARTITIONER_IGNORE_KEYS_CONFIG);
    }

    private Map<String, Object> consumer(String ownPrefix) {
        Map<String, Object> config =
                given(settings, ConsumerConfig.configNames(), KnownKeys.CONSUMER_PREFIX, ownPrefix);
        config.putIfAbsent(CommonClientConfigs.RETRY_BACKOFF_MS_CONFIG, RETRY_BACKOFF_MS);
        config.putIfAbsent(CommonClientConfigs.RECEIVE_BUFFER_CONFIG, BUFFER_OF_SYSTEM);
        config.putAll(DESERIALIZERS);
        config.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        config.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        if (settings.exactlyOnce() || mayFollowMirror) {
            config.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        }
        return config;
    }

    public String clientId(String part) {
        String given = settings.clientId();
        return (given != null ? given : instanceId) + "-" + part;
    }

    /**
     * Returns the user's settings for a client: those without a prefix first, then those with a prefix, the most specific
     * last.
     */
    private static Map<String, Object> given(Settings settings, Set<String> clientKeys, String... prefixes) {
        var config = new HashMap<String, Object>();
        settings.given().forEach((key, value) -> {
            if (clientKeys.contains(key)) {
                config.put(key, value);
            }
        });
        for (String prefix : prefixes) {
            settings.given().forEach((key, value) -> {
                if (key.startsWith(prefix)) {
                    config.put(key.substring(prefix.length()), value);
                }
            });
        }
        return config;
    }
}
