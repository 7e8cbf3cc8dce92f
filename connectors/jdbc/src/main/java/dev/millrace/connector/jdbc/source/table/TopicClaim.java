package dev.millrace.connector.jdbc.source.table;

import dev.millrace.connector.jdbc.source.config.OffsetFormat;
import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.List;
import java.util.Map;

/**
 * A table's hold on a topic, as a source offset stores it.
 *
 * @param spelling the topic's name without the prefix
 * @param first the table that the topic was chosen for
 * @param holder the table that writes it. It is another one after a change of the letter case, or after a move of a table that the settings name
 * @param key the columns of a mirrored table's last primary key; else empty
 */
record TopicClaim(String spelling, TableName first, TableName holder, List<String> key) {

    static TopicClaim of(Map<String, ?> offset) {
        return new TopicClaim(
                String.valueOf(offset.get("topic")),
                new TableName(OffsetFormat.split(offset.get("first"))),
                new TableName(OffsetFormat.split(offset.get("table"))),
                OffsetFormat.split(offset.get("key")));
    }

    Map<String, ?> offset() {
        return Map.of(
                "topic",
                spelling,
                "first",
                OffsetFormat.join(first.parts()),
                "table",
                OffsetFormat.join(holder.parts()),
                "key",
                OffsetFormat.join(key));
    }

    TopicClaim with(QualifiedName table, List<String> otherKey) {
        return new TopicClaim(spelling, first, table.name(), otherKey);
    }
}
