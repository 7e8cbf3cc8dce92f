package dev.millrace.operations.offsets;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connect.worker.config.RequestRefusedException;
import java.util.List;

/** Selects partitions of a sink. An empty list selects all. */
public record PartitionChoice(List<String> topics, List<Integer> partitions) {
    public boolean isAll() {
        return topics.isEmpty() && partitions.isEmpty();
    }

    List<JsonNode> in(Positions present) {
        if (isAll()) {
            return List.copyOf(present.offsets().keySet());
        }
        requireSink(present);
        if (present.ranges() == null && !topics.isEmpty() && !partitions.isEmpty()) {
            // Kafka Connect lists only partitions that have an offset.
            return topics.stream()
                    .flatMap(topic -> partitions.stream().map(number -> OffsetEntry.sinkPartition(topic, number)))
                    .distinct()
                    .toList();
        }
        return narrow(
                narrow(List.copyOf(present.offsets().keySet()), "--topic", OffsetEntry.TOPIC, topics),
                "--partition",
                OffsetEntry.PARTITION,
                partitions.stream().map(String::valueOf).toList());
    }

    /** Leaves out partitions that only an earlier config has read. */
    List<JsonNode> readBySink(Positions present) {
        requireSink(present);
        List<JsonNode> chosen = in(present).stream()
                .filter(partition -> present.ranges() == null || present.range(partition) != null)
                .toList();
        if (chosen.isEmpty()) {
            throw RequestRefusedException.badRequest("no partition of the sink is known: "
                    + (present.ranges() == null ? "pass --topic and --partition" : "check that its topics exist"));
        }
        return chosen;
    }

    private static List<JsonNode> narrow(List<JsonNode> known, String option, String field, List<String> wanted) {
        for (String value : wanted) {
            if (known.stream()
                    .noneMatch(partition -> partition.path(field).asText().equals(value))) {
                throw RequestRefusedException.badRequest(
                        option + " " + value + " matches no partition of the sink: offsets get lists them");
            }
        }
        return known.stream()
                .filter(partition -> wanted.isEmpty()
                        || wanted.contains(partition.path(field).asText()))
                .toList();
    }

    private static void requireSink(Positions present) {
        if (!present.sink()) {
            throw RequestRefusedException.badRequest(
                    "a source defines its own partitions and offsets: edit the result of offsets get --output json and pass it with --file, or reset all");
        }
    }
}
