package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/** Keeps a task's scans in step with the tables of the database. Reading thread only. */
final class TableDiscovery {

    private static final int LISTED_TABLES_MAX = 10;

    private final SourceConfig config;
    private final Relations relations;
    private final ScanFactory factory;
    private final Set<String> warnings = new HashSet<>();
    private final Set<QualifiedName> dropped = new HashSet<>();

    /** The query's key is null. */
    private final Map<@Nullable QualifiedName, Source> sources = new LinkedHashMap<>();

    /** Sources that need a new description of their table. */
    private final Set<Source> outdated = new HashSet<>();

    private Set<QualifiedName> withOwnRowsOnly = Set.of();
    private List<Source> ordered = List.of();
    private volatile List<String> topics = List.of();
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

    /** Returns the topics of the sources, also of empty ones. Any thread. */
    List<String> topics() {
        return topics;
    }

    /** Adds new tables and removes dropped ones. The first search refuses settings with which no table can be read. */
    void refresh() {
        if (!started && config.waitsForTransactions() && !config.hasLongerDelay()) {
            for (String reason : relations.session().hiddenTransactions()) {
                warn(Code.LEFT_OUT.of(
                        "Rows of slow transactions may be missed, because {}, or set {} above the time until a transaction's rows show here",
                        reason,
                        Term.setting(config.delaySetting())));
            }
        }
        if (config.query == null) {
            refreshTables();
            factory.storeTopics();
        } else if (needsOpening(null)) {
            String query = config.query;
            sources.put(null, open(null, () -> relations.ofQuery(query), config.topics.ofQuery()));
        }
        outdated.clear();
        ordered = Source.parentsFirst(sources.values());
        topics = sources.values().stream().map(Source::topic).toList();
        if (config.mode == SourceConfig.Mode.AUTO && config.isIncremental() && config.query == null) {
            warnOfUnfollowedTables();
        }
        if (config.share.isFirst()) {
            factory.definitions().report();
        }
        if (!started && config.mode == SourceConfig.Mode.AUTO && !config.isIncremental() && config.share.isFirst()) {
            warnOfFinishedTables();
        }
        started = true;
    }

    /** Replaces the source of an altered table. The new one goes on at its offset. */
    void reopen(Source source) {
        requireSteady(source.name());
        outdated.add(source);
        refresh();
    }

    /** A mirror would take the unread rows for deleted ones. */
    private void requireSteady(String name) {
        if (config.isMirror) {
            throw new RetriableException(
                    name + " was dropped or altered while it was read, so all tables are read again");
        }
    }

    private boolean needsOpening(@Nullable QualifiedName table) {
        return !sources.containsKey(table) || outdated.contains(sources.get(table));
    }

