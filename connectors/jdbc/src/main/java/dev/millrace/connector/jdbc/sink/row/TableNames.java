package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.sql.TableName;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Names the tables of topics.
 *
 * @param format for all topics that are not mapped, with {@code ${topic}} in it
 * @param mapping tables of single topics
 * @param normalize whether a topic's name has an underscore for each character that is no letter, digit or underscore
 */
public record TableNames(String format, Map<String, String> mapping, boolean normalize) {

    private static final Pattern SPECIAL = Pattern.compile("[^a-zA-Z0-9_]");

    public TableNames {
        mapping = Map.copyOf(mapping);
    }

    public TableName of(String topic) {
        String mapped = mapping.get(topic);
        if (mapped != null) {
            return TableName.of(mapped, topic);
        }
        return TableName.of(format, normalize ? SPECIAL.matcher(topic).replaceAll("_") : topic);
    }
}
