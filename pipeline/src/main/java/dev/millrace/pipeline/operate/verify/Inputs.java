package dev.millrace.pipeline.operate.verify;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.TableCheck;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.verify.OpenSource;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.verify.TargetRow;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;

/** Reads the rows that the targets of sinks must have: each source once for all of them, and else their topics. */
final class Inputs {

    /** So many bad records of a topic are remembered, to forget those that a later record replaces. */
    private static final int BAD_KEYS_MAX = 1_000;

    private final ConnectWorker connect;
    private final RunningWorker worker;
    private final DeployedPipeline pipeline;
    private final Pulse pulse;
    private final TableCheck descriptions;
    private final Map<String, Optional<OpenSource>> sources = new HashMap<>();

    Inputs(ConnectWorker worker, DeployedPipeline pipeline, Pulse pulse) {
        this.connect = worker;
        this.worker = worker.worker();
        this.pipeline = pipeline;
        this.pulse = pulse;
        this.descriptions = worker.tableCheck();
    }

    /** Returns the sources of a sink that can be read again. */
    List<DeployedPart> sourcesOf(DeployedPart sink) {
        return pipeline.all().stream()
                .filter(part -> mayFeed(part, sink) && open(part).isPresent())
                .toList();
    }

    /** A source that has written nothing yet has no known topics. */
    private static boolean mayFeed(DeployedPart source, DeployedPart sink) {
        return source.feeds(sink)
                || (source.wiring().outputs().isEmpty()
                        && source.pipeline() != null
                        && source.pipeline().equals(sink.pipeline()));
    }

    Optional<OpenSource> open(DeployedPart part) {
        return part.type() == ConnectorType.SOURCE
                ? sources.computeIfAbsent(part.connector(), name -> OpenSource.of(worker, part.config()))
                : Optional.empty();
    }

    /** Returns a record without values for each table that a sink's sources describe. */
    List<SinkRecord> describedTables(DeployedPart sink) {
        return sourcesOf(sink).stream()
                .flatMap(source -> descriptions.tablesFor(source.config(), sink.config()).stream())
                .toList();
    }

    void read(List<SinkCheck> sinks, SinkCheck.Rows rows) throws InterruptedException {
        Map<DeployedPart, List<SinkCheck>> readers = new LinkedHashMap<>();
        for (SinkCheck sink : sinks) {
            sink.attempt(() -> {
                chooseTopics(sink);
                sourcesOf(sink.part)
                        .forEach(source -> readers.computeIfAbsent(source, absent -> new ArrayList<>())
                                .add(sink));
            });
        }
        for (var source : readers.entrySet()) {
            pulse.step("reading " + source.getKey().connector());
            OpenSource open = open(source.getKey()).orElseThrow();
            try {
                var delivery = new Delivery(open, source.getValue(), rows);
                open.read(delivery);
                OpenSource.requireSentRowsVisible(connect, source.getKey().connector());
                if (!Collections.disjoint(
                        delivery.byTopic.keySet(), source.getKey().wiring().deadLetters())) {
                    source.getValue()
                            .forEach(sink -> sink.findings.note(
                                    source.getKey().connector() + " has malformed rows, which are not compared"));
                }
            } catch (KafkaException e) {
                source.getValue()
                        .forEach(sink -> sink.findings.fail(source.getKey().connector() + " can't be read", e));
            }
        }
        for (SinkCheck sink : sinks) {
            sink.attempt(() -> {
                List<String> cut = new ArrayList<>();
                for (String topic : sink.fromTopics) {
                    if (!readTopic(sink, topic, rows)) {
                        cut.add(topic);
                    }
                }
                addTablesWithoutRows(sink);
                cut.forEach(topic -> onLostRecords(sink, topic));
                sink.fromTopics.stream()
                        .filter(topic -> !cut.contains(topic) && !sink.tablesByTopic.containsKey(topic))
                        .forEach(topic -> onEmptyTopic(sink, topic));
                sink.findings
                        .topicsWithBadRows()
                        .forEach(topic -> sink.onPartial(topic, "they may be those that the sink refuses"));
            });
        }
    }

    private void chooseTopics(SinkCheck sink) {
        for (String topic : sink.part.wiring().inputs()) {
            List<DeployedPart> writers =
                    pipeline.all().stream().filter(part -> part.writes(topic)).toList();
            if (writers.isEmpty()
                    || !writers.stream().allMatch(writer -> open(writer).isPresent())) {
                sink.fromTopics.add(topic);
                writers.stream()
                        .filter(writer -> writer.type() == ConnectorType.SOURCE)
                        .forEach(source -> sink.findings.note("the topics of " + source.connector()
                                + " stand in for that source, which can't be read again"));
            }
        }
    }

    /** Returns whether the topic has its first records. */
    boolean readTopic(SinkCheck sink, String topic, SinkCheck.Rows rows) {
        pulse.step("reading topic " + topic);
        Map<ByteBuffer, DataException> bad = new HashMap<>();
        Set<String> histories = new HashSet<>();
        boolean isWhole = sink.topics().read(topic, record -> {
            if (sink.topics().isNew(record)) {
                return true;
            }
            try {
                sink.expect(topic, sink.sink().delivered(record), (same, delivered, row) -> {
                    if (!bad.isEmpty() && record.key() != null && row.effect() != TargetRow.Effect.ADDS) {
                        bad.remove(ByteBuffer.wrap(record.key()));
                    }
                    if (row.effect() == TargetRow.Effect.ADDS && !Mirror.isKeyless(delivered)) {
                        histories.add(row.layout().table());
                    }
                    rows.accept(sink, delivered, row);
                });
            } catch (DataException e) {
                if (record.key() == null || bad.size() >= BAD_KEYS_MAX) {
                    sink.findings.onBadRow(topic, e);
                } else {
                    bad.put(ByteBuffer.wrap(record.key()), e);
                }
            }
            pulse.onRow();
            return true;
        });
        bad.values().forEach(cause -> sink.findings.onBadRow(topic, cause));
        if (!histories.isEmpty() && worker.cluster().mayBeCompacted(topic)) {
            histories.forEach(table -> sink.partial.put(table, "topic " + topic + " is compacted"));
        }
        return isWhole;
    }

