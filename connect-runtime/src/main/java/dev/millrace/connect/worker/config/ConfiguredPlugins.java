package dev.millrace.connect.worker.config;

import dev.millrace.connect.json.ExactJsonConverter;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.PluginVersions;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.plugin.StandIns;
import dev.millrace.connect.task.PluginScope;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.task.convert.Transformations;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.definition.FormerSettings;
import dev.millrace.rows.contract.end.ConnectorEnd;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Trait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.ConverterType;
import org.apache.kafka.connect.storage.HeaderConverter;
import org.apache.kafka.connect.transforms.Transformation;
import org.apache.kafka.connect.transforms.predicates.Predicate;

/** Creates and configures the plugins that a connector's config names, or the worker's defaults. Thread-safe. */
public final class ConfiguredPlugins {

    /** The key under which Kafka Connect puts a task's class into the task's config. */
    public static final String TASK_CLASS = "task.class";

    private final WorkerConfig config;
    private final Plugins plugins;

    public ConfiguredPlugins(WorkerConfig config, Plugins plugins) {
        this.config = config;
        this.plugins = plugins;
    }

    public Ends ends() {
        return plugins.ends();
    }

    /** Returns the declaration of the source that runs for a config. */
    public SourceEnd source(Map<String, String> connector) {
        return ends().describing(withClassName(PluginType.SOURCE, connector).orElse(connector));
    }

    /** Returns the declaration of the source or sink that runs for a config. */
    public ConnectorEnd end(Map<String, String> connector) {
        return withClassName(PluginType.SINK, connector)
                .map(ends()::sink)
                .map(ConnectorEnd.class::cast)
                .orElseGet(() -> source(connector));
    }

    public boolean has(Map<String, String> connector, Trait trait) {
        return end(connector).traits(connector).contains(trait);
    }

    /** Returns a config with the full name of its class; nothing if this worker has no such plugin. */
    private Optional<Map<String, String>> withClassName(PluginType type, Map<String, String> connector) {
        String typed = connector.getOrDefault(ConnectorDefinition.CONNECTOR_CLASS, "");
        return Optional.ofNullable(plugins.find(type, typed)).map(plugin -> {
            Map<String, String> named = new HashMap<>(connector);
            named.put(ConnectorDefinition.CONNECTOR_CLASS, plugin.className());
            return named;
        });
    }

    /**
     * Returns the connector's plugin.
     *
     * @throws ConnectException in one line when there is no such plugin
     */
    public Plugin connector(Map<String, String> connectorConfig) {
        return plugins.find(
                        PluginType.CONNECTORS,
                        connectorConfig
                                .getOrDefault(ConnectorDefinition.CONNECTOR_CLASS, "")
                                .trim(),
                        ConnectorDefinition.CONNECTOR_CLASS)
                .preferVersion(connectorConfig.get(ConnectorDefinition.CONNECTOR_VERSION));
    }

    /** Also fails without the required version, which the worker that has validated the config may have had. */
    public Plugin connectorToRun(Map<String, String> connectorConfig) {
        return connector(connectorConfig).requireVersion(connectorConfig.get(ConnectorDefinition.CONNECTOR_VERSION));
    }

    /** Returns the line that tells which of a connector's plugins are stand-ins. The worker's converters count too. */
    public Optional<String> standInNotice(Map<String, String> connectorConfig) {
        if (connector(connectorConfig).type() == PluginType.JOB) {
            return Optional.empty();
        }
        String key = connectorConfig.getOrDefault(WorkerConfig.KEY_CONVERTER, config.keyConverter());
        String value = connectorConfig.getOrDefault(WorkerConfig.VALUE_CONVERTER, config.valueConverter());
        return StandIns.notice(Stream.of(
                        connector(connectorConfig),
                        plugins.find(PluginType.CONVERTER, key),
                        plugins.find(PluginType.CONVERTER, value))
                .filter(Objects::nonNull)
                .toList());
    }

    public Clients.Owner owner(TaskId task, Map<String, String> resolved) {
        Plugin plugin = connector(resolved);
        return new Clients.Owner(task, typeOf(plugin), connectorClass(plugin), resolved);
    }

    public static ConnectorType typeOf(Plugin connector) {
        return switch (connector.type()) {
            case SOURCE -> ConnectorType.SOURCE;
            case JOB -> ConnectorType.JOB;
            default -> ConnectorType.SINK;
        };
    }

