package dev.millrace.server.config;

import dev.millrace.broker.BrokerConfig;
import dev.millrace.broker.config.ClusterSettings;
import dev.millrace.broker.config.ConfigKey;
import dev.millrace.broker.config.KnownConfigs;
import dev.millrace.broker.config.SecuritySettings;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.streams.config.Settings;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SslConfigs;
import org.jspecify.annotations.Nullable;

/** Writes docs/settings.md from the definitions in the code. */
final class SettingsPage {

    /** Defaults that depend on the machine, or that a server replaces. */
    private static final Map<String, String> DEFAULTS_IN_WORDS = Map.of(
            "state.dir",
            "`millrace-streams` in the system's folder for temporary files",
            WorkerConfig.EXACTLY_ONCE_SOURCE,
            "`enabled`; with a file of Kafka Connect, `disabled`");

    private static final Map<String, String> IN_CLUSTER = Map.of(
            "listeners",
            "PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093",
            "controller.quorum.bootstrap.servers",
            "127.0.0.1:9093",
            "controller.quorum.auto.join.enable",
            "true");

    private static final Map<String, String> SECURED = Map.of(
            "listeners",
            "SSL://127.0.0.1:9092,SASL_SSL://127.0.0.1:9094",
            "authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer");

    private final StringBuilder page = new StringBuilder();

    static String render() {
        return new SettingsPage().write();
    }

    private String write() {
        page.append("""
                # Settings

                This page is generated from the code.

                A server reads its settings from a properties file (`bin/millrace server FILE`); `--override KEY=VALUE` goes before the
                file. Broker settings have Apache Kafka's names and meanings, described in
                [Kafka's documentation](https://kafka.apache.org/documentation/#brokerconfigs). An unknown setting ends the start with the
                nearest known name. Connectors have [pages of their own](connectors/).

                ## The process

                """);
        definitions(ServerConfig.definition(), "");
        page.append("""

                ## Connect worker

                The names are Kafka Connect's, with `connect.` in front in a server's file. `connect.producer.`, `connect.consumer.` and
                `connect.admin.` go before settings of the [Kafka clients](connect/workers.md#clients-and-credentials) that connectors use.

                """);
        definitions(WorkerConfig.definition(), ServerConfig.CONNECT_PREFIX);
        page.append("""

                ## Streams jobs

                They stand under `config:` of a job in a pipeline file, or are passed to `StreamsApplication`. Settings of Kafka clients
                may be added, with `producer.`, `consumer.` or `admin.` in front for one kind of client, and those of serdes with `serde.`.

                """);
        definitions(Settings.definition(), "");
        brokers();
        cluster();
        topics();
        return page.toString();
    }

    private void definitions(ConfigDef definition, String prefix) {
        page.append("| setting | default | meaning |\n|---|---|---|\n");
        definition.configKeys().values().stream()
                .sorted(Comparator.comparing((ConfigDef.ConfigKey key) -> key.importance)
                        .thenComparing(key -> key.name))
                .forEach(key -> row(
                        "`" + prefix + key.name + "`",
                        DEFAULTS_IN_WORDS.getOrDefault(
                                key.name, key.hasDefault() ? value(key.defaultValue) : "*required*"),
                        key.documentation));
    }

    private void brokers() {
        Map<String, String> defaults = new HashMap<>(BrokerConfig.defaults());
        defaults.putAll(ClusterSettings.DEFAULTS);
        Set<String> withoutEffect = new TreeSet<>();
        for (ConfigKey key : KnownConfigs.broker().values()) {
            if (!hasEffect(key, Map.of()) && !hasEffect(key, IN_CLUSTER) && !hasEffect(key, SECURED)) {
                withoutEffect.add(key.name());
            }
        }
        page.append("""

                ## Broker

                A setting marked *broker* or *cluster* can be changed while brokers run, with `kafka-configs --alter`: for one broker, or for
                one and all of them. The others hold from the start of a broker.

                | setting | default | changes |
                |---|---|---|
                """);
        for (ConfigKey key : visible(KnownConfigs.broker().values())) {
            if (!withoutEffect.contains(key.name())
                    && !ServerConfig.definition().names().contains(key.name())) {
                row(
                        "`" + key.name() + "`",
                        value(defaults.getOrDefault(key.name(), key.defaultValue())),
                        isFixed(key) ? "" : changes(key.update()));
            }
        }
        page.append("\nAccepted, so that Apache Kafka's files can be used, and without effect here: ")
                .append(withoutEffect.stream().map(name -> "`" + name + "`").collect(Collectors.joining(", ")))
                .append(".\n");
    }

    /** Of a listener's security, only the key store and the trust store can change. */
    private static boolean isFixed(ConfigKey key) {
        return SecuritySettings.isAboutSecurity(key.name()) && !SslConfigs.RECONFIGURABLE_CONFIGS.contains(key.name());
    }

    /** Asks the broker's own check, which names settings without effect. */
    private static boolean hasEffect(ConfigKey key, Map<String, String> others) {
        Map<String, String> settings = new HashMap<>(BrokerConfig.defaults());
        settings.put(key.name(), Objects.requireNonNullElse(key.defaultValue(), "1"));
        settings.putAll(others);
        try {
            return BrokerConfig.parse(settings).notices().stream()
                    .noneMatch(notice -> notice.startsWith("Setting " + key.name() + " has no effect"));
        } catch (ConfigException e) {
            // A wrong value matters only where the setting has an effect, unless the node refuses every value.
            return !e.getMessage().startsWith(key.name() + " is set, but");
        }
    }

    private void cluster() {
        page.append("""

                ## Cluster

                Settings of the quorum and of replication have an effect only in a cluster. These defaults differ from Apache Kafka's,
                mostly for a faster failover. A node of a cluster refuses `remote.log.storage.system.enable=true`.

                | setting | default | Apache Kafka |
                |---|---|---|
                """);
        new TreeMap<>(ClusterSettings.DEFAULTS)
                .forEach((name, standard) -> row(
                        "`" + name + "`",
                        value(standard),
                        value(KnownConfigs.broker().get(name).defaultValue())));
    }

    private void topics() {
        page.append("""

                ## Topics

                Set them when a topic is created or with `kafka-configs --alter`. A topic without a value has that of the broker setting beside it.

                | setting | default | broker setting |
                |---|---|---|
                """);
        for (ConfigKey key : visible(KnownConfigs.topic().values())) {
            row(
                    "`" + key.name() + "`",
                    value(key.defaultValue()),
                    key.synonyms().stream().map(name -> "`" + name + "`").collect(Collectors.joining(", ")));
        }
    }

    private static List<ConfigKey> visible(Collection<ConfigKey> keys) {
        return keys.stream().filter(key -> !key.internal()).toList();
    }

    private static String changes(ConfigKey.Update update) {
        return switch (update) {
            case READ_ONLY -> "";
            case PER_BROKER -> "broker";
            case CLUSTER_WIDE -> "cluster";
        };
    }

    private void row(String name, String standard, String text) {
        page.append("| ")
                .append(String.join(" | ", name, standard, text.replace("|", "\\|")))
                .append(" |\n");
    }

    private static String value(@Nullable Object value) {
        String text = value instanceof List<?> list
                ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
                : String.valueOf(value);
        return value == null || text.isEmpty() ? "" : "`" + text.replace("|", "\\|") + "`";
    }
}
