package dev.millrace.connect.worker.offset;

import dev.millrace.connect.mirror.MirrorOffsets;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.worker.answer.ConnectorOffsets;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.PluginCalls;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.storage.StatusStore;
import dev.millrace.connect.worker.storage.WorkerStorage;
import dev.millrace.rows.contract.problem.Code;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.source.SourceConnector;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads, alters and resets the offsets of connectors (KIP-875). Callers check that the connector is stopped. */
public final class OffsetRequests {

    private static final Logger LOG = LoggerFactory.getLogger(OffsetRequests.class);
    private static final String TOPIC = ConnectorOffsets.TOPIC;
    private static final String PARTITION = "kafka_partition";
    private static final String OFFSET = ConnectorOffsets.OFFSET;

    private final WorkerStorage storage;
    private final ConnectorStorage stores;

    private final ConfiguredPlugins plugins;
    private final Secrets secrets;
    private final PluginCalls calls;

    /** Whether no worker of the group runs a task. */
    private final BooleanSupplier runsNothing;

    public OffsetRequests(
            WorkerStorage storage,
            ConnectorStorage stores,
            ConfiguredPlugins plugins,
            Secrets secrets,
            PluginCalls calls,
            BooleanSupplier runsNothing) {
        this.storage = storage;
        this.stores = stores;

        this.plugins = plugins;
        this.secrets = secrets;
        this.calls = calls;
        this.runsNothing = runsNothing;
    }

    public ConnectorOffsets show(String connector, Map<String, String> config) {
        if (plugins.connector(config).type() != PluginType.SOURCE) {
            return showGroup(committed(connector, config));
        }

        List<ConnectorOffsets.Entry> entries = new ArrayList<>();
        sourceOffsets(connector, config)
                .forEach((partition, offset) -> entries.add(new ConnectorOffsets.Entry(partition, offset)));
        return new ConnectorOffsets(entries);
    }

    public Map<Map<String, @Nullable Object>, Map<String, @Nullable Object>> sourceOffsets(
            String connector, Map<String, String> config) {
        try (SourceOffsets offsets = stores.offsets(connector, config)) {
            return offsets.all();
        }
    }

    /** Returns the offsets of a stopped or deleted source. It ends the transaction that a killed task has left open. */
    public Map<Map<String, @Nullable Object>, Map<String, @Nullable Object>> lastOfSource(
            String connector, Map<String, String> config) {
        stores.fence(connector, config);
        if (runsNothing.getAsBoolean()) {
            // The transactions of other sources hide these offsets too, and no new task comes to end them.
            storage.plan().image().connectors().values().stream()
                    .filter(other ->
                            other.fencedTasks() != null && !other.name().equals(connector))
                    .forEach(this::tryToFence);
        }
        return sourceOffsets(connector, config);
    }

    /** The source may have lost its plugin or its secrets, and most likely has no open transaction. */
    private void tryToFence(ConnectorPlan source) {
        try {
            stores.fence(source.name(), source.config());
        } catch (RuntimeException e) {
            LOG.warn(
                    "An open transaction is left to time out: connector={} error={}",
                    source.name(),
                    secrets.hide(e.toString()));
        }
    }

    /** Returns a sink's or job's lag by its commits; null if it can't be read. The status must be answered all the same. */
    public @Nullable Long committedLag(String connector, Map<String, String> config) {
        try (SinkGroup group = stores.group(connector, config)) {
            return group.lag();
        } catch (KafkaException e) {
            LOG.debug("The lag is unknown: connector={} error={}", connector, e.toString());
            return null;
        }
    }

    private boolean isSink(Map<String, String> config) {
        return plugins.connector(config).type() == PluginType.SINK;
    }

    private ConnectorOffsets showGroup(Map<TopicPartition, Long> committed) {
        List<ConnectorOffsets.Entry> entries = new ArrayList<>();
        committed.forEach((partition, offset) -> {
            Map<String, @Nullable Object> key = new LinkedHashMap<>();
            key.put(PARTITION, partition.partition());
            key.put(TOPIC, partition.topic());
            Map<String, @Nullable Object> value = new LinkedHashMap<>();
            value.put(OFFSET, offset);
            entries.add(new ConnectorOffsets.Entry(key, value));
        });
        return new ConnectorOffsets(entries);
    }

    private Map<TopicPartition, Long> committed(String connector, Map<String, String> config) {
        try (SinkGroup group = stores.group(connector, config)) {
            return group.committed();
        }
    }

    public String alter(String connector, Map<String, String> config, ConnectorOffsets wanted) {
        return isSink(config) ? alterSink(connector, config, wanted) : alterSource(connector, config, wanted);
    }

    private String alterSource(String connector, Map<String, String> config, ConnectorOffsets wanted) {
        Map<@Nullable Map<String, ?>, @Nullable Map<String, ?>> changes = new LinkedHashMap<>();
        for (ConnectorOffsets.Entry entry : wanted.offsets()) {
            changes.put(
                    storage.offsets().asRead(connector, entry.partition()),
                    storage.offsets().asRead(connector, entry.offset()));
        }
        return changeSource(connector, config, changes, "altered");
    }