    private static Class<? extends Connector> connectorClass(Plugin plugin) {
        try {
            return Class.forName(plugin.className(), false, plugin.loader()).asSubclass(Connector.class);
        } catch (ClassNotFoundException | LinkageError e) {
            throw new ConnectException("Connector class " + plugin.className() + " cannot be loaded: " + e, e);
        }
    }

    /** Returns whether another plugin has created a task config, as before a stand-in has taken over its connector. */
    public static boolean isOfAnotherPlugin(Map<String, String> taskConfig, Plugin connector) {
        String name = taskConfig.get(TASK_CLASS);
        return name != null
                && connector.loader().getResource(name.replace('.', '/') + ".class") == null
                && !name.equals(taskClassName(connector));
    }

    private static String taskClassName(Plugin connector) {
        return connector.newInstance(Connector.class).taskClass().getName();
    }

    public Task newTask(Map<String, String> taskConfig, Plugin connector) {
        String name = taskConfig.get(TASK_CLASS);
        if (name == null) {
            name = taskClassName(connector);
        }
        try {
            return Class.forName(name, true, connector.loader())
                    .asSubclass(Task.class)
                    .getDeclaredConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new ConnectException(
                    "Task class " + name + " of " + connector.className() + " cannot be made: " + e, e);
        }
    }

    public Converters converters(Map<String, String> connectorConfig) {
        return converters(connectorConfig, true);
    }

    /** Returns converters for records that are only shown. They leave the schema registry unchanged. */
    public Converters convertersThatRegisterNothing(Map<String, String> connectorConfig) {
        return converters(connectorConfig, false);
    }

    /** Returns the converter of a connector's keys or values, if it is one of Millrace's with a schema registry. */
    public Optional<Converter> registryConverter(boolean isKey, Map<String, String> connectorConfig) {
        return DefaultRegistry.isFor(converterPlugin(isKey, connectorConfig))
                ? Optional.of(converter(isKey, connectorConfig, true))
                : Optional.empty();
    }

    /** Returns whether the converter of a connector's keys or values is known to carry their schemas. */
    public boolean keepsSchemas(boolean isKey, Map<String, String> connectorConfig) {
        Plugin plugin = converterPlugin(isKey, connectorConfig);
        if (!plugin.className().equals(JsonConverter.class.getName())) {
            return DefaultRegistry.isFor(plugin);
        }
        String setting = isKey ? WorkerConfig.KEY_CONVERTER : WorkerConfig.VALUE_CONVERTER;
        Map<String, Object> settings = converterSettings(
                setting,
                connectorConfig.get(setting) != null,
                isKey ? ConverterType.KEY : ConverterType.VALUE,
                connectorConfig);
        return !"false"
                        .equalsIgnoreCase(
                                String.valueOf(settings.get("schemas.enable")).strip())
                || "true"
                        .equalsIgnoreCase(
                                String.valueOf(settings.get("schema.header")).strip());
    }

    private Converters converters(Map<String, String> connectorConfig, boolean mayRegister) {
        return new Converters(
                converter(true, connectorConfig, mayRegister),
                converter(false, connectorConfig, mayRegister),
                headerConverter(connectorConfig),
                ConfiguredPlugins::namedClass);
    }

    /** Kafka's JSON converter changes values, so the exact one runs under its name. */
    private static <T> T newConverter(Plugin plugin, Class<T> type) {
        return plugin.className().equals(JsonConverter.class.getName())
                ? type.cast(new ExactJsonConverter())
                : plugin.newInstance(type);
    }

    /** Returns the class of a converter as configs name it. */
    private static Class<?> namedClass(Object converter) {
        return converter instanceof ExactJsonConverter ? JsonConverter.class : converter.getClass();
    }

    private Converter converter(boolean isKey, Map<String, String> connectorConfig, boolean mayRegister) {
        String setting = isKey ? WorkerConfig.KEY_CONVERTER : WorkerConfig.VALUE_CONVERTER;
        Plugin plugin = converterPlugin(isKey, connectorConfig);
        Map<String, Object> settings = converterSettings(
                setting,
                connectorConfig.get(setting) != null,
                isKey ? ConverterType.KEY : ConverterType.VALUE,
                connectorConfig);
        DefaultRegistry.addTo(settings, plugin, config);
        if (!mayRegister) {
            DefaultRegistry.keepUnchanged(settings, plugin);
        }
        Converter converter = newConverter(plugin, Converter.class);
        PluginScope.run(converter, () -> converter.configure(settings, isKey));
        return converter;
    }

