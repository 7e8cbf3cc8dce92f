package dev.millrace.streams.runtime;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.state.table.ChangelogExtent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the brokers for the extents of changelog partitions, with all requests under way at once. */
final class ChangelogLookup {

    private static final Logger LOG = LoggerFactory.getLogger(ChangelogLookup.class);
    /** Kafka's default of {@code delete.retention.ms}. */
    private static final long TOMBSTONE_RETENTION_DEFAULT_MS = 86_400_000;

    private final ListOffsetsResult starts;
    private final ListOffsetsResult ends;
    private final Map<String, KafkaFuture<TopicDescription>> topics;
    private final Map<ConfigResource, KafkaFuture<Config>> configs;

    ChangelogLookup(Admin admin, Collection<TopicPartition> changelogs) {
        List<String> names =
                changelogs.stream().map(TopicPartition::topic).distinct().toList();
        starts = offsets(admin, changelogs, OffsetSpec.earliest());
        ends = offsets(admin, changelogs, OffsetSpec.latest());
        topics = admin.describeTopics(names).topicNameValues();
        configs = admin.describeConfigs(
                        names.stream().map(ChangelogLookup::resource).toList())
                .values();
    }

    /**
     * Waits for the answers.
     *
     * @param limit the committed offset of an input topic that serves as a changelog, else {@link ChangelogReader#LOG_END}
     */
    ChangelogExtent extent(TopicPartition changelog, long limit, boolean exactlyOnce) throws InterruptedException {
        boolean input = limit != ChangelogReader.LOG_END;
        long end = TopicSetup.await(ends.partitionResult(changelog)).offset();
        return new ChangelogExtent(
                TopicSetup.await(requireNonNull(topics.get(changelog.topic()))).topicId(),
                TopicSetup.await(starts.partitionResult(changelog)).offset(),
                input ? Math.min(limit, end) : end,
                tombstoneRetentionMs(changelog.topic()),
                exactlyOnce && !input);
    }

    private long tombstoneRetentionMs(String topic) throws InterruptedException {
        try {
            ConfigEntry entry = TopicSetup.await(requireNonNull(configs.get(resource(topic))))
                    .get("delete.retention.ms");
            return entry == null || entry.value() == null
                    ? TOMBSTONE_RETENTION_DEFAULT_MS
                    : Long.parseLong(entry.value());
        } catch (AuthorizationException e) {
            LOG.info(
                    "The default of delete.retention.ms is assumed without the permission DescribeConfigs: topic={}",
                    topic);
            return TOMBSTONE_RETENTION_DEFAULT_MS;
        }
    }

    private static ListOffsetsResult offsets(Admin admin, Collection<TopicPartition> changelogs, OffsetSpec spec) {
        return admin.listOffsets(
                changelogs.stream().collect(Collectors.toMap(changelog -> changelog, changelog -> spec)),
                new ListOffsetsOptions(IsolationLevel.READ_UNCOMMITTED));
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }
}
