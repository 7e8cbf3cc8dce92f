package dev.millrace.cli.run;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.job.JobSettings;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.server.UserError;
import dev.millrace.server.config.ServerConfig;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** Decides the settings of the server that a run starts: a complete node, or a Connect worker for another cluster. */
final class RunServerConfig {

    /** Short, so that a killed and restarted run does not wait long for its former members. */
    private static final int SESSION_TIMEOUT_MS = 6_000;

    /** A job that stops writes a checkpoint of its state, which spares the next run a restoration. */
    private static final int JOB_STOP_TIMEOUT_MS = 20_000;

    /** A client pauses this long whenever it has looked up a coordinator. Kafka's default is 100. */
    private static final int OWN_BROKER_RETRY_BACKOFF_MS = 10;

    /** A sink's consumer closes only after its last fetch. Kafka's default is 500. */
    private static final int FINITE_FETCH_WAIT_MS = 100;

    /** Each empty fetch costs both ends a look at all partitions. New records end the wait. */
    private static final int ENDLESS_FETCH_WAIT_MS = 1_000;

    /** The run pays for both ends of each request to its own broker. */
    private static final int OWN_BROKER_BATCH_BYTES = 512 * 1024;

    /** Also the limit for all partitions together: a larger fetch outlives the young generation. */
    private static final int OWN_BROKER_FETCH_BYTES = 4 * OWN_BROKER_BATCH_BYTES;

    /** Each partition takes a whole batch of the heap. */
    private static final int LARGE_BATCH_PARTITIONS_MAX = 16;

    /** Each sink holds a fetch of at least one batch. With more parts, the worker divides the memory for fetches. */
    private static final int LARGE_FETCH_PARTS_MAX = 16;

    private RunServerConfig() {}

    /**
     * Returns the user's cluster, or null. The security settings among the worker's overrides are for all clients of the run,
     * unless the worker has another address.
     *
     * @throws dev.millrace.server.UserError when an override would lead the settings of a file elsewhere
     */
    static @Nullable BrokerAccess access(RunOptions options) {
        BrokerAccess cluster = options.cluster();
        if (cluster == null) {
            return null;
        }
        Map<String, String> overrides = ServerConfig.parseOverrides(options.overrides());
        Map<String, String> security = ConnectorDefinition.withPrefix(ServerConfig.CONNECT_PREFIX, overrides);
        security.keySet().removeIf(name -> !name.matches("(security|sasl|ssl)\\..*"));
        for (String prefix : List.of("", ServerConfig.CONNECT_PREFIX)) {
            String setting = prefix + ServerConfig.BOOTSTRAP_SERVERS;
            String servers = overrides.getOrDefault(setting, cluster.bootstrapServers());
            cluster.requireOwn("--override " + setting, servers);
            if (!cluster.covers(servers)) {
                security.clear();
            }
        }
        return cluster.with(security);
    }

    /** Returns the settings that the server's assembly needs. They don't depend on the pipeline. */
    static ServerConfig withoutWorker(RunOptions options, Path data) {
        return ServerConfig.of(ofProcess(options, data), ServerConfig.parseOverrides(options.overrides()));
    }

    /** Returns the settings of a worker that only describes the input of a source or job with this config. */
    static ServerConfig toDescribe(RunOptions options, Path data, Map<String, String> config) {
        Map<String, String> settings = ofProcess(options, data);
        settings.putIfAbsent("connect.config.providers", providersOf(List.of(config)));
        // The run's own registry has not started, and the default address would be that of another server.
        Map<String, String> overrides = ServerConfig.parseOverrides(options.overrides());
        settings.putIfAbsent(
                ServerConfig.CONNECT_PREFIX + ServerConfig.SCHEMA_REGISTRY_URL,
                overrides.getOrDefault(ServerConfig.SCHEMA_REGISTRY_URL, ""));
        return ServerConfig.of(settings, overrides);
    }

    private static Map<String, String> ofProcess(RunOptions options, Path data) {
        Map<String, String> settings = new HashMap<>();
        BrokerAccess cluster = options.cluster();
        if (cluster == null) {
            settings.put(ServerConfig.PROCESS_ROLES, "broker,controller,connect");
            settings.put("log.dirs", data.resolve(DataDirectory.LOG_FOLDER).toString());
            // Kafka waits for more members before it assigns partitions. All members of this group are in this process.
            settings.put("group.initial.rebalance.delay.ms", "0");
            // Kafka's fifty partitions spread the coordinators over a cluster. Each has files to create and to flush.
            settings.put("offsets.topic.num.partitions", "1");
            settings.put("transaction.state.log.num.partitions", "1");
            // The next run continues, also after more than Kafka's week.
            settings.put("offsets.retention.minutes", Integer.toString(Integer.MAX_VALUE));
        } else {
            settings.put(ServerConfig.PROCESS_ROLES, "connect");
            settings.put(ServerConfig.BOOTSTRAP_SERVERS, cluster.bootstrapServers());
            settings.put(ServerConfig.HTTP_LISTENERS, "http://127.0.0.1:0");
            // The schema registry and the console log in with these too.
            cluster.settings().forEach((name, value) -> settings.put(ServerConfig.CONNECT_PREFIX + name, value));
        }
        return settings;
    }

