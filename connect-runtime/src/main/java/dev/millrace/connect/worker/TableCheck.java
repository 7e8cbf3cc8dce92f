package dev.millrace.connect.worker;

import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.PluginCalls;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.definition.FormerSettings;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.StoredOffsets;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.TableConsumer;
import dev.millrace.rows.contract.TableSource;
import dev.millrace.rows.contract.problem.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the tables of sources with the targets of sinks and the records of jobs, before any row is read. An instance asks each source once. One thread only.
 */
public final class TableCheck {

    private static final Logger LOG = LoggerFactory.getLogger(TableCheck.class);

    private final ConfiguredPlugins plugins;
    private final Secrets secrets;
    private final PluginCalls calls;
    private final Map<Map<String, String>, List<Table>> described = new HashMap<>();

    private Function<String, OffsetStorageReader> offsets = source -> StoredOffsets.NONE;

    public TableCheck(WorkerConfig worker, ConfiguredPlugins plugins, Secrets secrets) {
        this(plugins, secrets, new PluginCalls(worker));
    }

    TableCheck(ConfiguredPlugins plugins, Secrets secrets, PluginCalls calls) {
        this.plugins = plugins;
        this.secrets = secrets;
        this.calls = calls;
    }

    /** Has sources describe their tables with the topics that they have stored. The function takes a connector's name. */
    public TableCheck withOffsets(Function<String, OffsetStorageReader> stored) {
        offsets = stored;
        return this;
    }

    /**
     * Returns the tables of a connector, before its transformations; none if it describes none.
     *
     * @throws ConnectException with the reason why they are not known
     */
    public List<Table> describe(Map<String, String> config) {
        return is(TableSource.class, config)
                ? ask(
                        TableSource.class,
                        "describe",
                        config,
                        (source, settings) -> source.describe(
                                settings, offsets.apply(config.getOrDefault(ConnectorDefinition.NAME, ""))))
                : List.of();
    }

    /**
     * Returns the tables of a source as it writes them. One has no schemas if only the results of the transformations would tell them.
     *
     * @throws ConnectException with the reason why they are not known
     */
    public List<Table> written(Map<String, String> source) {
        Map<String, String> resolved = secrets.resolveToValidate(source);
        return describe(source).stream()
                .map(table -> Objects.requireNonNullElse(
                        TransformedTables.after(table, resolved, plugins), new Table(table.topic(), null, null)))
                .toList();
    }

    /** See {@link TableSource#storedBytes}. */
    long storedBytes(Map<String, String> config) {
        return is(TableSource.class, config)
                ? ask(TableSource.class, "storedBytes", config, TableSource::storedBytes)
                : 0;
    }

    /** Returns the result of {@link #describe}; none after a failure, which the source's validation or its task reports. */
    List<Table> knownTables(Map<String, String> config) {
        return described.computeIfAbsent(config, absent -> {
            try {
                return describe(config);
            } catch (ConnectException e) {
                LOG.debug("The tables of {} are not known: {}", config.get(ConnectorDefinition.NAME), e.getMessage());
                return List.of();
            }
        });
    }

    /**
     * Returns the problems of all readers.
     *
     * @param configs valid ones, by the connector's name
     * @param isNew selects the connectors that don't run yet with their config; a source and a reader that both do are not compared
     */
    public List<Diagnostic> problems(Map<String, Map<String, String>> configs, Predicate<String> isNew) {
        List<Diagnostic> problems = new ArrayList<>();
        configs.forEach((reader, config) -> {
            try {
                if (isNew.test(reader)) {
                    problems.addAll(checkTransforms(reader, config, configs.values()));
                }
                if (!is(TableConsumer.class, config)) {
                    return;
                }
                List<Table> tables = new ArrayList<>();
                configs.forEach((source, sourceConfig) -> {
                    if (isNew.test(reader) || isNew.test(source)) {
                        tables.addAll(tables(sourceConfig, config));
                    }
                });
                problems.addAll(check(reader, config, tables, false));
                problems.addAll(check(reader, config, tables, true));
            } catch (RuntimeException e) { // Plugins may throw anything, and the rows may still fit.
                problems.add(Diagnostic.warning(
                        reader,
                        "its tables are not checked before the start: "
                                + secrets.hide(Problem.from(e).toString())));
            }
        });
        return problems;
    }

