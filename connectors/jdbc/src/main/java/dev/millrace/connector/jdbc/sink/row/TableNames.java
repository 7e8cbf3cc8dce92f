package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.TableHeader;
import dev.millrace.rows.contract.problem.Code;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Derives the name of a table from the name of a topic.
 *
 * @param format the table name for all topics that are not in {@code mapping}; {@code ${topic}} in it stands for the topic's name
 * @param mapping the table names for individual topics, by topic
 * @param normalize whether each character of a topic's name that is not an ASCII letter, digit or underscore is replaced with an underscore
 * @param split whether the dots in a topic's name separate catalog, schema and table
 */
public record TableNames(String format, Map<String, String> mapping, boolean normalize, boolean split) {

    private static final Pattern SPECIAL = Pattern.compile("[^a-zA-Z0-9_]");

    public TableNames {
        mapping = Map.copyOf(mapping);
    }

    /** Returns a record's table. For a topic that is not in {@code mapping}, a name in the record's {@link TableHeader} takes the place of the topic's name. */
    public TableName of(SinkRecord record) {
        String given = TableHeader.of(record);
        return given == null || mapping.containsKey(record.topic()) ? of(record.topic()) : TableName.of(format, given);
    }

    /** Returns the table name that {@code mapping} or {@code format} gives a topic, without normalizing or splitting it, and ignoring any transform. */
    public String spelling(String topic) {
        return mapping.getOrDefault(topic, format).replace("${topic}", topic);
    }

    public TableName of(String topic) {
        String mapped = mapping.get(topic);
        if (mapped != null) {
            return TableName.of(mapped, topic);
        }
        String name = normalize ? SPECIAL.matcher(topic).replaceAll("_") : topic;
        try {
            return TableName.of(split ? format.replace("${topic}", name) : format, name);
        } catch (IllegalArgumentException e) {
            throw Code.INVALID_SETTING
                    .of(
                            "topic {} names no table: {}; set {table.name.format}, or {table.name.split=false}",
                            topic,
                            e.getMessage())
                    .toException(e);
        }
    }
}