    private Plugin converterPlugin(boolean isKey, Map<String, String> connectorConfig) {
        return isKey
                ? converterPlugin(
                        PluginType.CONVERTER, WorkerConfig.KEY_CONVERTER, config.keyConverter(), connectorConfig)
                : converterPlugin(
                        PluginType.CONVERTER, WorkerConfig.VALUE_CONVERTER, config.valueConverter(), connectorConfig);
    }

    /** A worker's file may name the version of another Kafka release's converters, so that version is only preferred. */
    private Plugin converterPlugin(
            PluginType type, String setting, String standard, Map<String, String> connectorConfig) {
        String name = connectorConfig.get(setting);
        if (name != null) {
            return plugins.find(type, name, setting)
                    .requireVersion(connectorConfig.get(setting + "." + PluginVersions.SETTING));
        }
        return plugins.find(type, standard, setting)
                .preferVersion((String) config.withPrefix(setting + ".").get(PluginVersions.SETTING));
    }

    private HeaderConverter headerConverter(Map<String, String> connectorConfig) {
        String setting = "header.converter";
        String name = connectorConfig.get(setting);
        Plugin plugin =
                converterPlugin(PluginType.HEADER_CONVERTER, setting, config.headerConverter(), connectorConfig);
        Map<String, Object> settings = converterSettings(setting, name != null, ConverterType.HEADER, connectorConfig);
        HeaderConverter converter = newConverter(plugin, HeaderConverter.class);
        PluginScope.run(converter, () -> converter.configure(settings));
        return converter;
    }

    /**
     * Returns the settings of a converter. One that the connector names gets the connector's settings only, the worker's
     * gets the worker's only.
     */
    private Map<String, Object> converterSettings(
            String setting, boolean own, ConverterType type, Map<String, String> connectorConfig) {
        Map<String, Object> settings = new HashMap<>();
        if (own) {
            settings.putAll(ConnectorDefinition.withPrefix(setting + ".", connectorConfig));
        } else {
            settings.putAll(config.withPrefix(setting + "."));
        }
        settings.put("converter.type", type.getName());
        return settings;
    }

    public <R extends ConnectRecord<R>> Transformations<R> transformations(Map<String, String> typed) {
        Map<String, String> connectorConfig = FormerSettings.renamed(connector(typed), typed);
        List<Transformations.Link<R>> links = new ArrayList<>();
        for (String alias : ConnectorDefinition.list(connectorConfig.get(ConnectorDefinition.TRANSFORMS))) {
            Map<String, String> own =
                    ConnectorDefinition.withPrefix(ConnectorDefinition.TRANSFORMS + "." + alias + ".", connectorConfig);
            String predicate = own.remove("predicate");
            boolean negate =
                    Boolean.parseBoolean(own.getOrDefault("negate", "false").trim());
            own.remove("negate");
            Transformation<R> transformation = transformation(alias, own);
            PluginScope.run(transformation, () -> transformation.configure(own));
            Predicate<R> condition = predicate == null ? null : this.<R>predicate(predicate, connectorConfig);
            links.add(new Transformations.Link<R>(transformation, condition, negate));
        }
        return new Transformations<>(links);
    }

    /** Returns a transformation that is not configured yet. */
    @SuppressWarnings("unchecked") // A transformation of one kind of record accepts all kinds.
    public <R extends ConnectRecord<R>> Transformation<R> transformation(String alias, Map<String, String> own) {
        return plugins.find(
                        PluginType.TRANSFORMATION,
                        own.getOrDefault("type", ""),
                        ConnectorDefinition.TRANSFORMS + "." + alias + ".type")
                .requireVersion(own.get(PluginVersions.SETTING))
                .newInstance(Transformation.class);
    }

    @SuppressWarnings("unchecked") // As above.
    private <R extends ConnectRecord<R>> Predicate<R> predicate(String alias, Map<String, String> connectorConfig) {
        String prefix = ConnectorDefinition.PREDICATES + "." + alias + ".";
        Map<String, String> own = ConnectorDefinition.withPrefix(prefix, connectorConfig);
        Predicate<R> made = plugins.find(PluginType.PREDICATE, own.getOrDefault("type", ""), prefix + "type")
                .requireVersion(own.get(PluginVersions.SETTING))
                .newInstance(Predicate.class);
        PluginScope.run(made, () -> made.configure(own));
        return made;
    }
}
