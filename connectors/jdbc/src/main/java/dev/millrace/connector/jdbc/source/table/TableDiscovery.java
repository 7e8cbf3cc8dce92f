package dev.millrace.connector.jdbc.source.table;

import dev.millrace.connector.jdbc.source.config.SourceConfig;
import dev.millrace.connector.jdbc.source.config.SourceSettings;
import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/** Keeps a task's scans in step with the tables of the database. Reading thread only. */
public final class TableDiscovery {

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

    public TableDiscovery(SourceConfig config, Relations relations, ScanFactory factory) {
        this.config = config;
        this.relations = relations;
        this.factory = factory;
    }

    /** Returns the sources, parents before their children. */
    public List<Source> sources() {
        return ordered;
    }

    /** Returns the topics of the sources, also of empty ones. Any thread. */
    public List<String> topics() {
        return topics;
    }

    /** Adds new tables and removes dropped ones. The first search refuses settings with which no table can be read. */
    public void refresh() {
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
            sources.put(null, open(factory.topics().ofQuery(config.query)));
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
    public void reopen(Source source) {
        requireSteady(source.name());
        outdated.add(source);
        refresh();
    }

    /** A mirror would take the unread rows for deleted ones. */
    private void requireSteady(Object name) {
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
        List<Term> finished =
                ordered.stream().filter(Source::isFinished).map(Source::name).toList();
        if (!finished.isEmpty()) {
            warn(Code.LEFT_OUT.of(
                    "Not read again, since an earlier run has copied all rows: {}; for later changes, make it a mirror, set"
                            + " a cursor, or empty the targets and {start-again}",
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

    /** Lists the first tables. Those that are terms stay terms. */
    public static Text listed(List<?> tables) {
        Object[] parts = tables.stream()
                .limit(LISTED_TABLES_MAX)
                .flatMap(table -> Stream.of(", ", table))
                .skip(1)
                .toArray();
        return Text.of("[", Text.of(parts), tables.size() > LISTED_TABLES_MAX ? "] and more" : "]");
    }

    private void refreshTables() {
        Inheritance inheritance = select();
        List<SourceRelation> selected = factory.topics().of(inheritance);
        watch(inheritance);
        Set<@Nullable QualifiedName> gone = new LinkedHashSet<>(sources.keySet());
        inheritance.tables().forEach(gone::remove);
        gone.forEach(table -> onDropped(Objects.requireNonNull(table)));
        List<KafkaException> refusals = new ArrayList<>();
        for (SourceRelation each : selected) {
            QualifiedName table = Objects.requireNonNull(each.table());
            if (config.reads(table) && needsOpening(table)) {
                tryOpen(each, refusals).ifPresentOrElse(source -> onFound(table, source), () -> sources.remove(table));
            }
        }
        if (!started
                && sources.isEmpty()
                && !refusals.isEmpty()
                && selected.stream().allMatch(each -> tryOpen(each, refusals).isEmpty())) {
            throw refusals.get(0);
        }
    }

    /** Warns of rows that are out of reach, and notices parents whose children have come or gone. */
    private void watch(Inheritance inheritance) {
        List<QualifiedName> own =
                inheritance.tables().stream().filter(config::owns).toList();
        inheritance.warnings(own, factory.topics()).forEach(this::warn);
        for (QualifiedName table : own) {

            if (sources.containsKey(table) && inheritance.hasOwnRowsOnly(table) != withOwnRowsOnly.contains(table)) {
                outdated.add(sources.get(table));
            }
        }
        withOwnRowsOnly = own.stream().filter(inheritance::hasOwnRowsOnly).collect(Collectors.toSet());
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
            relations.database().contact().onRetry(table, gone);
        }
        sources.remove(table);
        dropped.add(table);
    }

    private void onFound(QualifiedName table, Source source) {
        sources.put(table, source);
        if (dropped.remove(table)) {
            relations.database().contact().onSuccess(table);
            Problem.of(Code.MISSING_TABLE, Term.table(source.topic())).withdraw();
            warn(Code.STALE_OFFSETS.of(
                    "Table {} is back, and continues at its offset; if it has other rows, reset that offset",
                    factory.topics().term(table)));
        }
    }

    private Inheritance select() {
        Inheritance inheritance = new Inheritance(config, relations, factory::isBegun);
        Map<QualifiedName, String> found = inheritance.found();
        if (!started && config.readsOnce()) {
            config.tables.requireMatches(found);
        }
        List<QualifiedName> all = config.tables.candidates(found);
        List<QualifiedName> selected = inheritance.tables();
        factory.definitions().onSearch(inheritance);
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
                    "Table {} does not exist yet; create it, or correct {table.whitelist}",
                    Term.table(name).as(Printable.line(name)))));
        }
        return inheritance;
    }

    /** A table that the user has not named, and that lacks a column or a right, does not stop the others. The mode auto is for copies, and leaves out none. */
    private Optional<Source> tryOpen(SourceRelation source, List<KafkaException> refusals) {
        try {
            return Optional.of(open(source));
        } catch (SettingException | UnreadableException e) {
            if (config.tables.isByName() || config.mode == SourceConfig.Mode.AUTO) {
                throw e;
            }
            warn(Code.LEFT_OUT.of(
                    "Table {} is left out; correct this, or name it in {table.blacklist}: {}",
                    source.subject().as(String.valueOf(source.table())),
                    Problem.from(e)));
            refusals.add(e);
            return Optional.empty();
        }
    }

    private Source open(SourceRelation source) {
        try {
            return factory.open(source);
        } catch (JdbiException | ConnectException e) {
            throw UnreadableException.about(source.subject(), relations.database(), e);
        }
    }

    private void warn(Problem warning) {
        if (warnings.add(warning.toString())) {
            warning.raise();
        }
    }
}
