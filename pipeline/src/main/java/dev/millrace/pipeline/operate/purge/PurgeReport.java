package dev.millrace.pipeline.operate.purge;

import dev.millrace.connect.task.error.ReplayRecords;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.deployment.Footprints;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.graph.DeadLetterTopics;
import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.rows.connect.Mirror;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Words one purge: a line for each kind of thing that goes, and for each reason to keep some. The figures have all names. */
final class PurgeReport {

    /** @param subject a connector, or a kind of data */
    record Failure(String subject, String error) {}

    private final boolean dryRun;
    private final List<String> lines = new ArrayList<>();
    private final List<String> destroyed = new ArrayList<>();
    private final Map<String, Object> figures = new LinkedHashMap<>();

    PurgeReport(boolean dryRun) {
        this.dryRun = dryRun;
    }

    OperationReport of(
            List<String> present,
            Remains remains,
            Ownership ownership,
            SchemaCleanup schemas,
            List<String> notes,
            List<Failure> failures) {
        Predicate<Remains.Part> isReset = part -> part.isSource()
                && failures.stream().noneMatch(failure -> failure.subject().equals(part.connector()));
        deleted("parts", "", "part", present, present);
        deleted("topics", "", "topic", ownership.topics, folded(ownership.topics, ownership));
        deleted("groups", "", "group", ownership.groups, ownership.groups);
        deleted("subjects", "", "subject", schemas.subjects, List.of("the schemas of its topics"));
        deleted(
                "offsets",
                "the offsets of ",
                "source",
                remains.names(isReset),
                remains.parts().stream()
                        .filter(isReset)
                        .map(part -> part
                                + (dryRun && Mirror.isEnabled(part.config())
                                        ? " (with any replication slot and publication that it has made)"
                                        : ""))
                        .toList());
        deleted("state", "the local state of ", "application", ownership.applications, ownership.applications);
        if (lines.isEmpty() && failures.isEmpty()) {
            lines.add("nothing is left to delete");
        }
        kept("keptTopics", "topic", ownership.keptTopics);
        kept("keptGroups", "group", ownership.keptGroups);
        kept("keptSubjects", "subject", schemas.kept);
        remains.parts().forEach(part -> lines.addAll(warnings(part, ownership)));
        lines.addAll(notes);
        failures.stream()
                .distinct()
                .forEach(failure ->
                        lines.add("failed: " + failure.subject() + ": " + failure.error() + "; then repeat the purge"));
        return new OperationReport(
                dryRun || failures.isEmpty(),
                lines,
                List.of(),
                figures,
                dryRun && !destroyed.isEmpty() ? "delete " + String.join(", ", destroyed) : null);
    }

    private void deleted(String key, String prefix, String noun, Collection<String> names, Collection<String> shown) {
        figures.put(key, List.copyOf(names));
        if (!names.isEmpty()) {
            String things = prefix + Plural.of(names.size(), noun);
            destroyed.add(things);
            lines.add((dryRun ? "delete " : "deleted ") + things + ": " + String.join(", ", shown));
        }
    }

    /** Counts the topics whose names the user has not chosen. */
    private static List<String> folded(Set<String> topics, Ownership ownership) {
        List<String> shown = new ArrayList<>();
        Map<String, Integer> counts = new TreeMap<>();
        for (String topic : topics) {
            (ReplayRecords.isTopic(topic)
                            ? Optional.of("for replays")
                            : ownership.applicationOf(topic).map(id -> "internal of " + id))
                    .ifPresentOrElse(kind -> counts.merge(kind, 1, Integer::sum), () -> shown.add(topic));
        }
        counts.forEach((kind, count) -> shown.add(count + " " + kind));
        return shown;
    }

    private void kept(String key, String noun, Map<String, String> reasons) {
        figures.put(key, reasons);
        Map<String, String> byReason = new TreeMap<>();
        reasons.forEach((name, reason) -> byReason.merge(reason, name, (first, next) -> first + ", " + next));
        byReason.forEach(
                (reason, names) -> lines.add((dryRun ? "keep " : "kept ") + noun + " " + names + ": " + reason));
    }

    private static List<String> warnings(Remains.Part part, Ownership ownership) {
        List<String> lines = new ArrayList<>();
        Map<String, String> config = part.config();
        String plugin = config.getOrDefault(ConnectorDefinition.CONNECTOR_CLASS, "");
        String start = "warning: " + part;
        if (!config.isEmpty()
                && part.footprint().written().stream()
                        .anyMatch(topic -> ownership.keptTopics.containsKey(topic)
                                && !DeadLetterTopics.of(config).contains(topic))) {
            lines.add(
                    start
                            + " has written a topic that stays, and a new apply adds its records again: millrace topics delete removes a topic");
        }
        if (Footprints.usesOtherBrokers(config)) {
            lines.add(start + " names its own brokers, so its topics and groups stay: delete them there");
        }
        if (config.values().stream().anyMatch(value -> value.endsWith("RecordNameStrategy"))) {
            lines.add(start + " names subjects after records, so they stay: millrace schemas delete removes them");
        }
        if (plugin.equals("io.debezium.connector.postgresql.PostgresConnector")) {
            lines.add(start
                    + " leaves Debezium's slot, which keeps the database's log: run SELECT pg_drop_replication_slot('"
                    + config.getOrDefault("slot.name", "debezium") + "')");
        }
        return lines;
    }
}
