package dev.millrace.connect.worker.definition;

import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.Plugins;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Width;
import org.jspecify.annotations.Nullable;

/**
 * Defines the settings that all connectors share, with Kafka Connect's names, defaults and groups, and those of the
 * transformations and predicates that a config names.
 */
public final class ConnectorDefinition {

    public static final String NAME = "name";
    public static final String CONNECTOR_CLASS = "connector.class";
    public static final String CONNECTOR_VERSION = "connector.plugin.version";
    public static final String RELOAD_ACTION = "config.action.reload";
    public static final String TASKS_MAX = "tasks.max";
    public static final String TASKS_MAX_ENFORCE = "tasks.max.enforce";
    public static final String TRANSFORMS = "transforms";
    public static final String PREDICATES = "predicates";
    public static final String TOPICS = "topics";
    public static final String TOPICS_REGEX = "topics.regex";
    public static final String DLQ_TOPIC = "errors.deadletterqueue.topic.name";
    static final String DLQ_COPIES = "errors.deadletterqueue.topic.replication.factor";
    public static final String DLQ_CONTEXT = "errors.deadletterqueue.context.headers.enable";
    public static final String EXACTLY_ONCE = "exactly.once.support";
    public static final String BOUNDARY = "transaction.boundary";
    public static final String BOUNDARY_INTERVAL_MS = "transaction.boundary.interval.ms";
    static final String CREATION_GROUPS = "topic.creation.groups";
    public static final String PRODUCER_OVERRIDE = "producer.override.";
    public static final String CONSUMER_OVERRIDE = "consumer.override.";
    public static final String ADMIN_OVERRIDE = "admin.override.";

    private static final String COMMON = "Common";
    private static final String ERRORS = "Error Handling";
    private static final String CREATION = "Topic Creation";
    private static final String EXACTLY_ONCE_GROUP = "Exactly Once Support";

    private ConnectorDefinition() {}

    /**
     * Returns the definition for a config.
     *
     * @param plugin the connector that the config names
     * @param converters the worker's default converters, by {@code key}, {@code value} and {@code header}
     */
    public static ConfigDef of(
            Plugin plugin, Plugins plugins, Map<String, String> converters, Map<String, String> config) {
        ConfigDef definition = new ConfigDef();
        addCommon(definition, new PluginSettings(definition, plugins), plugin, converters, config);
        if (plugin.type() == PluginType.JOB) {
            return ofJob(definition, config);
        }
        if (plugin.type() == PluginType.SOURCE) {
            addSource(definition, config);
        } else {
            addSink(definition);
        }
        ChainDefinition.add(definition, plugins, config);
        DeadLetterSettings.define(definition, config);
        OwnSettings.addUsed(definition, config);
        return definition;
    }

    /** The worker sees no records of a job, so the settings for them don't apply. */
    private static ConfigDef ofJob(ConfigDef common, Map<String, String> config) {
        ConfigDef definition = new ConfigDef();
        for (String setting : List.of(NAME, CONNECTOR_CLASS, TASKS_MAX, RELOAD_ACTION)) {
            definition.define(common.configKeys().get(setting));
        }
        OwnSettings.addUsed(definition, config);
        return definition;
    }