    /** @param untilDone whether the run ends by itself */
    static ServerConfig of(RunOptions options, PipelinePart part, Path data, boolean untilDone) {
        Map<String, String> settings = ofProcess(options, data);
        if (options.cluster() == null) {
            settings.put(ServerConfig.CONNECT_PREFIX + Mirror.SLOT_PER_CLUSTER, "false");
            settings.put("connect.retry.backoff.ms", Integer.toString(OWN_BROKER_RETRY_BACKOFF_MS));
            settings.put("connect.consumer.max.partition.fetch.bytes", Integer.toString(OWN_BROKER_FETCH_BYTES));
            boolean hasFewParts = part.configs().size() <= LARGE_FETCH_PARTS_MAX;
            if (hasFewParts) {
                settings.put("connect.consumer.fetch.max.bytes", Integer.toString(OWN_BROKER_FETCH_BYTES));
            }
            if (hasFewParts && hasFewPartitions(part)) {
                settings.put("connect.producer.batch.size", Integer.toString(OWN_BROKER_BATCH_BYTES));
            }
            // Each client has some twenty metrics for each topic, and each reporter has a copy of them.
            for (String client : List.of("connect.producer.", "connect.consumer.")) {
                settings.put(client + "metric.reporters", "");
                settings.put(client + "enable.metrics.push", "false");
            }
            if (untilDone) {
                settings.put("connect.consumer.fetch.max.wait.ms", Integer.toString(FINITE_FETCH_WAIT_MS));
            } else {
                settings.put("connect.consumer.fetch.max.wait.ms", Integer.toString(ENDLESS_FETCH_WAIT_MS));
                // A consumer's heartbeat thread wakes up that often.
                settings.put(
                        "connect.consumer.retry.backoff.ms",
                        ServerConfig.parseOverrides(options.overrides())
                                .getOrDefault(
                                        "connect.retry.backoff.ms",
                                        Long.toString(CommonClientConfigs.DEFAULT_RETRY_BACKOFF_MS)));
            }
        }
        String providers = providersOf(Stream.concat(
                        part.configs().values().stream(),
                        Stream.ofNullable(part.whole().hook()).map(hook -> Map.of("url", hook.text())))
                .toList());
        if (!providers.isEmpty()) {
            settings.putIfAbsent("connect.config.providers", providers);
        }
        String group = group(part);
        settings.put("connect.group.id", group);
        // A run watches its tasks in this process, and ends at a failure. Its worker's id is the same after a crash.
        settings.put("connect.group.enable", "false");
        settings.put("connect.auto.restart.max.attempts", "0");
        settings.put("connect.rest.advertised.host.name", "127.0.0.1");
        settings.put("connect.rest.advertised.port", "8083");
        String configTopic = configTopic(part);
        if (!Topic.isValid(configTopic)) {
            throw new UserError("--only: no topic can be called '" + configTopic
                    + "': choose at most 249 letters from a to z, digits, '.', '_' and '-'");
        }
        settings.put("connect.config.storage.topic", configTopic);
        settings.put("connect.offset.storage.topic", group + "-offsets");
        settings.put("connect.status.storage.topic", group + "-status");
        settings.put(
                ServerConfig.CONNECT_PREFIX + JobSettings.STATE_DIR,
                data.resolve(DataDirectory.STATE_FOLDER).toString());
        if (!part.plan().jobs().isEmpty()) {
            settings.put(
                    ServerConfig.CONNECT_PREFIX + WorkerConfig.TASK_SHUTDOWN_TIMEOUT_MS,
                    Integer.toString(JOB_STOP_TIMEOUT_MS));
        }
        settings.put("connect.offset.storage.partitions", "1");
        settings.put("connect.status.storage.partitions", "1");
        settings.put("connect.offset.flush.interval.ms", "1000");
        settings.put("connect.consumer.session.timeout.ms", Integer.toString(SESSION_TIMEOUT_MS));
        settings.put("connect.consumer.heartbeat.interval.ms", Integer.toString(SESSION_TIMEOUT_MS / 3));
        // A misspelt topic of a sink must stay missing, to be noticed.
        settings.put("connect.consumer.allow.auto.create.topics", "false");
        return ServerConfig.of(settings, ServerConfig.parseOverrides(options.overrides()));
    }

    private static boolean hasFewPartitions(PipelinePart part) {
        return part.whole().topics().values().stream()
                        .mapToLong(topic -> Objects.requireNonNullElse(topic.partitions(), 1))
                        .sum()
                <= LARGE_BATCH_PARTITIONS_MAX;
    }

    /** Returns the config providers that connectors or jobs refer to and that need no class, with commas. */
    static String providersOf(Collection<Map<String, String>> connectors) {
        return Stream.of("env", "file", "dir")
                .filter(provider -> connectors.stream()
                        .flatMap(config -> config.values().stream())
                        .anyMatch(value -> value.contains("${" + provider + ":")))
                .collect(Collectors.joining(","));
    }

    /** Returns the topic with the connectors' configs, unless an override names another. */
    static String configTopic(PipelinePart part) {
        return part.configTopic(group(part));
    }

    static String group(PipelinePart part) {
        return "millrace-" + part.whole().name();
    }
}
