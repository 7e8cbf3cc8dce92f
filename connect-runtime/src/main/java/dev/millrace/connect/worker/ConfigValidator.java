package dev.millrace.connect.worker;

import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginNotFoundException;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.PluginVersions;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.answer.ConfigValidation;
import dev.millrace.connect.worker.answer.ConfigValidation.Definition;
import dev.millrace.connect.worker.answer.ConfigValidation.Setting;
import dev.millrace.connect.worker.code.CodeException;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.DefaultRegistry;
import dev.millrace.connect.worker.config.PluginCalls;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.definition.FormerSettings;
import dev.millrace.connect.worker.definition.OwnSettings;
import dev.millrace.connect.worker.definition.PluginDefinition;
import dev.millrace.connect.worker.definition.SettingAnswers;
import dev.millrace.connect.worker.definition.UnknownSettings;
import dev.millrace.connect.worker.definition.ValidationSecrets;
import dev.millrace.connect.worker.job.JobValidation;
import dev.millrace.rows.contract.StrictSettings;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.RefusedConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigRequest.ClientType;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.ConnectorTransactionBoundaries;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.storage.ConverterConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates a connector's config: against the definitions of the runtime and the plugin, with the plugin's own checks, and
 * against the abilities of the worker. Plugin code runs under the limits of {@link PluginCalls}.
 */
final class ConfigValidator {

    private static final Logger LOG = LoggerFactory.getLogger(ConfigValidator.class);

    private final WorkerConfig worker;
    private final Plugins plugins;
    private final ConfiguredPlugins configured;
    private final Secrets secrets;
    private final Clients clients;
    private final PluginCalls calls;
    private final Consumer<List<String>> codeCheck;

    /** Creates a validator without a cluster, which accepts any code. */
    ConfigValidator(
            WorkerConfig worker, Plugins plugins, ConfiguredPlugins configured, Secrets secrets, Clients clients) {
        this(worker, plugins, configured, secrets, clients, digests -> {});
    }

    /** @param codeCheck throws {@link CodeException} for the digests of a job that the worker could not load */
    ConfigValidator(
            WorkerConfig worker,
            Plugins plugins,
            ConfiguredPlugins configured,
            Secrets secrets,
            Clients clients,
            Consumer<List<String>> codeCheck) {
        this.codeCheck = codeCheck;
        this.worker = worker;
        this.plugins = plugins;
        this.configured = configured;
        this.secrets = secrets;
        this.clients = clients;
        this.calls = new PluginCalls(worker);
    }

    /**
     * Validates a config.
     *
     * @throws RequestRefusedException (400) when there is no such plugin, so that nothing else can be checked; (500) when
     *     the plugin's own validation fails
     * @throws ConnectException when the plugin can't be created
     */
    ConfigValidation validate(Map<String, String> raw) {
        return validate(raw, resolve(raw), true);
    }

    /** Validates a config against the definitions only: without providers, and without checks that may open connections. */
    ConfigValidation validateDefinitions(Map<String, String> raw) {
        return validate(raw, raw, false);
    }

    /** Returns a new check of tables, whose plugins run under the same limits. */
    TableCheck tableCheck() {
        return new TableCheck(configured, secrets, calls);
    }

    private ConfigValidation validate(Map<String, String> raw, Map<String, String> config, boolean pluginChecks) {
        if (config.get(ConnectorDefinition.CONNECTOR_CLASS) == null) {
            throw RequestRefusedException.badRequest(
                    "The connector config has no connector.class: name the plugin to run");
        }
        Plugin plugin;
        try {
            plugin = configured.connector(config);
        } catch (PluginNotFoundException e) {
            throw RequestRefusedException.badRequest(e.getMessage());
        }
        try {
            ConfigValidation result =
                    calls.call(plugin, "validate", config, () -> validate(plugin, config, pluginChecks));
            return ValidationSecrets.remove(result, secrets.configs().shown(raw), config, secrets::hide);
        } catch (ConnectException e) {
            throw e;
        } catch (RuntimeException e) { // Plugins may throw anything.
            var refused = new RequestRefusedException(
                    500,
                    "Plugin " + plugin.className() + " fails to validate its config: " + secrets.hide(e.toString()));
            refused.initCause(e);
            throw refused;
        }
    }

