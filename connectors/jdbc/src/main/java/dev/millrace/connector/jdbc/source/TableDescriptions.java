package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.source.config.SourceConfig;
import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.connector.jdbc.source.table.Inheritance;
import dev.millrace.connector.jdbc.source.table.RelationRecords;
import dev.millrace.connector.jdbc.source.table.ScanPlanner;
import dev.millrace.connector.jdbc.source.table.SourceRelation;
import dev.millrace.connector.jdbc.source.table.TableDefinitions;
import dev.millrace.connector.jdbc.source.table.TableTopics;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.DefinedTable;
import dev.millrace.rows.contract.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** Describes the records that a source writes, and reads none of them. */
public final class TableDescriptions {

    private final SourceConfig config;
    private final Relations relations;
    private final TableTopics tableTopics;
    private final TableDefinitions definitions;

    private TableDescriptions(SourceConfig config, Relations relations, OffsetStorageReader offsets) {
        this.tableTopics = new TableTopics(config, relations, offsets);
        this.config = config;
        this.relations = relations;
        this.definitions = new TableDefinitions(config, relations.database());
    }

    /**
     * Describes each table, or the query.
     *
     * @throws org.apache.kafka.common.config.ConfigException when the database can't be read, or a table does not fit the settings
     */
    public static List<Table> of(Map<String, String> settings, OffsetStorageReader offsets) {
        SourceConfig config = new SourceConfig(settings);
        List<Table> described = new ArrayList<>();
        config.connection.check(
                false,
                database ->
                        described.addAll(new TableDescriptions(config, config.relationsOf(database), offsets).all()));
        return described;
    }

    /** See {@link dev.millrace.rows.contract.TableSource#storedBytes}. */
    public static long storedBytes(Map<String, String> settings) {
        SourceConfig config = new SourceConfig(settings);
        var bytes = new AtomicLong();
        if (config.query == null) {
            config.connection.check(false, database -> {
                Relations relations = config.relationsOf(database);
                new Inheritance(config, relations)
                        .names()
                        .forEach(table -> bytes.addAndGet(relations.storedBytes(table)));
            });
        }
        return bytes.get();
    }

    private List<Table> all() {
        if (config.query != null) {
            return List.of(describe(tableTopics.ofQuery(config.query), false));
        }
        var inheritance = new Inheritance(config, relations);
        definitions.onSearch(inheritance);
        return tableTopics.of(inheritance).stream()
                .map(source ->
                        describe(source, "TABLE".equals(inheritance.found().get(source.table()))))
                .toList();
    }

    /** Leaves out the facts about masked columns. */
    private static Map<String, String> ofPlainColumns(Map<String, String> facts, Relation relation) {
        Map<String, String> kept = new HashMap<>(facts);
        kept.keySet().removeAll(relation.restriction().withheld());
        kept.keySet().removeAll(relation.restriction().hashed());
        return kept;
    }

    private Table describe(SourceRelation source, boolean isStored) {
        ScanPlanner planner = tableTopics.planner(source);
        planner.plan(Instant.EPOCH); // A task may leave out a table that this refuses.
        Relation relation = planner.relation();
        UnaryOperator<Schema> defined = definitions.of(source, relation.restriction());
        Map<String, String> types = ofPlainColumns(
                isStored ? Map.of() : definitions.typesOf(source.subject(), relation, relations), relation);
        var records =
                RelationRecords.of(planner, source, rows -> DefinedTable.withTypeNames(defined.apply(rows), types));
        records.requireFittingFilter();
        Table table = records.factory()
                .describe(records.schema())
                .withCollations(
                        ofPlainColumns(definitions.collationsOf(source.subject(), relation, relations), relation));
        TableName name = relation.table();
        // The first row of a view may take as long as all of them.
        boolean isEmpty = isStored && !relations.hasRow(relation, "1 = 1");
        return name == null
                ? table
                : table.withName(String.join(".", name.parts())).withMayBeEmpty(isEmpty);
    }
}
