package dev.millrace.sql.translate;

import static java.util.Objects.requireNonNull;

import dev.millrace.sql.expression.Evaluator;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Index;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.topic.RowFormat;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.TimestampExtractor;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.RowTimes;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.stage.Relation;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/**
 * Reads each topic once. If the plan has state in one partition, all rows are gathered in one task, whatever the partitions of their topics.
 * Every commit then has the result of the whole query, and while one thread runs the job, no row passes an internal topic.
 */
final class ScanTranslator {

    /** A time this far after its record was written is wrong in any zone. It would close all windows. */
    private static final long AHEAD_MS_MAX = Duration.ofDays(1).toMillis();

    private final Translation translation;
    private final Map<Table, Relation> byTable = new LinkedHashMap<>();

    /** The key's columns of each table in which joins look rows up. */
    private final Map<Table, int[]> indexKeys = new HashMap<>();

    ScanTranslator(Translation translation, StreamsBuilder builder, RowFormat format) {
        this.translation = translation;
        QueryPlan plan = translation.plan;
        plan.tables().forEach(table -> byTable.put(table, read(table, builder, format)));
        for (Node node : plan.nodes()) {
            if (node instanceof Index(Node.Scan scan, var keys, boolean stored) && !stored) {
                indexKeys.put(scan.table(), Translation.array(keys));
            }
        }
        if (plan.partitions() == 1
                && (plan.nodes().stream().anyMatch(this::hasState)
                        || plan.views().stream().anyMatch(view -> view.result().changing()))) {
            Map<String, List<Table>> byTopic = byTable.keySet().stream()
                    .collect(Collectors.groupingBy(this::gatheredIn, TreeMap::new, Collectors.toList()));
            byTopic.forEach(this::gather);
        }
        byTable.replaceAll(
                (table, rows) -> table.changing() ? rows.then("rows of " + table.name(), upsert(table)) : rows);
    }

    /** In one partition, the result's step holds back the end of the same task. A table that is looked up must not delay the events. */
    private RelationStep.Upsert upsert(Table table) {
        boolean holdsResults = translation.plan.partitions() > 1 && !translation.times.goesFirst(table);
        return new RelationStep.Upsert(
                translation.state("table"), table.columns().size(), holdsResults, indexKeys.get(table));
    }

    private boolean hasState(Node node) {
        return node instanceof Node.Values || Changes.combinesRows(node) || translation.changes.retracts(node);
    }

    /** Tables that are looked up go before the events. Rows without an event time must not hold back the watermark. */
    private String gatheredIn(Table table) {
        return translation.times.goesFirst(table) ? "tables" : translation.times.of(table) != null ? "events" : "input";
    }

    private void gather(String topic, List<Table> tables) {
        List<Relation> parts =
                tables.stream().map(table -> requireNonNull(byTable.get(table))).toList();
        Iterator<Relation> gathered = Relation.exchange(
                        topic, parts, new int[0], 1, translation.times.goesFirst(tables.get(0)))
                .iterator();
        tables.forEach(table -> byTable.put(table, gathered.next()));
    }

    private Relation read(Table table, StreamsBuilder builder, RowFormat format) {
        Serde<?> keys = table.changing() ? format.inputKeys(table) : Serdes.ByteArray();
        Serde<@Nullable Object[]> rows = table.changing()
                ? new TentativeRows(format.inputRows(table), table.columns().size())
                : format.inputRows(table);
        var consumed = new Consumed<>(keys, rows, eventTime(table), table.topic());
        return Relation.after(builder.stream(table.topic(), consumed))
                .then(
                        "FROM " + table.name(),
                        new RelationStep.Read(
                                table.changing(),
                                table.sparse(),
                                table.columns().stream().map(Column::name).toList()));
    }

    private TimestampExtractor eventTime(Table table) {
        Expression time = translation.times.of(table);
        if (time == null) {
            return translation.times.graceMs() == null ? RowTimes.WRITE_TIME : (record, reachedMs) -> 0;
        }
        Evaluator evaluator = translation.evaluator(time);
        return (record, reachedMs) -> Math.max(0, timeMs(evaluator, record, reachedMs));
    }

    /**
     * Returns how far an event moves the watermark. An instant that lies ahead of its own writing would make punctual events late, so it counts as
     * just as far behind. If all clocks are ahead alike, windows then still close. A time without a zone may be ahead by right.
     */
    private long timeMs(Evaluator time, ConsumerRecord<Object, Object> record, long reachedMs) {
        try {
            Object value = record.value() == null ? null : time.evaluate((Object[]) record.value());
            long timeMs = value == null || !RowTimes.isFinite(value) ? reachedMs : RowTimes.toMillis(value);
            boolean hasWriteTime = record.timestamp() > AHEAD_MS_MAX;
            long aheadMs = hasWriteTime ? timeMs - record.timestamp() : 0;
            if (aheadMs > AHEAD_MS_MAX) {
                return reachedMs;
            }
            boolean isSkewed = value instanceof Instant && aheadMs > requireNonNull(translation.times.graceMs());
            return isSkewed ? record.timestamp() - aheadMs : timeMs;
        } catch (UnfitValueException reportedByItsOperator) {
            return reachedMs;
        }
    }

    Placed translate(Node.Scan scan) {
        Table table = byTable.keySet().stream()
                .filter(each -> each.topic().equals(scan.table().topic()))
                .findAny()
                .orElseThrow();
        var all = new Placed(requireNonNull(byTable.get(table)), null);
        int[] columns =
                scan.columns().stream().mapToInt(table.columns()::indexOf).toArray();
        return scan.columns().equals(table.columns())
                ? all
                : all.then(
                        NodeText.name(scan),
                        new RelationStep.Compute(
                                (row, results) -> results.accept(Rows.select(row, columns)),
                                batch -> batch.with(Arrays.stream(columns)
                                        .mapToObj(batch.columns()::get)
                                        .toList())));
    }

    /** Places constant rows behind any table, since each task needs an input. A row's number makes a failing value a bad row. */
    Placed translate(Node.Values values) {
        Placed nothing = new Placed(byTable.values().iterator().next(), null)
                .then("no rows", new RelationStep.Compute((row, results) -> {}));
        List<RelationStep.RowMapper> rows = values.rows().stream()
                .map(row -> RowTranslator.projection(row, translation))
                .toList();
        List<@Nullable Object[]> numbers = IntStream.range(0, rows.size())
                .mapToObj(number -> new Object[] {number})
                .toList();
        return translation
                .placeBy(nothing, List.of())
                .then("once", new RelationStep.Values(translation.state("values"), numbers))
                .then(
                        NodeText.name(values),
                        new RelationStep.Compute((number, results) ->
                                rows.get((Integer) requireNonNull(number[0])).apply(number, results)));
    }
}
