package dev.millrace.connector.jdbc.source.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.source.config.SourceConfig;
import dev.millrace.connector.jdbc.source.config.SourceSettings;
import dev.millrace.connector.jdbc.source.config.TableRules;
import dev.millrace.connector.jdbc.source.log.LogOptions;
import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.connector.jdbc.source.query.Restriction.Published;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets the mode {@code auto} read each row once, though a query on a PostgreSQL table includes its partitions and the tables
 * that inherit from it. Other modes read each table as it answers, as other sources do. One thread.
 */
public final class Inheritance {

    private final SourceConfig config;
    private final Relations relations;
    private final Map<QualifiedName, String> types;
    private final Map<TableName, List<TableName>> children;
    private final Set<QualifiedName> selected;

    /** The tables of the administrator's publication, without their partitions; null without one. */
    private final @Nullable Map<TableName, Published> published;

    private @Nullable Map<QualifiedName, Set<String>> maskedTables;

    /** Searches the database for the tables to read, as if none had an offset. */
    public Inheritance(SourceConfig config, Relations relations) {
        this(config, relations, table -> false);
    }

    /** @param isBegun whether a table has an offset */
    Inheritance(SourceConfig config, Relations relations, Predicate<QualifiedName> isBegun) {
        this.config = config;
        this.relations = relations;
        this.types = relations.list(
                config.getString(SourceSettings.CATALOG_PATTERN), config.getString(SourceSettings.SCHEMA_PATTERN));
        this.children =
                config.mode == SourceConfig.Mode.AUTO ? relations.catalog().children() : Map.of();
        this.selected = new LinkedHashSet<>(config.tables.select(types));
        String publication = config.logOptions().publication();
        Map<TableName, Published> limits = publication.isEmpty()
                ? null
                : relations.session().dialect().publishedTables(relations.session(), publication);
        this.published = limits;
        if (limits != null) {
            leaveOut(List.copyOf(selected).stream().filter(table -> !limits.containsKey(table.name())));
        }
        Set<QualifiedName> partitions = new LinkedHashSet<>();
        List<QualifiedName> partitioned =
                selected.stream().filter(this::isPartitioned).toList();
        partitioned.forEach(table -> descendants(table).forEach(partitions::add));
        for (QualifiedName table : partitioned) {
            if (!partitions.contains(table)) {
                boolean byPartitions = isReadByPartitions(table, isBegun);
                leaveOut(descendants(table).filter(part -> !byPartitions || isPartitioned(part)));
                leaveOut(byPartitions ? Stream.of(table) : Stream.of());
            }
        }
        leaveOut(List.copyOf(selected).stream()
                .flatMap(this::descendants)
                .filter(child -> relations.dialect().engine().isChunk(child.name())));
    }

    private void leaveOut(Stream<QualifiedName> tables) {
        tables.filter(table -> !config.tables.names(table)).forEach(selected::remove);
    }

    /** A copy that has begun with the partitions goes on with them. */
    private boolean isReadByPartitions(QualifiedName table, Predicate<QualifiedName> isBegun) {
        boolean isNamed = config.tables.names(table);
        if (!isNamed && descendants(table).anyMatch(config.tables::excludes)) {
            return true;
        }
        return (isNamed || !isBegun.test(table))
                && descendants(table)
                        .anyMatch(part -> selected.contains(part) && !config.tables.names(part) && isBegun.test(part));
    }

    private boolean isPartitioned(QualifiedName table) {
        return Catalog.PARTITIONED.equals(types.get(table));
    }

    private Stream<QualifiedName> children(QualifiedName table) {
        return children.getOrDefault(table.name(), List.of()).stream()
                .map(child -> new QualifiedName(table.database(), child));
    }

    private Stream<QualifiedName> descendants(QualifiedName table) {
        return children(table).flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
    }

    public List<QualifiedName> tables() {
        return List.copyOf(selected);
    }

    /** Returns all tables of the database, with their types. */
    public Map<QualifiedName, String> found() {
        return types;
    }

    public Set<TableName> names() {
        return selected.stream().map(QualifiedName::name).collect(Collectors.toSet());
    }

    /** Returns whether a table is read without the rows of its children. */
    boolean hasOwnRowsOnly(QualifiedName table) {
        return !isPartitioned(table) && descendants(table).anyMatch(selected::contains);
    }

    /** Returns the tables whose rows are read neither with those of their parent nor alone, though no setting excludes them. */
    private List<QualifiedName> unreadChildren() {
        return selected.stream()
                .filter(this::hasOwnRowsOnly)
                .flatMap(this::children)
                .filter(child -> !selected.contains(child) && !config.tables.excludes(child))
                .toList();
    }