    private Map<String, String> resolve(Map<String, String> raw) {
        try {
            return secrets.resolveToValidate(raw);
        } catch (ConnectException e) {
            throw RequestRefusedException.badRequest(e.getMessage());
        }
    }

    private ConfigValidation validate(Plugin plugin, Map<String, String> withNulls, boolean pluginChecks) {
        Map<String, String> config = FormerSettings.renamed(plugin, withNulls);
        config.values().removeIf(Objects::isNull);
        Connector connector = plugin.newInstance(Connector.class);
        ConfigDef common = ConnectorDefinition.of(
                plugin,
                plugins,
                Map.of(
                        "key",
                        worker.keyConverter(),
                        "value",
                        worker.valueConverter(),
                        "header",
                        worker.headerConverter()),
                config);
        ConfigDef own = connector.config();
        if (own == null) {
            throw RequestRefusedException.badRequest(
                    plugin.className() + ".config() must return a ConfigDef that is not null.");
        }
        if (plugin.type() == PluginType.JOB) {
            Map<String, String> refusals = new LinkedHashMap<>(clients.refusalsOfJob(owner(config)));
            refusals.putAll(JobValidation.refusalOfCode(config, codeCheck));
            withNulls.forEach((name, value) -> {
                if (value == null) {
                    refusals.put(name, name + " is null: give it a value, or remove it");
                }
            });
            return JobValidation.of(config, common, own, refusals);
        }
        Map<String, ConfigValue> values = new LinkedHashMap<>(common.validateAll(config));
        Config judged =
                pluginChecks ? connector.validate(new HashMap<>(withNulls)) : new Config(own.validate(withNulls));
        if (judged == null) {
            throw RequestRefusedException.badRequest(
                    plugin.className() + ".validate() must return a Config that is not null.");
        }
        judged.configValues().forEach(value -> merge(values, value));
        checkPlugins(config, values);
        if (connector instanceof SourceConnector source) {
            if (pluginChecks) {
                checkExactlyOnce(source, config, values);
            }
        } else {
            checkTopics(config, values);
        }

        Map<String, ConfigKey> keys = new LinkedHashMap<>(common.configKeys());
        keys.putAll(own.configKeys());
        withNulls.forEach((name, value) -> {
            if (value == null && (common.names().contains(name) || !own.names().contains(name))) {
                error(values, name, "Null value can not be supplied as the configuration value.");
                values.computeIfAbsent(name, ConfigValue::new).value(null);
            }
        });
        Set<String> groups = new LinkedHashSet<>(common.groups());
        groups.addAll(own.groups());
        List<Setting> settings = SettingAnswers.settings(keys, values);
        List<Setting> converters = new ArrayList<>(converterSettings("key", PluginType.CONVERTER, config));
        converters.addAll(converterSettings("value", PluginType.CONVERTER, config));
        converters.addAll(converterSettings("header", PluginType.HEADER_CONVERTER, config));
        converters.stream()
                .map(Setting::definition)
                .filter(Objects::nonNull)
                .map(Definition::group)
                .filter(Objects::nonNull)
                .forEach(groups::add);
        settings.addAll(converters);
        Set<String> known =
                settings.stream().map(setting -> setting.value().name()).collect(Collectors.toSet());
        known.addAll(OwnSettings.names());
        ProducerConfig.configNames().forEach(name -> known.add(ConnectorDefinition.PRODUCER_OVERRIDE + name));
        ConsumerConfig.configNames().forEach(name -> known.add(ConnectorDefinition.CONSUMER_OVERRIDE + name));
        AdminClientConfig.configNames().forEach(name -> known.add(ConnectorDefinition.ADMIN_OVERRIDE + name));
        settings.addAll(clientSettings(config));
        int errors = settings.stream()
                .mapToInt(setting -> setting.value().errors().size())
                .sum();
        Map<String, String> warnings = new TreeMap<>();
        configured.standInNotice(config).ifPresent(notice -> warnings.put(ConnectorDefinition.CONNECTOR_CLASS, notice));
        Set<String> mistakes = new HashSet<>();
        new UnknownSettings(known, own.names(), step -> declaresAll(values.get(step + "type")))
                .in(config)
                .forEach((name, remark) -> {
                    SettingAnswers.warn(settings, name, config.get(name), remark.message());
                    warnings.put(name, remark.message());
                    // The config of a stand-in comes from Kafka Connect, which has run it with these settings.
                    if (remark.mistake() && !plugin.isStandIn()) {
                        mistakes.add(name);
                    }
                });
        return new ConfigValidation(
                config.getOrDefault(ConnectorDefinition.CONNECTOR_CLASS, ""),
                errors,
                List.copyOf(groups),
                settings,
                warnings,
                mistakes,
                judged instanceof RefusedConfig refused ? refused.problem().hide(secrets::hide) : null);
    }

