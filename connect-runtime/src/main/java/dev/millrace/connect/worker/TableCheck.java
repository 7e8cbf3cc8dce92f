package dev.millrace.connect.worker;

import dev.millrace.connect.deploy.Problem;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.definition.FormerSettings;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.TableDescription;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the tables of sources with the targets of sinks and the records of jobs, before any row is read. Connect's API has no
 * such methods, so a source or job may have the first of these, and a sink or job the second. They are found by reflection:
 *
 * <pre>
 * public List&lt;SourceRecord&gt; describeTables(Map&lt;String, String&gt; settings)
 * public List&lt;String&gt; checkTables(Map&lt;String, String&gt; settings, List&lt;SinkRecord&gt; tables)
 * </pre>
 *
 * <p>Each record has the topic, schemas and headers of a table's records, and neither key nor value. That of a mirror has the header
 * {@link Mirror#ENABLE}. A check returns a line for each
 * problem; it is a warning if it begins with "warning: ", or for a table whose source offset is {@code {"empty": true}}. An instance asks each source once. One thread only.
 */
public final class TableCheck {

    private static final Logger LOG = LoggerFactory.getLogger(TableCheck.class);
    private static final String DESCRIBE = "describeTables";
    private static final String WARNING = "warning: ";
    private static final String CHECK = "checkTables";

    private final ConfiguredPlugins plugins;
    private final Secrets secrets;
    private final PluginCalls calls;
    private final Map<Map<String, String>, List<SourceRecord>> described = new HashMap<>();

    public TableCheck(WorkerConfig worker, ConfiguredPlugins plugins, Secrets secrets) {
        this(plugins, secrets, new PluginCalls(worker));
    }

    TableCheck(ConfiguredPlugins plugins, Secrets secrets, PluginCalls calls) {
        this.plugins = plugins;
        this.secrets = secrets;
        this.calls = calls;
    }

    /**
     * Returns the tables of a connector, before its transformations; none if it describes none.
     *
     * @throws ConnectException with the reason why they are not known
     */
    public List<SourceRecord> describe(Map<String, String> config) {
        return has(config, DESCRIBE) ? ask(config, DESCRIBE, null) : List.of();
    }

    /**
     * A table as its source writes it.
     *
     * @param untyped the fields whose types no value has shown, which a source lists in the source offset {@value TableDescription#UNTYPED}
     */
    public record Written(SinkRecord record, Predicate<String> untyped) {}

    /**
     * Returns the tables of a source as it writes them. One has no schemas if only the results of the transformations would tell them.
     *
     * @throws ConnectException with the reason why they are not known
     */
    public List<Written> written(Map<String, String> source) {
        Map<String, String> resolved = secrets.resolveToValidate(source);
        List<Written> tables = new ArrayList<>();
        for (SourceRecord record : describe(source)) {
            DescribedTable table = new DescribedTable(asConsumed(record), false).after(resolved, plugins);
            tables.add(new Written(
                    table == null ? new SinkRecord(record.topic(), 0, null, null, null, null, 0) : table.record(),
                    untypedIn(record)));
        }
        return tables;
    }

    /** Without any values, the fields that transformations add have no types either. */
    private static Predicate<String> untypedIn(SourceRecord table) {
        if (table.sourceOffset() == null
                || !(table.sourceOffset().get(TableDescription.UNTYPED) instanceof List<?> names)) {
            return field -> false;
        }
        boolean isBlank = table.valueSchema().fields().stream().allMatch(field -> names.contains(field.name()));
        return field -> isBlank || names.contains(field);
    }

    /** Returns the result of {@link #describe}; none after a failure, which the source's validation or its task reports. */
    List<SourceRecord> knownTables(Map<String, String> config) {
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
    public List<Problem> problems(Map<String, Map<String, String>> configs, Predicate<String> isNew) {
        List<Problem> problems = new ArrayList<>();
        configs.forEach((reader, config) -> {
            try {
                if (!has(config, CHECK)) {
                    return;
                }
                List<DescribedTable> tables = new ArrayList<>();
                configs.forEach((source, sourceConfig) -> {
                    if (isNew.test(reader) || isNew.test(source)) {
                        tables.addAll(tables(sourceConfig, config));
                    }
                });
                check(config, tables, false).forEach(line -> problems.add(problem(reader, line, false)));
                check(config, tables, true).forEach(line -> problems.add(problem(reader, line, true)));
            } catch (RuntimeException e) { // Plugins may throw anything, and the rows may still fit.
                problems.add(Problem.warning(
                        reader, "its tables are not checked before the start: " + secrets.hide(reason(e))));
            }
        });
        return problems;
    }

    private static Problem problem(String reader, String line, boolean mayHaveNoRows) {
        if (line.startsWith(WARNING)) {
            return Problem.warning(reader, line.substring(WARNING.length()));
        }
        return mayHaveNoRows ? Problem.warning(reader, line) : Problem.error(reader, "", line);
    }

    /** Returns the known tables of a source, as a sink's task gets them. */
    public List<SinkRecord> tablesFor(Map<String, String> source, Map<String, String> sink) {
        return tables(source, sink).stream().map(DescribedTable::record).toList();
    }

    /** Returns a source's tables as a reader gets them. A job picks its topics itself. */
    private List<DescribedTable> tables(Map<String, String> source, Map<String, String> reader) {
        List<DescribedTable> tables = new ArrayList<>();
        if (knownTables(source).isEmpty()) {
            return tables;
        }

        Map<String, String> from = secrets.resolveToValidate(source);
        Map<String, String> to = secrets.resolveToValidate(reader);
        for (SourceRecord record : knownTables(source)) {
            boolean isEmpty = record.sourceOffset() != null
                    && Boolean.TRUE.equals(record.sourceOffset().get("empty"));
            DescribedTable table = new DescribedTable(asConsumed(record), isEmpty).after(from, plugins);
            if (table != null && !isJob(reader)) {
                table = reaches(table.record(), from, to) ? table.after(to, plugins) : null;
            } else if (table != null && !keepsSchemas(false, from)) {
                table = table.withoutTypes();
            }
            if (table != null) {
                if (Mirror.isEnabled(source)) {
                    table.record().headers().remove(Mirror.ENABLE).addBoolean(Mirror.ENABLE, true);
                }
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

    private static SinkRecord asConsumed(SourceRecord table) {
        return new SinkRecord(
                table.topic(),
                Objects.requireNonNullElse(table.kafkaPartition(), 0),
                table.keySchema(),
                null,
                table.valueSchema(),
                null,
                0,
                null,
                TimestampType.NO_TIMESTAMP_TYPE,
                table.headers());
    }

    private List<String> check(Map<String, String> config, List<DescribedTable> all, boolean mayHaveNoRows) {
        List<SinkRecord> tables = all.stream()
                .filter(table -> table.mayHaveNoRows() == mayHaveNoRows)
                .map(DescribedTable::record)
                .toList();
        List<String> lines = tables.isEmpty() ? List.of() : ask(config, CHECK, tables);
        return lines.stream().distinct().map(secrets::hide).toList();
    }

    private boolean has(Map<String, String> config, String method) {
        Plugin plugin = plugins.connector(config);
        return calls.call(plugin, method, Map.of(), () -> find(plugin.newInstance(Connector.class), method)
                .isPresent());
    }

    private static Optional<Method> find(Connector connector, String name) {
        List<Class<?>> parameters = name.equals(CHECK) ? List.of(Map.class, List.class) : List.of(Map.class);
        return Arrays.stream(connector.getClass().getMethods())
                .filter(method -> method.getName().equals(name)
                        && method.getReturnType() == List.class
                        && List.of(method.getParameterTypes()).equals(parameters))
                .findFirst();
    }

    @SuppressWarnings("unchecked") // The class comment has the methods' types.
    private <T> List<T> ask(Map<String, String> raw, String name, @Nullable List<SinkRecord> tables) {
        Plugin plugin = plugins.connector(raw);
        Map<String, String> config = FormerSettings.renamed(plugin, secrets.resolveToValidate(raw));
        return calls.call(plugin, name, config, () -> {
            Connector connector = plugin.newInstance(Connector.class);
            Method method = find(connector, name).orElseThrow();
            try {
                return (List<T>)
                        (tables == null ? method.invoke(connector, config) : method.invoke(connector, config, tables));
            } catch (ReflectiveOperationException e) {
                Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
                throw new ConnectException(secrets.hide(reason(cause)), cause);
            }
        });
    }

    static String reason(Throwable failure) {
        return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    }
}
