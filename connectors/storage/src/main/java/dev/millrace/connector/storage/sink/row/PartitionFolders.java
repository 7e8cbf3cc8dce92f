package dev.millrace.connector.storage.sink.row;

import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.connect.Fields;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
        List<String> fields, FolderValues values, @Nullable TimeFolders time) {

    boolean isEmpty() {
        return fields.isEmpty() && time == null;
    }

    /** Returns the folders of any record, with a star for each value. */
    String glob() {
        return Stream.concat(
                        fields.stream().map(field -> values.name(field) + "=*"),
                        time == null ? Stream.empty() : time.glob().stream())
                .map(folder -> folder + "/")
                .collect(Collectors.joining());
    }

    /** Returns the folders, each with a slash after it. */
    String of(SinkRecord record) throws BadRowException {
        StringBuilder folders = new StringBuilder();
        for (String field : fields) {
            String start = values.name(field) + "=";
            folders.append(start)
                    .append(values.value(start, field, find(record, field)))
                    .append('/');
        }
        for (String folder : time == null ? List.<String>of() : time.of(record)) {
            checkHidden(folder, record);
            folders.append(PathSegment.of(folder)).append('/');
        }
        return folders.toString();
    }

    private static @Nullable SchemaAndValue find(SinkRecord record, String name) throws BadRowException {
        SchemaAndValue field = Fields.find(record.value(), name);
        if (field == null
                && record.value() instanceof Struct struct
                && struct.schema().field(name.split("\\.", 2)[0]) == null) {
            throw BadRowException.of("the record has no field '{}'; check {partition.field.name}", name);
        }
        return field;
    }

    private void checkHidden(String folder, SinkRecord record) {
        int equals = folder.indexOf('=');
        SchemaAndValue field = equals < 1 ? null : Fields.find(record.value(), folder.substring(0, equals));
        if (field != null) {
            values.checkHidden(folder.substring(0, equals), folder.substring(equals + 1), field);
        }
    }
}
