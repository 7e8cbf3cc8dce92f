package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.connector.support.Contact;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.Printable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    private final Set<QualifiedName> dropped = new HashSet<>();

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
            sources.put(null, open(null, config.topics.ofQuery()));
        }
        ordered = Source.parentsFirst(sources.values());
        topics = sources.values().stream().map(Source::topic).collect(Collectors.joining(","));
        if (config.mode == SourceConfig.Mode.AUTO && config.isIncremental() && config.query == null) {
            warnOfUnfollowedTables();
        }
        factory.definitions().report();
        started = true;
    }

    private void warnOfUnfollowedTables() {
        List<String> limits = new ArrayList<>();
        List<QualifiedName> byKey = tables(Following.BY_KEY);
        List<QualifiedName> once = tables(Following.NOT_AT_ALL);
        if (!byKey.isEmpty()) {
            limits.add("only rows with a higher primary key are read from " + listed(byKey));
        }
        if (!once.isEmpty()) {
            limits.add("no later rows are read from " + listed(once));
        }
        if (!limits.isEmpty()) {
            warn("Without " + (config.cursor().isEmpty() ? "a cursor" : "the column " + Printable.line(config.cursor()))
                    + ", " + String.join(", and ", limits)
                    + "; for new and changed rows, a table needs a cursor column with the time of a row's last change");
        }
    }

    private List<QualifiedName> tables(Following following) {
        return sources.entrySet().stream()
                .filter(source -> source.getValue().following() == following)
                .map(source -> Objects.requireNonNull(source.getKey()))
                .toList();
    }

    private static String listed(List<QualifiedName> tables) {
        return tables.size() > LISTED_TABLES_MAX
                ? tables.subList(0, LISTED_TABLES_MAX) + " and more"
                : tables.toString();
    }

    private void refreshTables() {
        List<QualifiedName> selected = select();
        Map<QualifiedName, TopicNames.Topic> topicsOfTables = config.topics.of(selected, config.tables);
        for (QualifiedName table : List.copyOf(sources.keySet())) {
            if (!topicsOfTables.containsKey(table)) {
                onDropped(Objects.requireNonNull(table));
            }
        }
        List<KafkaException> refusals = new ArrayList<>();
        for (QualifiedName table : selected) {
            if (config.owns(table) && !sources.containsKey(table)) {
                tryOpen(table, topicsOfTables, refusals).ifPresent(source -> onFound(table, source));
            }
        }
        if (!started
                && sources.isEmpty()
                && !refusals.isEmpty()
                && selected.stream().allMatch(table -> tryOpen(table, topicsOfTables, refusals)
                        .isEmpty())) {
            throw refusals.get(0);
        }
    }

    /** The lack of a table that the user has named is an outage. Others may come and go. */
    private void onDropped(QualifiedName table) {
        String message = "Table " + table
                + " was dropped or renamed, and is not read while it is missing; restore it, or name its successor in the settings";
        warn(message);
        if (config.tables.names(table) && !config.readsOnce()) {
            contact().onRetry(table, message);
        }
        sources.remove(table);
        dropped.add(table);
    }

    private void onFound(QualifiedName table, Source source) {
        sources.put(table, source);
        if (dropped.remove(table)) {
            contact().onSuccess(table);
            warn("Table " + table + " is back, and continues at its offset; if it has other rows, reset that offset");
        }
    }

    private Contact contact() {
        return relations.session().database().contact();
    }

    private List<QualifiedName> select() {
        Map<QualifiedName, String> found = config.listTables(relations);
        if (!started && config.readsOnce()) {
            config.tables.requireMatches(found);
        }
        List<QualifiedName> all = config.tables.candidates(found);
        List<QualifiedName> selected = config.tables.select(found);
        factory.definitions().onSearch(found, selected);
        List<String> missing = config.tables.missing(all);
        if (selected.isEmpty()) {
            String known = "the database has " + listed(all);
            if (!started && !missing.isEmpty()) {
                throw new SettingException(
                        SourceSettings.WHITELIST,
                        "no table " + missing + "; " + known
                                + "; correct the name, or use table.include.list to wait for the table");
            }
            warn("No table matches the settings yet, and " + known + "; create one, or correct the lists of tables");
        }
        if (!started) {
            missing.forEach(name -> warn(
                    "Table " + Printable.line(name) + " does not exist yet; create it, or correct table.whitelist"));
        }

        return selected;
    }

    /** A table that the user has not named, and that lacks a column or a right, does not stop the others. The mode auto is for copies, and leaves out none. */
    private Optional<Source> tryOpen(
            QualifiedName table, Map<QualifiedName, TopicNames.Topic> topicsOfTables, List<KafkaException> refusals) {
        try {
            return Optional.of(open(table, Objects.requireNonNull(topicsOfTables.get(table))));
        } catch (SettingException | UnreadableException e) {
            if (config.tables.isByName() || config.mode == SourceConfig.Mode.AUTO) {
                throw e;
            }
            warn("Table " + table + " is left out; correct this, or name it in table.blacklist: " + e.getMessage());
            refusals.add(e);
            return Optional.empty();
        }
    }

    private Source open(@Nullable QualifiedName table, TopicNames.Topic topic) {
        String name = table == null ? "the query" : "table " + table;
        Database database = relations.session().database();
        try {
            return factory.open(table, topic);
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
