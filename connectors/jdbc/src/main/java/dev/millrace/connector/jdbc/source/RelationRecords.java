package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.connector.jdbc.source.row.RowReader;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.contract.Table;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.Schema;

/** The way from the rows of one relation to its records. */
record RelationRecords(ScanPlanner planner, TopicNames.Topic topic, RowReader reader, RecordFactory factory) {

    static RelationRecords of(ScanPlanner planner, TopicNames.Topic topic, TableDefinitions definitions) {
        return of(planner, topic, definitions.of(planner.table(), topic.name()));
    }

    /** @param described adds the table's definitions to a schema */
    static RelationRecords of(ScanPlanner planner, TopicNames.Topic topic, UnaryOperator<Schema> described) {
        SourceConfig config = planner.config();
        Relation relation = planner.relation();
        // A schema registry would refuse the field of a later column that is NOT NULL.
        boolean relaxes = config.mode == SourceConfig.Mode.AUTO && config.isIncremental();
        boolean enforcesTypes = !config.connection.dialect().mixesTypes();
        boolean readsAsStored = !enforcesTypes && config.getBoolean(SourceSettings.MIXED_TYPES);
        TableName table = relation.table();
        RowReader reader = new RowReader(
                table == null ? null : TableName.in(table.schema(), topic.rowName()),
                planner.keyColumns(),
                config.connection.dialect(),
                config.types,
                relaxes,
                readsAsStored,
                described);
        // For other targets, the first row is a better guess than a type that SQLite does not enforce.
        boolean defines = config.getBoolean(SourceSettings.TABLE_DEFINITIONS) && (enforcesTypes || readsAsStored);
        return new RelationRecords(
                planner,
                topic,
                reader,
                new RecordFactory(topic, planner.recordKey(), defines ? reader::declaredSchema : null));
    }

    /** Returns the schema of the rows whose values fit their columns. */
    Schema schema() {
        return reader.schemaOf(planner.relation().columns());
    }

    Table description() {
        Schema rows = schema();
        RecordKeys keys = new RecordKeys(planner.recordKey());
        Table table = new Table(topic.name(), keys.schemaFor(rows), rows);
        keys.addName(table.record().headers());
        if (topic.table() != null) {
            table.record().headers().add(topic.table());
        }
        return table;
    }
}