    private static void addCommon(
            ConfigDef definition,
            PluginSettings named,
            Plugin plugin,
            Map<String, String> converters,
            Map<String, String> config) {
        SettingGroup common = new SettingGroup(COMMON);
        SettingGroup errors = new SettingGroup(ERRORS);
        common.add(
                definition,
                NAME,
                ConfigDef.Type.STRING,
                ConfigDef.NO_DEFAULT_VALUE,
                ConfigDef.NonEmptyStringWithoutControlChars.nonEmptyStringWithoutControlChars(),
                Importance.HIGH,
                Width.MEDIUM,
                "Connector name",
                "The name of the connector, unique in its cluster.");
        common.add(
                definition,
                CONNECTOR_CLASS,
                ConfigDef.Type.STRING,
                ConfigDef.NO_DEFAULT_VALUE,
                null,
                Importance.HIGH,
                Width.LONG,
                "Connector class",
                "The plugin: its class, or an alias such as the class's simple name, with or without the ending Connector.");
        named.addVersion(
                common,
                CONNECTOR_VERSION,
                List.of(plugin.type()),
                plugin.className(),
                new PluginSettings.Presentation(
                        Importance.MEDIUM, Width.MEDIUM, "Connector version", "The required version of the plugin."));
        common.add(
                definition,
                TASKS_MAX,
                ConfigDef.Type.INT,
                1,
                Range.atLeast(1),
                Importance.HIGH,
                Width.SHORT,
                "Tasks max",
                "The largest number of tasks of the connector.");
        common.add(
                definition,
                TASKS_MAX_ENFORCE,
                ConfigDef.Type.BOOLEAN,
                true,
                null,
                Importance.LOW,
                Width.SHORT,
                "Enforce tasks max",
                "Whether a connector with more tasks than tasks.max fails (KIP-1004).");
        addConverter(named, common, "key", PluginType.CONVERTER, converters.get("key"), config);
        addConverter(named, common, "value", PluginType.CONVERTER, converters.get("value"), config);
        addConverter(named, common, "header", PluginType.HEADER_CONVERTER, converters.get("header"), config);
        common.under("Transforms")
                .add(
                        definition,
                        TRANSFORMS,
                        ConfigDef.Type.LIST,
                        "",
                        SettingRules.distinct(),
                        Importance.LOW,
                        Width.LONG,
                        "Transforms",
                        "Names of the transformations, in the order in which records pass through them.");
        common.under("Predicates")
                .add(
                        definition,
                        PREDICATES,
                        ConfigDef.Type.LIST,
                        "",
                        SettingRules.distinct(),
                        Importance.LOW,
                        Width.LONG,
                        "Predicates",
                        "Names of the predicates that transformations use.");
        common.add(
                definition,
                RELOAD_ACTION,
                ConfigDef.Type.STRING,
                "restart",
                ConfigDef.ValidString.in("none", "restart"),
                Importance.LOW,
                Width.MEDIUM,
                "Reload Action",
                "The reaction to an expired value of a config provider: restart the connector, or none.");
        errors.add(
                definition,
                "errors.retry.timeout",
                ConfigDef.Type.LONG,
                0,
                null,
                Importance.MEDIUM,
                Width.MEDIUM,
                "Retry Timeout for Errors",
                "How long a failed operation is retried, in milliseconds; -1 for ever.");
        errors.add(
                definition,
                "errors.retry.delay.max.ms",
                ConfigDef.Type.LONG,
                60_000,
                null,
                Importance.MEDIUM,
                Width.MEDIUM,
                "Maximum Delay Between Retries for Errors",
                "The longest pause between two attempts, in milliseconds.");
        errors.add(
                definition,
                "errors.tolerance",
                ConfigDef.Type.STRING,
                "none",
                ConfigDef.ValidString.in("none", "all"),
                Importance.MEDIUM,
                Width.SHORT,
                "Error Tolerance",
                "none: a failed record fails its task; all: the record is skipped.");
        errors.add(
                definition,
                "errors.log.enable",
                ConfigDef.Type.BOOLEAN,
                false,
                null,
                Importance.MEDIUM,
                Width.SHORT,
                "Log Errors",
                "Whether skipped records are logged.");
        errors.add(
                definition,
                "errors.log.include.messages",
                ConfigDef.Type.BOOLEAN,
                false,
                null,
                Importance.MEDIUM,
                Width.SHORT,
                "Log Error Details",
                "Whether the log includes the contents of skipped records.");
    }

    /**
     * Adds a converter.
     *
     * @param part the part of a record that it converts: key, value or header
     */
    private static void addConverter(
            PluginSettings named,
            SettingGroup group,
            String part,
            PluginType type,
            @Nullable String standard,
            Map<String, String> config) {
        String key = part + ".converter";
        String title = part.substring(0, 1).toUpperCase(Locale.ROOT) + part.substring(1) + " converter";
        named.addName(
                group,
                key,
                type,
                standard,
                new PluginSettings.Presentation(
                        Importance.LOW, Width.SHORT, title + " class", "The converter. Default: the worker's."));
        named.addVersion(
                group,
                key + ".plugin.version",
                List.of(type),
                config.getOrDefault(key, standard),
                new PluginSettings.Presentation(
                        Importance.LOW, Width.SHORT, title + " version", "The required version of the converter."));
    }

    private static void addSource(ConfigDef definition, Map<String, String> config) {
        SettingGroup creation = new SettingGroup(CREATION);
        creation.add(
                definition,
                CREATION_GROUPS,
                ConfigDef.Type.LIST,
                "",
                SettingRules.distinct(),
                Importance.LOW,
                Width.LONG,
                "Topic Creation Groups",
                "Names of groups of topics that are created with the same settings.");
        SettingGroup exactlyOnce = creation.under(EXACTLY_ONCE_GROUP);
        exactlyOnce.add(
                definition,
                EXACTLY_ONCE,
                ConfigDef.Type.STRING,
                "requested",
                ConfigDef.CaseInsensitiveValidString.in("requested", "required"),
                Importance.MEDIUM,
                Width.SHORT,
                "Exactly once support",
                "required: refuse a connector without exactly-once support (KIP-618).");
        exactlyOnce.add(
                definition,
                BOUNDARY,
                ConfigDef.Type.STRING,
                "poll",
                ConfigDef.CaseInsensitiveValidString.in("poll", "interval", "connector"),
                Importance.MEDIUM,
                Width.SHORT,
                "Transaction Boundary",
                "The end of transactions: after each poll, after an interval, or where the connector sets it.");
        exactlyOnce.add(
                definition,
                BOUNDARY_INTERVAL_MS,
                ConfigDef.Type.LONG,
                null,
                SettingRules.notNegative(),
                Importance.LOW,
                Width.SHORT,
                "Transaction boundary interval",
                "The interval in milliseconds. Default: the worker's offset.flush.interval.ms.");
        new SettingGroup("offsets.topic")
                .add(
                        definition,
                        "offsets.storage.topic",
                        ConfigDef.Type.STRING,
                        null,
                        new ConfigDef.NonEmptyString(),
                        Importance.LOW,
                        Width.LONG,
                        "Offsets topic",
                        "A separate topic for this connector's offsets. Default: the worker's offset.storage.topic.");
        boolean used = config.keySet().stream().anyMatch(key -> key.startsWith("topic.creation.default."));
        if (used || !list(config.get(CREATION_GROUPS)).isEmpty()) {
            addCreationGroup(definition, creation, "default", true);
            for (String group : list(config.get(CREATION_GROUPS))) {
                if (!group.equals("default")) {
                    addCreationGroup(definition, creation, group, false);
                }
            }
        }
    }

