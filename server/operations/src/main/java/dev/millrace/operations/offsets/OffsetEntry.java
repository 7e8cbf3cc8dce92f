package dev.millrace.operations.offsets;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.millrace.connect.worker.config.RequestRefusedException;
import java.util.List;

/** A partition with its offset, in the JSON of Kafka Connect (KIP-875). A null node stands for no offset. */
public record OffsetEntry(JsonNode partition, JsonNode offset) {
    static final String TOPIC = "kafka_topic";
    static final String PARTITION = "kafka_partition";
    static final String OFFSET = "kafka_offset";

    static JsonNode sinkPartition(String topic, int partition) {
        return JsonNodeFactory.instance.objectNode().put(TOPIC, topic).put(PARTITION, partition);
    }

    static JsonNode sinkOffset(long offset) {
        return JsonNodeFactory.instance.objectNode().put(OFFSET, offset);
    }

    static OffsetEntry none(JsonNode partition) {
        return new OffsetEntry(partition, NullNode.getInstance());
    }

    /** Returns the topic of a sink's partition. */
    public static String topicOf(JsonNode partition) {
        return partition.path(TOPIC).asText();
    }

    /** Returns a sink's partition as {@code orders-0}, and a source's as JSON. */
    public static String partitionText(JsonNode partition) {
        return partition.size() == 2 && partition.has(TOPIC)
                ? topicOf(partition) + "-" + partition.path(PARTITION)
                : partition.toString();
    }

    /** Returns a sink's offset as a number, and a source's as JSON. */
    public static String offsetText(JsonNode offset) {
        return offset.isNull() ? "none" : offset.path(OFFSET).asText(offset.toString());
    }

    /** Reads {@code {"offsets": [...]}}. The numbers of a sink get one type, so that equal values are equal nodes. */
    public static List<OffsetEntry> in(JsonNode document, boolean sink) {
        if (!document.path("offsets").isArray()) {
            throw RequestRefusedException.badRequest(
                    "the key \"offsets\" is missing: use the form that offsets get --output json prints");
        }
        return document.path("offsets")
                .valueStream()
                .map(entry -> of(entry, sink))
                .toList();
    }

    private static OffsetEntry of(JsonNode entry, boolean sink) {
        JsonNode partition = entry.path("partition");
        JsonNode offset = entry.path("offset");
        if (!(partition.isObject() || partition.isNull()) || !(offset.isObject() || offset.isNull())) {
            throw RequestRefusedException.badRequest(
                    entry + " is no offset: expected {\"partition\": {...}, \"offset\": {...} or null}");
        }
        if (!sink) {
            return new OffsetEntry(partition, offset);
        }
        if (!partition.path(TOPIC).isTextual()
                || !partition.path(PARTITION).asText().matches("\\d{1,9}")
                || !(offset.isNull() || offset.path(OFFSET).asText().matches("\\d{1,18}"))) {
            throw RequestRefusedException.badRequest(entry + " is no offset of a sink: expected " + TOPIC
                    + ", and whole numbers from 0 for " + PARTITION + " and " + OFFSET);
        }
        return new OffsetEntry(
                sinkPartition(
                        partition.path(TOPIC).asText(),
                        partition.path(PARTITION).asInt()),
                offset.isNull() ? offset : sinkOffset(offset.path(OFFSET).asLong()));
    }
}
