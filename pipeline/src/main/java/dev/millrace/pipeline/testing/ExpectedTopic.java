package dev.millrace.pipeline.testing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The records that a test expects in an output topic. Only the parts that a record names are compared.
 *
 * @param asTable whether they are the last record of each key, in any order; else they are all records, in their order
 */
record ExpectedTopic(String topic, TestNode place, List<JsonNode> records, boolean asTable) {

    private static final List<String> PARTS = List.of("key", "value", "timestamp", "headers");

    static ExpectedTopic read(String topic, TestNode list, boolean asTable) {
        List<JsonNode> records = new ArrayList<>();
        for (TestNode record : list.list()) {
            Map<String, TestNode> parts = record.map(PARTS);
            if (parts.isEmpty()) {
                throw record.error("the record is empty: give its key or value");
            }
            ObjectNode json = (ObjectNode) record.json();
            Optional.ofNullable(parts.get("timestamp"))
                    .ifPresent(timestamp -> json.put("timestamp", TestData.timestampMs(timestamp)));
            records.add(json);
        }
        return new ExpectedTopic(topic, list, records, asTable);
    }

    /** Returns the differences to a topic's records; none if they are as expected. */
    List<String> differences(List<JsonNode> actual) {
        return asTable ? inAnyOrder(table(actual)) : inOrder(actual);
    }

    private List<String> inOrder(List<JsonNode> actual) {
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < Math.max(records.size(), actual.size()); i++) {
            String subject = topic + ", record " + (i + 1) + ": ";
            if (i >= actual.size()) {
                differences.add(subject + "missing " + records.get(i));
            } else if (i >= records.size()) {
                differences.add(subject + "unexpected " + shown(actual.get(i)));
            } else {
                Differences.ofParts(records.get(i), actual.get(i)).forEach(line -> differences.add(subject + line));
            }
        }
        return differences;
    }

    /** A tombstone deletes its row. Each record without a key is a row. */
    private static List<JsonNode> table(List<JsonNode> records) {
        Map<Object, JsonNode> rows = new LinkedHashMap<>();
        for (JsonNode record : records) {
            Object key = record.path("key").isNull() ? new Object() : record.path("key");
            if (record.path("value").isNull()) {
                rows.remove(key);
            } else {
                rows.put(key, record);
            }
        }
        return new ArrayList<>(rows.values());
    }

    private List<String> inAnyOrder(List<JsonNode> rows) {
        List<JsonNode> unmatched = new ArrayList<>();
        // A record that names more parts chooses first: a less exact one could take its row.
        for (JsonNode record : records.stream()
                .sorted(Comparator.comparingInt(JsonNode::size).reversed())
                .toList()) {
            if (take(rows, row -> Differences.ofParts(record, row).isEmpty()).isEmpty()) {
                unmatched.add(record);
            }
        }
        List<String> differences = new ArrayList<>();
        for (JsonNode record : unmatched) {
            JsonNode key = record.path("key");
            take(rows, row -> Differences.of("key", key, row.path("key")).isEmpty())
                    .ifPresentOrElse(
                            row -> Differences.ofParts(record, row)
                                    .forEach(line -> differences.add(topic + ", key " + key + ": " + line)),
                            () -> differences.add(topic + ": missing " + record));
        }
        rows.forEach(row -> differences.add(topic + ": unexpected " + shown(row)));
        return differences;
    }

    private static Optional<JsonNode> take(List<JsonNode> rows, Predicate<JsonNode> wanted) {
        Optional<JsonNode> row = rows.stream().filter(wanted).findFirst();
        row.ifPresent(rows::remove);
        return row;
    }

    private static String shown(JsonNode record) {
        return "{\"key\":" + record.path("key") + ",\"value\":" + record.path("value") + "}";
    }
}