    private String changeSource(
            String connector,
            Map<String, String> config,
            Map<@Nullable Map<String, ?>, @Nullable Map<String, ?>> changes,
            String done) {
        Map<@Nullable Map<String, ?>, @Nullable Map<String, ?>> ofConnector = new HashMap<>(changes);
        ofConnector.keySet().removeIf(MirrorOffsets::isOwn);
        boolean confirmed = ask(
                config,
                (plugin, resolved) -> ((SourceConnector) plugin).alterOffsets(resolved, new HashMap<>(ofConnector)));
        stores.fence(connector, config);
        try (SourceOffsets offsets = stores.offsets(connector, config)) {
            offsets.write(changes);
        }
        // The user has decided where the source continues, so its topics count as they are.
        StatusStore statuses = storage.statuses();
        statuses.topics(connector)
                .forEach(topic -> statuses.putTopicId(storage.log(), connector, topic, Uuid.ZERO_UUID));
        return said(done, confirmed);
    }

    private String alterSink(String connector, Map<String, String> config, ConnectorOffsets wanted) {
        Map<TopicPartition, @Nullable Long> changes = new LinkedHashMap<>();
        wanted.offsets().forEach(entry -> changes.put(partition(entry), offset(entry)));
        return changeSink(connector, config, changes, "altered");
    }

    private String changeSink(
            String connector, Map<String, String> config, Map<TopicPartition, @Nullable Long> changes, String done) {
        boolean confirmed = alterInTarget(config, changes);
        try (SinkGroup group = stores.group(connector, config)) {
            group.alter(changes);
        } catch (ConnectException e) {
            if (e.getCause() instanceof UnknownMemberIdException || e.getCause() instanceof GroupNotEmptyException) {
                throw new RequestRefusedException(
                                500,
                                "Failed to alter consumer group offsets for connector " + connector
                                        + " either because its tasks haven't stopped completely yet or the connector was resumed"
                                        + " before the request to alter its offsets could be successfully completed. If the"
                                        + " connector is in a stopped state, this operation can be safely retried.")
                        .as(Code.BUSY);
            }
            throw e;
        }
        return said(done, confirmed);
    }

    /** Has a sink change the offsets that it keeps itself. Returns whether it confirms that. */
    public boolean alterInTarget(Map<String, String> config, Map<TopicPartition, @Nullable Long> changes) {
        return ask(
                config, (plugin, resolved) -> ((SinkConnector) plugin).alterOffsets(resolved, new HashMap<>(changes)));
    }

    private static TopicPartition partition(ConnectorOffsets.Entry entry) {
        if (entry.partition() == null) {
            throw wrongSinkOffset(entry);
        }
        Object topic = entry.partition().get(TOPIC);
        Object partition = entry.partition().get(PARTITION);
        try {
            if (topic instanceof String name && partition != null) {
                return new TopicPartition(name, Integer.parseInt(partition.toString()));
            }
        } catch (NumberFormatException e) {
            throw wrongSinkOffset(entry);
        }
        throw wrongSinkOffset(entry);
    }

    private static @Nullable Long offset(ConnectorOffsets.Entry entry) {
        if (entry.offset() == null) {
            return null;
        }
        try {
            long offset = Long.parseLong(String.valueOf(entry.offset().get(OFFSET)));
            if (offset < 0) {
                throw RequestRefusedException.badRequest(OFFSET + " is " + offset + ": set it to 0 or more");
            }
            return offset;
        } catch (NumberFormatException e) {
            throw wrongSinkOffset(entry);
        }
    }

    private static RequestRefusedException wrongSinkOffset(ConnectorOffsets.Entry entry) {
        return RequestRefusedException.badRequest("The offset of a sink connector is {\"partition\": {\"" + TOPIC
                + "\": text, \"" + PARTITION + "\": number}, \"offset\": {\"" + OFFSET + "\": number}}, not " + entry);
    }

    public String reset(String connector, Map<String, String> config) {
        if (isSink(config)) {
            Map<TopicPartition, @Nullable Long> all = new LinkedHashMap<>();
            committed(connector, config).keySet().forEach(partition -> all.put(partition, null));
            return changeSink(connector, config, all, "reset");
        }
        Map<@Nullable Map<String, ?>, @Nullable Map<String, ?>> all = new LinkedHashMap<>();
        lastOfSource(connector, config).keySet().forEach(partition -> all.put(partition, null));
        return changeSource(connector, config, all, "reset");
    }

    private interface Question {
        boolean ask(Connector connector, Map<String, String> resolved);
    }

    private boolean ask(Map<String, String> config, Question question) {
        Plugin plugin = plugins.connector(config);
        try {
            return calls.call(
                    plugin,
                    "alterOffsets",
                    config,
                    () -> question.ask(plugin.newInstance(Connector.class), secrets.resolve(config)));
        } catch (UnsupportedOperationException e) {
            throw RequestRefusedException.badRequest("Failed to modify offsets because " + plugin.className()
                    + " does not support it: " + e.getMessage());
        }
    }

    /** Returns Kafka Connect's message. */
    private static String said(String done, boolean confirmed) {
        return confirmed
                ? "The offsets for this connector have been " + done + " successfully"
                : "The Connect framework-managed offsets for this connector have been " + done
                        + " successfully. However, if this connector manages offsets externally, they will need to be"
                        + " manually " + done + " in the system that the connector uses.";
    }
}