    /** Kafka's transformations, too, read only the settings that they define. Others, such as Debezium's, read more. */
    private boolean declaresAll(@Nullable ConfigValue type) {
        if (type == null || !type.errorMessages().isEmpty()) {
            return false;
        }
        String name = String.valueOf(type.value());
        return name.startsWith("org.apache.kafka.connect.transforms.")
                || Stream.of(PluginType.TRANSFORMATION, PluginType.PREDICATE)
                        .map(kind -> plugins.find(kind, name))
                        .anyMatch(
                                plugin -> plugin != null && plugin.newInstance(Object.class) instanceof StrictSettings);
    }

    /** Merges the results for a setting that both the plugin and the runtime define. Errors of either count. */
    private static void merge(Map<String, ConfigValue> values, ConfigValue judged) {
        ConfigValue present = values.get(judged.name());
        if (present != null) {
            present.errorMessages().stream()
                    .filter(message -> !judged.errorMessages().contains(message))
                    .forEach(judged::addErrorMessage);
        }
        values.put(judged.name(), judged);
    }

    private static void error(Map<String, ConfigValue> values, String name, @Nullable String message) {
        values.computeIfAbsent(name, ConfigValue::new).addErrorMessage(message);
    }

    private void checkPlugins(Map<String, String> config, Map<String, ConfigValue> values) {
        checkPlugin(config, values, "key.converter", PluginType.CONVERTER);
        checkPlugin(config, values, "value.converter", PluginType.CONVERTER);
        checkPlugin(config, values, "header.converter", PluginType.HEADER_CONVERTER);
        for (String alias : ConnectorDefinition.list(config.get(ConnectorDefinition.TRANSFORMS))) {
            checkPlugin(
                    config, values, ConnectorDefinition.TRANSFORMS + "." + alias + ".type", PluginType.TRANSFORMATION);
        }
        for (String alias : ConnectorDefinition.list(config.get(ConnectorDefinition.PREDICATES))) {
            checkPlugin(config, values, ConnectorDefinition.PREDICATES + "." + alias + ".type", PluginType.PREDICATE);
        }
    }

    private void checkPlugin(
            Map<String, String> config, Map<String, ConfigValue> values, String setting, PluginType type) {
        String name = config.get(setting);
        if (name == null) {
            return;
        }
        try {
            Plugin plugin = plugins.find(type, name, setting);
            plugin.newInstance(type.base());
            values.computeIfAbsent(setting, ConfigValue::new).value(plugin.publicName());
        } catch (ConnectException e) {
            error(values, setting, e.getMessage());
        }
    }