    /** A task can't tell a second run from a restart, after which a finished copy must not overwrite its targets. */
    private void warnOfFinishedTables() {
        List<String> finished =
                ordered.stream().filter(Source::isFinished).map(Source::name).toList();
        if (!finished.isEmpty()) {
            warn(Code.LEFT_OUT.of(
                    "Not read again, since an earlier run has copied all rows: {}; for later changes, make it a mirror, set"
                            + " a cursor, or empty the targets and start again from nothing (--fresh)",
                    listed(finished)));
        }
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
            warn(Code.LEFT_OUT.of(
                    "Without {}, {}; for new and changed rows, a table needs a cursor column with the time of a row's last change",
                    config.cursor().isEmpty() ? "a cursor" : "the column " + Printable.line(config.cursor()),
                    String.join(", and ", limits)));
        }
    }

    private List<QualifiedName> tables(Following following) {
        return sources.entrySet().stream()
                .filter(source -> source.getValue().following() == following)
                .map(source -> Objects.requireNonNull(source.getKey()))
                .toList();
    }

    static String listed(List<?> tables) {
        return tables.size() > LISTED_TABLES_MAX
                ? tables.subList(0, LISTED_TABLES_MAX) + " and more"
                : tables.toString();
    }

    private void refreshTables() {
        Inheritance inheritance = select();
        List<QualifiedName> selected = inheritance.tables();
        watch(inheritance);
        Map<QualifiedName, TopicNames.Topic> topicsOfTables = factory.topics().of(selected);
        for (QualifiedName table : List.copyOf(sources.keySet())) {
            if (!topicsOfTables.containsKey(table)) {
                onDropped(Objects.requireNonNull(table));
            }
        }
        List<KafkaException> refusals = new ArrayList<>();
        for (QualifiedName table : selected) {
            if (config.reads(table) && needsOpening(table)) {
                tryOpen(table, inheritance, topicsOfTables, refusals)
                        .ifPresentOrElse(source -> onFound(table, source), () -> sources.remove(table));
            }
        }
        if (!started
                && sources.isEmpty()
                && !refusals.isEmpty()
                && selected.stream().allMatch(table -> tryOpen(table, inheritance, topicsOfTables, refusals)
                        .isEmpty())) {
            throw refusals.get(0);
        }
    }

    /** Warns of rows that are out of reach, and notices parents whose children have come or gone. */
    private void watch(Inheritance inheritance) {
        List<QualifiedName> own =
                inheritance.tables().stream().filter(config::owns).toList();
        warningsOf(inheritance, own, relations).forEach(this::warn);
        for (QualifiedName table : own) {

            if (sources.containsKey(table) && inheritance.hasOwnRowsOnly(table) != withOwnRowsOnly.contains(table)) {
                outdated.add(sources.get(table));
            }
        }
        withOwnRowsOnly = own.stream().filter(inheritance::hasOwnRowsOnly).collect(Collectors.toSet());
    }

    static List<Problem> warningsOf(Inheritance inheritance, List<QualifiedName> tables, Relations relations) {
        List<Problem> warnings = new ArrayList<>();
        Set<TableName> restricted = relations.restricted();
        for (QualifiedName table : tables) {
            if (restricted.contains(table.name())) {
                warnings.add(Code.LEFT_OUT.of(
                        "Table {} has row-level security, so only the rows that its policies show to this user are read; for all"
                                + " rows, connect as a user with BYPASSRLS",
                        table));
            }
        }
        if (!inheritance.unreadChildren().isEmpty()) {
            warnings.add(Code.LEFT_OUT.of(
                    "The rows of {} are not read: their parent is read without its children, since one of those is read too;"
                            + " select all children, or none",
                    listed(inheritance.unreadChildren())));
        }
        return warnings;
    }

    /** The lack of a table that the user has named is an outage. Others may come and go. */
    private void onDropped(QualifiedName table) {
        requireSteady("table " + table);
        Problem gone = Code.MISSING_TABLE
                .of(
                        "Table {} was dropped or renamed, and is not read while it is missing; restore it, or name its successor in the settings",
                        table)
                .about(Term.table(Objects.requireNonNull(sources.get(table)).topic()));
        gone.raise();
        if (config.tables.names(table) && !config.readsOnce()) {
            contact().onRetry(table, gone);
        }
        sources.remove(table);
        dropped.add(table);
    }

    private void onFound(QualifiedName table, Source source) {
        sources.put(table, source);
        if (dropped.remove(table)) {
            contact().onSuccess(table);
            Problem.of(Code.MISSING_TABLE, Term.table(source.topic())).withdraw();
            warn(Code.STALE_OFFSETS.of(
                    "Table {} is back, and continues at its offset; if it has other rows, reset that offset", table));
        }
    }

    private Contact contact() {
        return relations.session().database().contact();
    }

    private Inheritance select() {
        Map<QualifiedName, String> found = config.listTables(relations);
        if (!started && config.readsOnce()) {
            config.tables.requireMatches(found);
        }
        List<QualifiedName> all = config.tables.candidates(found);
        Inheritance inheritance = new Inheritance(config, relations, found, factory::isBegun);
        List<QualifiedName> selected = inheritance.tables();
        factory.definitions().onSearch(found, selected);
        List<String> missing = config.tables.missing(all);
        if (selected.isEmpty()) {
            String known = "the database has " + listed(all);
            if (!started && !missing.isEmpty()) {
                throw SettingException.of(
                        SourceSettings.WHITELIST,
                        "no table {}; {}; correct the name, or use {table.include.list} to wait for the table",
                        missing,
                        known);
            }
            warn(Code.MISSING_TABLE.of(
                    "No table matches the settings yet, and {}; create one, or correct the lists of tables", known));
        }
        if (!started) {
            missing.forEach(name -> warn(Code.MISSING_TABLE.of(
                    "Table {} does not exist yet; create it, or correct {table.whitelist}", Printable.line(name))));
        }
        return inheritance;
    }

    /** A table that the user has not named, and that lacks a column or a right, does not stop the others. The mode auto is for copies, and leaves out none. */
    private Optional<Source> tryOpen(
            QualifiedName table,
            Inheritance inheritance,
            Map<QualifiedName, TopicNames.Topic> topicsOfTables,
            List<KafkaException> refusals) {
        try {
            return Optional.of(open(
                    table, () -> inheritance.relationOf(table), Objects.requireNonNull(topicsOfTables.get(table))));
        } catch (SettingException | UnreadableException e) {
            if (config.tables.isByName() || config.mode == SourceConfig.Mode.AUTO) {
                throw e;
            }
            warn(Code.LEFT_OUT.of(
                    "Table {} is left out; correct this, or name it in {table.blacklist}: {}", table, Problem.from(e)));
            refusals.add(e);
            return Optional.empty();
        }
    }

    private Source open(@Nullable QualifiedName table, Supplier<Relation> relation, TopicNames.Topic topic) {
        String name = table == null ? "the query" : "table " + table;
        Database database = relations.session().database();
        try {
            return factory.open(table, relation.get(), topic);
        } catch (JdbiException e) {
            throw database.isTransient(e) ? e : new UnreadableException(name, database, e);
        } catch (ConnectException e) {
            throw new ConnectException(name + ": " + e.getMessage(), e);
        }
    }

    private void warn(Problem warning) {
        if (warnings.add(warning.toString())) {
            warning.raise();
        }
    }
}
