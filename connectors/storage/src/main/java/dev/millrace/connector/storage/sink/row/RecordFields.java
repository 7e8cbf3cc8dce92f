package dev.millrace.connector.storage.sink.row;

import dev.millrace.connector.storage.text.ColumnNames;
import dev.millrace.connector.support.BadRowException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.sink.SinkRecord;

/** Returns the columns of a record that the settings choose, each under a name of its own. */
public final class RecordFields {

    private RecordFields() {}

    public static Map<String, SchemaAndValue> of(SinkRecord record, RecordColumns chosen) throws BadRowException {
        Columns columns = new Columns();
        Row row = new Row();
        chosen.read(record, columns, row);
        Map<String, SchemaAndValue> fields = byName(columns.names(), row);
        return fields.size() == columns.count() && !fields.containsKey("")
                ? fields
                : byName(ColumnNames.of(columns.names()).names(), row);
    }

    private static Map<String, SchemaAndValue> byName(List<String> names, Row row) {
        Map<String, SchemaAndValue> fields = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            fields.put(names.get(i), new SchemaAndValue(row.schema(i), row.value(i)));
        }
        return fields;
    }
}