    private void checkExactlyOnce(SourceConnector source, Map<String, String> config, Map<String, ConfigValue> values) {

        boolean enabled = worker.exactlyOnceSource() == WorkerConfig.ExactlyOnceSource.ENABLED;
        if (is(config, ConnectorDefinition.EXACTLY_ONCE, "required")) {
            if (!enabled) {
                error(
                        values,
                        ConnectorDefinition.EXACTLY_ONCE,
                        "This worker does not have exactly-once source support enabled: set "
                                + WorkerConfig.EXACTLY_ONCE_SOURCE
                                + "=enabled for it, or exactly.once.support=requested.");
            } else if (source.exactlyOnceSupport(config) != ExactlyOnceSupport.SUPPORTED) {
                error(
                        values,
                        ConnectorDefinition.EXACTLY_ONCE,
                        "The connector does not declare support for exactly-once delivery guarantees with the provided"
                                + " configuration: set exactly.once.support=requested to run it all the same.");
            }
        }
        if (is(config, ConnectorDefinition.BOUNDARY, "connector")) {
            if (!enabled) {
                error(
                        values,
                        ConnectorDefinition.BOUNDARY,
                        "This worker does not have exactly-once source support enabled, which connector-defined"
                                + " transaction boundaries need.");
            } else if (source.canDefineTransactionBoundaries(config) != ConnectorTransactionBoundaries.SUPPORTED) {
                error(
                        values,
                        ConnectorDefinition.BOUNDARY,
                        "The connector does not support connector-defined transaction boundaries with the given"
                                + " configuration.");
            }
        }
    }

    private static boolean is(Map<String, String> config, String setting, String value) {
        return config.getOrDefault(setting, "").trim().toLowerCase(Locale.ROOT).equals(value);
    }

    private static void checkTopics(Map<String, String> config, Map<String, ConfigValue> values) {
        List<String> topics = ConnectorDefinition.list(config.get(ConnectorDefinition.TOPICS));
        String regex = config.getOrDefault(ConnectorDefinition.TOPICS_REGEX, "").trim();
        String deadLetters =
                config.getOrDefault(ConnectorDefinition.DLQ_TOPIC, "").trim();
        if (topics.isEmpty() == regex.isEmpty()) {
            String message = topics.isEmpty()
                    ? "Must configure one of topics or topics.regex"
                    : "topics and topics.regex are mutually exclusive options, but both are set.";
            error(values, ConnectorDefinition.TOPICS, message);
            error(values, ConnectorDefinition.TOPICS_REGEX, message);
        }
        boolean readsItsOwn = topics.contains(deadLetters)
                || (!regex.isEmpty()
                        && values.get(ConnectorDefinition.TOPICS_REGEX) != null
                        && Objects.requireNonNull(values.get(ConnectorDefinition.TOPICS_REGEX))
                                .errorMessages()
                                .isEmpty()
                        && Pattern.matches(regex, deadLetters));
        if (!deadLetters.isEmpty() && readsItsOwn) {
            error(
                    values,
                    topics.contains(deadLetters) ? ConnectorDefinition.TOPICS : ConnectorDefinition.TOPICS_REGEX,
                    "The dead letter queue topic " + deadLetters
                            + " may not be among the topics that the connector reads.");
        }
    }

    /**
     * Returns the settings of a converter that the connector names. The worker's own converter takes none from a connector.
     */
    private List<Setting> converterSettings(String part, PluginType type, Map<String, String> config) {
        String setting = part + ".converter";
        String name = config.get(setting);
        if (name == null) {
            return List.of();
        }
        String prefix = setting + ".";
        try {
            Plugin plugin =
                    plugins.find(type, name, setting).preferVersion(config.get(prefix + PluginVersions.SETTING));
            ConfigDef definition = PluginDefinition.of(plugin);
            Map<String, String> given = ConnectorDefinition.withPrefix(prefix, config);
            given.put(ConverterConfig.TYPE_CONFIG, part);
            Map<String, String> own = new HashMap<>(given);
            DefaultRegistry.addTo(given, plugin, worker);
            Map<String, ConfigValue> values = definition.validateAll(given);
            values.forEach((key, value) -> {
                if (!Objects.equals(own.get(key), given.get(key))) {
                    value.value(null); // The worker's settings may contain a password.
                }
            });
            return SettingAnswers.settings(definition.configKeys(), values).stream()
                    .map(judged -> SettingAnswers.prefixed(prefix, judged))
                    .toList();
        } catch (ConnectException e) {
            return List.of(); // Reported at the setting that names the converter.
        }
    }