    private static void addCreationGroup(ConfigDef definition, SettingGroup creation, String name, boolean standard) {
        String prefix = "topic.creation." + name + ".";
        Object required = standard ? ConfigDef.NO_DEFAULT_VALUE : null;
        creation.add(
                definition,
                prefix + "replication.factor",
                ConfigDef.Type.SHORT,
                required,
                SettingRules.positiveOrBrokers(),
                Importance.LOW,
                Width.LONG,
                "Replication Factor for Topics in Group " + name,
                "The replication factor; -1 for the broker's default.");
        creation.add(
                definition,
                prefix + "partitions",
                ConfigDef.Type.INT,
                required,
                SettingRules.positiveOrBrokers(),
                Importance.LOW,
                Width.LONG,
                "Partition Count for Topics in Group " + name,
                "The number of partitions; -1 for the broker's default.");
        creation.add(
                definition,
                prefix + "include",
                ConfigDef.Type.LIST,
                standard ? ".*" : ConfigDef.NO_DEFAULT_VALUE,
                SettingRules.regexes(),
                Importance.LOW,
                Width.LONG,
                "Inclusion Topic Pattern for " + name,
                "Regular expressions of topic names.");
        creation.add(
                definition,
                prefix + "exclude",
                ConfigDef.Type.LIST,
                "",
                SettingRules.regexes(),
                Importance.LOW,
                Width.LONG,
                "Exclusion Topic Pattern for " + name,
                "Regular expressions of topic names.");
    }

    private static void addSink(ConfigDef definition) {
        // Kafka's definitions put both in the same place, and those on errors after the common ones.
        SettingGroup errors = new SettingGroup(ERRORS, 6);
        new SettingGroup(COMMON, 4)
                .add(
                        definition,
                        TOPICS,
                        ConfigDef.Type.LIST,
                        "",
                        null,
                        Importance.HIGH,
                        Width.LONG,
                        "Topics",
                        "The topics to read.");
        new SettingGroup(COMMON, 4)
                .add(
                        definition,
                        TOPICS_REGEX,
                        ConfigDef.Type.STRING,
                        "",
                        SettingRules.regex(),
                        Importance.HIGH,
                        Width.LONG,
                        "Topics regex",
                        "A regular expression for the names of topics, instead of topics.");
        errors.add(
                definition,
                DLQ_TOPIC,
                ConfigDef.Type.STRING,
                "",
                null,
                Importance.MEDIUM,
                Width.MEDIUM,
                "Dead Letter Queue Topic Name",
                "The topic for skipped records; empty for none.");
        errors.add(
                definition,
                DLQ_COPIES,
                ConfigDef.Type.SHORT,
                (short) 3,
                null,
                Importance.MEDIUM,
                Width.MEDIUM,
                "Dead Letter Queue Topic Replication Factor",
                "The replication factor of that topic if the worker creates it. At most the number of brokers.");
        errors.add(
                definition,
                DLQ_CONTEXT,
                ConfigDef.Type.BOOLEAN,
                false,
                null,
                Importance.MEDIUM,
                Width.MEDIUM,
                "Enable Error Context Headers",
                "Whether skipped records get headers with the error.");
    }

    /** Returns the distinct items of a list setting. */
    public static List<String> list(@Nullable String text) {
        return text == null
                ? List.of()
                : Arrays.stream(text.split(","))
                        .map(String::trim)
                        .filter(part -> !part.isEmpty())
                        .distinct()
                        .toList();
    }

    /** Returns the settings that start with the prefix, without it. */
    public static Map<String, String> withPrefix(String prefix, Map<String, String> config) {
        Map<String, String> share = new LinkedHashMap<>();
        config.forEach((key, value) -> {
            if (key.startsWith(prefix) && key.length() > prefix.length()) {
                share.put(key.substring(prefix.length()), value);
            }
        });
        return share;
    }
}