    public boolean hasRowsOfChildren(QualifiedName table) {
        return !hasOwnRowsOnly(table) && !isPartitioned(table) && children.containsKey(table.name());
    }

    /** Describes a table. Its primary key does not span its children, so it is no key if their rows repeat it. */
    Relation relationOf(QualifiedName table) {
        boolean isOwn = hasOwnRowsOnly(table);
        TableRules rules = config.rules.forAny(List.of(table));
        Published limits = published == null ? Published.WHOLE : published.get(table.name());
        if (limits == null) {
            throw SettingException.of(
                    LogOptions.PUBLICATION, "it lacks table {}; have that added, or leave it out of the tables", table);
        }
        String name = "table " + table;
        Relation relation = relations.ofTable(
                table.name(), isOwn, config.surveysValues(), columns -> rules.restrict(name, columns, limits));
        if (!config.rules.isEmpty() && !rules.hasMasks()) {
            config.rules.forAny(relatives(table)).forNone(List.of(table)).refuseRelative(name);
            if (!config.tables.names(table)) {
                config.rules.forNone(types.keySet()).refuseHeir(name, relation.columnNames());
                maskedTables()
                        .forEach((masked, columns) -> config.rules
                                .forAny(List.of(masked))
                                .refuseCopy(masked, columns, name, relation.columnNames()));
            }
        }
        PositionColumns.requireSent(config, relation, rules);
        return hasRowsOfChildren(table) && relations.repeatsKey(relation) ? relation.withoutKey() : relation;
    }

    /** Returns the columns of each table that has masks. */
    private Map<QualifiedName, Set<String>> maskedTables() {
        if (maskedTables == null) {
            maskedTables = new LinkedHashMap<>();
            for (QualifiedName table : types.keySet()) {
                Catalog.Table found = config.rules.forAny(List.of(table)).hasMasks()
                        ? relations.catalog().find(table.name(), Catalog.STORED)
                        : null;
                if (found != null) {
                    maskedTables.put(table, found.columns().keySet());
                }
            }
        }
        return maskedTables;
    }

    /** Returns the tables that have the rows of this one, and those whose rows are read with it. */
    private List<QualifiedName> relatives(QualifiedName table) {
        Stream<QualifiedName> ancestors = children.keySet().stream()
                .map(parent -> new QualifiedName(table.database(), parent))
                .filter(parent -> descendants(parent).anyMatch(table::equals));
        return Stream.concat(ancestors, hasOwnRowsOnly(table) ? Stream.of() : descendants(table))
                .toList();
    }

    /** Returns whether the records of a table have all its rows and values. */
    public boolean isUnrestricted(QualifiedName table) {
        return config.rules.forAny(List.of(table)).isEmpty()
                && (config.rules.isEmpty()
                        || config.rules.forAny(relatives(table)).isEmpty())
                && (published == null || Published.WHOLE.equals(published.get(table.name())));
    }

    /** Returns a warning for each table that has fewer rows in a mirror than a query of the source finds in it. */
    public List<Problem> warningsOfQueries(TableTopics topics) {
        return selected.stream()
                .filter(this::hasOwnRowsOnly)
                .map(table -> Code.LEFT_OUT.of(
                        "Table {} is mirrored without the rows of the tables that inherit from it, and so a view over it lacks them;"
                                + " add those tables to the view with UNION ALL, or mirror the parent alone",
                        topics.term(table)))
                .toList();
    }

    /** Returns the warnings of rows that are out of reach in some of the tables. */
    public List<Problem> warnings(List<QualifiedName> tables, TableTopics topics) {
        List<Problem> warnings = new ArrayList<>();
        Set<TableName> restricted = relations.restricted();
        for (QualifiedName table : tables) {
            if (restricted.contains(table.name())) {
                warnings.add(Code.LEFT_OUT.of(
                        "Table {} has row-level security, so only the rows that its policies show to this user are read; for all"
                                + " rows, connect as a user with BYPASSRLS",
                        topics.term(table)));
            }
        }
        List<QualifiedName> unread = unreadChildren();
        if (!unread.isEmpty()) {
            warnings.add(Code.LEFT_OUT.of(
                    "The rows of {} are not read: their parent is read without its children, since one of those is read too;"
                            + " select all children, or none",
                    TableDiscovery.listed(unread)));
        }
        return warnings;
    }
}