    private Clients.Owner owner(Map<String, String> config) {
        return configured.owner(new TaskId(config.getOrDefault(ConnectorDefinition.NAME, ""), 0), config);
    }

    private List<Setting> clientSettings(Map<String, String> config) {
        Clients.Owner owner = owner(config);
        List<Setting> settings = new ArrayList<>();
        settings.addAll(clientSettings(
                owner, ConnectorDefinition.PRODUCER_OVERRIDE, ProducerConfig.configDef(), ClientType.PRODUCER));
        settings.addAll(clientSettings(
                owner, ConnectorDefinition.CONSUMER_OVERRIDE, ConsumerConfig.configDef(), ClientType.CONSUMER));
        settings.addAll(clientSettings(
                owner, ConnectorDefinition.ADMIN_OVERRIDE, AdminClientConfig.configDef(), ClientType.ADMIN));
        return settings;
    }

    private List<Setting> clientSettings(Clients.Owner owner, String prefix, ConfigDef definition, ClientType client) {
        Map<String, String> given = ConnectorDefinition.withPrefix(prefix, owner.config());
        if (given.isEmpty()) {
            return List.of();
        }
        Map<String, ConfigValue> values = new LinkedHashMap<>();
        try {
            clients.judge(owner, new LinkedHashMap<>(given), definition, client)
                    .forEach(value -> values.put(value.name(), value));
        } catch (ConfigException e) {
            error(values, prefix + "*", e.getMessage());
        }
        Map<String, ConfigKey> keys = new LinkedHashMap<>(definition.configKeys());
        keys.keySet().retainAll(given.keySet());
        return SettingAnswers.settings(keys, values).stream()
                .map(setting -> SettingAnswers.prefixed(prefix, setting))
                .toList();
    }

    /** Returns the plugin's definitions, then the runtime's. */
    List<Definition> definitions(Plugin plugin) {
        return calls.call(plugin, "config", Map.of(), () -> readDefinitions(plugin));
    }

    private List<Definition> readDefinitions(Plugin plugin) {
        Map<String, ConfigKey> keys =
                new LinkedHashMap<>(PluginDefinition.of(plugin).configKeys());
        if (PluginType.CONNECTORS.contains(plugin.type())) {
            ConnectorDefinition.of(plugin, plugins, Map.of(), Map.of())
                    .configKeys()
                    .forEach(keys::putIfAbsent);
        }
        return keys.values().stream().map(SettingAnswers::definition).toList();
    }

    /**
     * Logs the warnings for a connector that is being deployed. That of stand-ins is logged when the connector starts.
     *
     * @throws RequestRefusedException (400) that lists the errors, if there are any
     */
    static void requireValid(String connector, ConfigValidation validation) {
        if (validation.errorCount() == 0) {
            validation.warnings().forEach((setting, warning) -> {
                if (!setting.equals(ConnectorDefinition.CONNECTOR_CLASS)) {
                    LOG.warn("connector={} {}", connector, warning);
                }
            });
            return;
        }
        StringBuilder message = new StringBuilder("Connector configuration is invalid and contains the following ")
                .append(validation.errorCount())
                .append(" error(s):");
        validation
                .configs()
                .forEach(setting -> setting.value()
                        .errors()
                        .forEach(error -> message.append('\n').append(error)));
        message.append("\nYou can also find the above list of errors at the endpoint"
                + " `/connector-plugins/{connectorType}/config/validate`");
        throw RequestRefusedException.badRequest(message.toString())
                .as(
                        validation.problem() == null
                                ? Code.INVALID_SETTING
                                : validation.problem().code());
    }
}
