package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.connector.values.Printable;
import dev.millrace.connector.values.SettingException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a task's scans in step with the tables of the database. Reading thread only. */
final class TableDiscovery {

    private static final Logger LOG = LoggerFactory.getLogger(TableDiscovery.class);
    private static final int LISTED_TABLES_MAX = 10;

    private final SourceConfig config;
    private final Relations relations;
    private final ScanFactory factory;
    private final Set<String> warnings = new HashSet<>();

    /** The query's key is null. */
    private final Map<@Nullable QualifiedName, Source> sources = new LinkedHashMap<>();

    private List<Source> ordered = List.of();
    private volatile String topics = "";
    private boolean started;

    TableDiscovery(SourceConfig config, Relations relations, ScanFactory factory) {
        this.config = config;
        this.relations = relations;
        this.factory = factory;
    }

    /** Returns the sources, parents before their children. */
    List<Source> sources() {
        return ordered;
    }

    /** Returns the topics of the sources, also of empty ones, separated by commas. Any thread. */
    String topics() {
        return topics;
    }

    /** Adds new tables and removes dropped ones. The first search refuses settings with which no table can be read. */
    void refresh() {
        if (!started && config.waitsForTransactions() && !config.hasLongerDelay()) {
            for (String reason : relations.session().hiddenTransactions()) {
                warn("Rows of slow transactions may be missed, because " + reason + ", or set " + config.delaySetting()
                        + " above the time until a transaction's rows show here");
            }
        }
        if (config.query == null) {
            refreshTables();
        } else if (!started) {
            sources.put(null, open(null));
        }
        ordered = Source.parentsFirst(sources.values());
        topics = sources.keySet().stream()
                .map(table -> config.topics.of(table == null ? null : table.name()))
                .collect(Collectors.joining(","));
        started = true;
    }

    private void refreshTables() {
        List<QualifiedName> selected = select();
        for (QualifiedName table : List.copyOf(sources.keySet())) {
            if (!selected.contains(table)) {
                warn(
                        "Table " + table
                                + " is not read, since it is dropped or renamed; restore it, or name its successor in the settings");
                sources.remove(table);
            }
        }
        List<KafkaException> refusals = new ArrayList<>();
        for (QualifiedName table : selected) {
            if (config.owns(table) && !sources.containsKey(table)) {
                tryOpen(table, refusals).ifPresent(source -> sources.put(table, source));
            }
        }
        if (!started
                && sources.isEmpty()
                && !refusals.isEmpty()
                && selected.stream().allMatch(table -> tryOpen(table, refusals).isEmpty())) {
            throw refusals.get(0);
        }
    }

    private List<QualifiedName> select() {
        List<QualifiedName> all = relations.list(
                config.getString(SourceSettings.CATALOG_PATTERN),
                config.getString(SourceSettings.SCHEMA_PATTERN),
                config.tables.types());
        List<QualifiedName> selected =
                all.stream().filter(config.tables::selects).toList();
        List<String> missing = config.tables.missing(all);
        if (selected.isEmpty()) {
            String known = "the database has "
                    + (all.size() > LISTED_TABLES_MAX
                            ? all.subList(0, LISTED_TABLES_MAX) + " and more"
                            : all.toString());
            if (!started && !missing.isEmpty()) {
                throw new SettingException(
                        SourceSettings.WHITELIST,
                        "no table " + missing + "; " + known
                                + "; correct the name, or use table.include.list to wait for the table");
            }
            warn("No table matches the settings yet, and " + known + "; create one, or correct the lists of tables");
        }
        missing.forEach(name ->
                warn("Table " + Printable.line(name) + " does not exist yet; create it, or correct table.whitelist"));
        config.topics.requireDistinct(selected);
        return selected;
    }

    /** A table that the user has not named, and that lacks a column or a right, does not stop the others. */
    private Optional<Source> tryOpen(QualifiedName table, List<KafkaException> refusals) {
        try {
            return Optional.of(open(table));
        } catch (SettingException | UnreadableException e) {
            if (config.tables.isByName()) {
                throw e;
            }
            warn("Table " + table + " is left out; correct this, or name it in table.blacklist: " + e.getMessage());
            refusals.add(e);
            return Optional.empty();
        }
    }

    private Source open(@Nullable QualifiedName table) {
        String name = table == null ? "the query" : "table " + table;
        Database database = relations.session().database();
        try {
            return factory.open(table);
        } catch (JdbiException e) {
            throw database.isTransient(e) ? e : new UnreadableException(name, database, e);
        } catch (ConnectException e) {
            throw new ConnectException(name + ": " + e.getMessage(), e);
        }
    }

    private void warn(String message) {
        if (warnings.add(message)) {
            LOG.warn("{}", message);
        }
    }
}