    private static void onLostRecords(SinkCheck sink, String topic) {
        if (sink.tablesByTopic.isEmpty()) {
            sink.findings.fail("topic " + topic + " has lost all its rows: verify again after new ones", null);
        }
        sink.findings.note("topic " + topic + " has lost its first records, whose rows are not compared");
        sink.onPartial(topic, "topic " + topic + " has lost its first records");
    }

    /** The topic may have been deleted and made again. So it confirms only an empty table, and lets no repair empty one. */
    private void onEmptyTopic(SinkCheck sink, String topic) {
        String cause = "topic " + topic + " has no rows";
        String table = sink.plannedTable(topic).orElse(null);
        if (table == null) {
            sink.findings.note(cause + ", so its target is not compared");
        } else if (sink.wants(table) && sink.sink().target().isReplacing(topic)) {
            sink.onReplacing(table);
        } else if (sink.wants(table)
                && !sink.tables().contains(table)
                && !sink.findings.topicsWithBadRows().contains(topic)
                && sink.hasRows(table, pulse)
                && sink.firstTable(topic).isEmpty()) { // Its first rows may just have come.
            sink.findings.fail(cause + ", but " + table + " has some: fill that topic, or empty that table", null);
        }
    }

    /** The target of an empty table must be empty too. That of a dropped one stays as it is. */
    private void addTablesWithoutRows(SinkCheck sink) {
        Set<String> silent = new TreeSet<>(sink.part.wiring().inputs());
        silent.removeAll(sink.fromTopics);
        silent.removeAll(sink.findings.topicsWithBadRows());
        silent.removeAll(sink.tablesByTopic.keySet());
        if (!silent.isEmpty()) {
            describedTables(sink.part).stream()
                    .filter(table -> silent.remove(table.originalTopic()))
                    .forEach(table -> sink.onTable(
                            table.originalTopic(), sink.sink().target().table(table)));
        }
        silent.forEach(topic -> sink.firstTable(topic)
                .filter(sink::wants)
                .ifPresentOrElse(table -> onVanished(sink, topic, table), () -> noteUnknown(sink, topic)));
    }

    /** A source without any row may be a folder that is not mounted. That neither confirms a target, nor lets a repair empty it. */
    private void onVanished(SinkCheck sink, String topic, String table) {
        String cause = "the source has no rows for " + topic;
        if (sink.tables().contains(table)) {
            sink.partial.put(table, cause);
        } else if (sink.tablesByTopic.isEmpty()
                || sourcesOf(sink.part).stream()
                        .anyMatch(source -> source.writes(topic)
                                && source.wiring().outputs().size() == 1)) {
            if (sink.hasRows(table, pulse)) {
                sink.findings.fail(
                        cause + ", but " + table + " has some: restore the source, or empty that table", null);
            }
        } else {
            noteUnknown(sink, topic);
        }
    }

    private static void noteUnknown(SinkCheck sink, String topic) {
        sink.findings.note(
                "the source has neither rows nor a known table for " + topic + ", so its target is not compared");
    }

    /** Passes the rows of a source to the sinks that read their topics. */
    private final class Delivery implements OpenSource.Reader {
        private final OpenSource source;
        private final List<SinkCheck> sinks;
        private final SinkCheck.Rows rows;
        private final Map<String, List<SinkCheck>> byTopic = new HashMap<>();

        Delivery(OpenSource source, List<SinkCheck> sinks, SinkCheck.Rows rows) {
            this.source = source;
            this.sinks = sinks;
            this.rows = rows;
        }

        private List<SinkCheck> readers(String topic) {
            return byTopic.computeIfAbsent(
                    topic,
                    absent -> sinks.stream()
                            .filter(sink -> sink.part.reads(topic) && !sink.fromTopics.contains(topic))
                            .toList());
        }

        @Override
        public void onRow(SourceRecord row) {
            for (SinkCheck sink : readers(row.topic())) {
                sink.attempt(() -> deliver(sink, row));
            }
            pulse.onRow();
        }

        private void deliver(SinkCheck sink, SourceRecord row) {
            try {
                if (!sink.tablesByTopic.containsKey(row.topic()) && sink.sink().needsTopic(row, source)) {
                    sink.findings.note("topic " + row.topic()
                            + " stands in for its source: the rows depend on its offsets or timestamps");
                    sink.fromTopics.add(row.topic());
                    byTopic.remove(row.topic());
                } else {
                    sink.expect(row.topic(), sink.sink().delivered(row, source), rows);
                }
            } catch (DataException e) {
                sink.findings.onBadRow(row.topic(), e);
            }
        }

        @Override
        public void onBadRow(String topic, DataException cause) {
            readers(topic).forEach(sink -> sink.findings.onBadRow(topic, cause));
        }

        @Override
        public void onPoll() {
            pulse.show();
        }
    }
}
