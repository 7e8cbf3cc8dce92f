package dev.millrace.connector.storage.sink.row;

import dev.millrace.connector.values.Fields;
import dev.millrace.connector.values.ValueException;
import dev.millrace.connector.values.ValueText;
import java.util.List;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Names the folders of a record as Hive does, such as {@code country=DE/day=2026-03-01/}.
 *
 * @param time null for no folders by time
 */
public record PartitionFolders(
        List<String> fields, ValueText text, @Nullable TimeFolders time) {

    /** The value that warehouses read as null. */
    public static final String NULL = "__HIVE_DEFAULT_PARTITION__";

    boolean isEmpty() {
        return fields.isEmpty() && time == null;
    }

    /** Returns the folders, each with a slash after it. */
    String of(SinkRecord record) throws RecordException {
        StringBuilder folders = new StringBuilder();
        for (String field : fields) {
            folders.append(escaped(field))
                    .append('=')
                    .append(value(record, field))
                    .append('/');
        }
        return time == null
                ? folders.toString()
                : folders.append(time.of(record)).toString();
    }

    private String value(SinkRecord record, String name) throws RecordException {
        SchemaAndValue field = Fields.find(record.value(), name);
        if (field == null
                && record.value() instanceof Struct struct
                && struct.schema().field(name.split("\\.", 2)[0]) == null) {
            throw new RecordException("the record has no field '" + name + "'; check partition.field.name");
        }
        try {
            return field == null || field.value() == null ? NULL : escaped(text.of(field.schema(), field.value()));
        } catch (ValueException e) {
            throw new RecordException(name, e);
        }
    }

    private static String escaped(String text) {
        return text.isEmpty() ? text : PathSegment.withoutEquals(text);
    }
}
