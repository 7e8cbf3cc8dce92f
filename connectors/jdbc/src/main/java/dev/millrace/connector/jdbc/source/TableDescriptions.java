package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.rows.connect.DefinedTable;
import dev.millrace.rows.contract.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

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
        this.definitions = new TableDefinitions(config, relations.session().database());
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

    private List<Table> all() {
        if (config.query != null) {
            return List.of(records(null, false, relations.ofQuery(config.query), config.topics.ofQuery())
                    .description());
        }
        Map<QualifiedName, String> found = config.listTables(relations);
        Inheritance inheritance = new Inheritance(config, relations, found, table -> false);
        List<QualifiedName> tables = inheritance.tables();
        definitions.onSearch(found, tables);
        Map<QualifiedName, TopicNames.Topic> topics = tableTopics.of(tables);
        List<Table> described = new ArrayList<>();
        for (QualifiedName table : tables) {
            Relation relation = inheritance.relationOf(table);
            boolean isStored = "TABLE".equals(found.get(table));
            // The first row of a view may take as long as all of them.
            boolean isEmpty = isStored && !relations.hasRow(relation, "1 = 1");
            described.add(records(table, isStored, relation, Objects.requireNonNull(topics.get(table)))
                    .description()
                    .withName(String.join(".", table.name().parts()))
                    .withMayBeEmpty(isEmpty));
        }
        return described;
    }

    private RelationRecords records(
            @Nullable QualifiedName table, boolean isStored, Relation relation, TopicNames.Topic topic) {
        ScanPlanner planner = tableTopics.planner(table, relation);
        planner.plan(Instant.EPOCH); // A task may leave out a table that this refuses.
        UnaryOperator<Schema> defined = definitions.of(table, topic.name());
        Map<String, String> types = isStored ? Map.of() : definitions.typesOf(relation, relations);
        return RelationRecords.of(planner, topic, rows -> DefinedTable.withTypeNames(defined.apply(rows), types));
    }
}