    private List<Diagnostic> checkTransforms(
            String connector, Map<String, String> config, Collection<Map<String, String>> all) {
        if (!config.containsKey(ConnectorDefinition.TRANSFORMS)) {
            return List.of();
        }
        Map<String, String> bare = new HashMap<>(config);
        bare.remove(ConnectorDefinition.TRANSFORMS);
        Supplier<List<Table>> input = () -> plugins.connector(config).type() == PluginType.SOURCE
                ? knownTables(config)
                : all.stream().flatMap(source -> tables(source, bare).stream()).toList();
        return TransformedTables.problems(input, secrets.resolveToValidate(config), plugins).entrySet().stream()
                .map(found -> Diagnostic.of(
                        connector, found.getKey(), found.getValue().hide(secrets::hide)))
                .toList();
    }

    /** Returns the known tables of a source, as a sink's task gets them. */
    public List<SinkRecord> tablesFor(Map<String, String> source, Map<String, String> sink) {
        return tables(source, sink).stream().map(Table::record).toList();
    }

    /** Returns a source's tables as a reader gets them. A job picks its topics itself. */
    private List<Table> tables(Map<String, String> source, Map<String, String> reader) {
        List<Table> tables = new ArrayList<>();
        if (knownTables(source).isEmpty()) {
            return tables;
        }

        Map<String, String> from = secrets.resolveToValidate(source);
        Map<String, String> to = secrets.resolveToValidate(reader);
        for (Table read : knownTables(source)) {
            Table table = TransformedTables.after(read.withMirrored(Mirror.isEnabled(source)), from, plugins);
            if (table != null && !isJob(reader)) {
                table = reaches(table.record(), from, to) ? TransformedTables.after(table, to, plugins) : null;
            } else if (table != null && !keepsSchemas(false, from)) {
                table = TransformedTables.withoutTypes(table);
            }
            if (table != null) {

                tables.add(table);
            }
        }
        return tables;
    }

    /** Without its schemas, a record has the types that the sink finds in its values. */
    private boolean reaches(SinkRecord table, Map<String, String> source, Map<String, String> sink) {
        boolean isRead =
                ConnectorDefinition.list(sink.get(ConnectorDefinition.TOPICS)).contains(table.topic())
                        || table.topic()
                                .matches(sink.getOrDefault(ConnectorDefinition.TOPICS_REGEX, "")
                                        .strip());
        return isRead
                && List.of(source, sink).stream()
                        .allMatch(config -> keepsSchemas(false, config)
                                && (table.keySchema() == null || keepsSchemas(true, config)));
    }

    private boolean keepsSchemas(boolean isKey, Map<String, String> config) {
        return isJob(config) || plugins.keepsSchemas(isKey, config);
    }

    private boolean isJob(Map<String, String> config) {
        return plugins.connector(config).type() == PluginType.JOB;
    }

    /** A table that may have no rows gets only warnings. */
    private List<Diagnostic> check(String reader, Map<String, String> config, List<Table> all, boolean mayBeEmpty) {
        List<Table> tables =
                all.stream().filter(table -> table.mayBeEmpty() == mayBeEmpty).toList();
        if (tables.isEmpty()) {
            return List.of();
        }
        return ask(TableConsumer.class, "check", config, (consumer, settings) -> consumer.check(settings, tables))
                .stream()
                .distinct()
                .map(found -> Diagnostic.of(reader, (mayBeEmpty ? found.asWarning() : found).hide(secrets::hide)))
                .toList();
    }

    private boolean is(Class<?> role, Map<String, String> config) {
        Plugin plugin = plugins.connector(config);
        return calls.call(plugin, "new", Map.of(), () -> role.isInstance(plugin.newInstance(Connector.class)));
    }

    private <C, T> T ask(
            Class<C> role, String method, Map<String, String> raw, BiFunction<C, Map<String, String>, T> question) {
        Plugin plugin = plugins.connector(raw);
        Map<String, String> config = FormerSettings.renamed(plugin, secrets.resolveToValidate(raw));
        return calls.call(plugin, method, config, () -> {
            try {
                return question.apply(role.cast(plugin.newInstance(Connector.class)), config);
            } catch (RuntimeException | LinkageError e) {
                throw new ConnectException(secrets.hide(Problem.from(e).toString()), e);
            }
        });
    }
}
