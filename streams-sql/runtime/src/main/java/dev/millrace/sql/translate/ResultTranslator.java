package dev.millrace.sql.translate;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.topic.RowFormat;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.stage.Relation;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Writes a view to its topic. */
final class ResultTranslator {

    private static final Set<ValueType> FRACTIONS = Set.of(ValueType.DECIMAL, ValueType.FLOAT32, ValueType.FLOAT64);

    private ResultTranslator() {}

    static void translate(QueryPlan.View view, RowFormat format, Translation translation) {
        Table result = view.result();
        List<String> names = result.columns().stream().map(Column::name).toList();
        List<Integer> key = result.key().stream().map(names::indexOf).toList();
        Placed rows = translation.rowsOf(view.root());
        if (needsRowIds(view)) {
            rows = translation
                    .placeByAll(rows, view.root())
                    .then("row ids", new RelationStep.Identify(translation.state("ids")));
        } else if (result.changing() && translation.plan.partitions() > 1) {

            rows = translation
                    .placeBy(rows, key)
                    .then(
                            "one row for each key",
                            RelationStep.Top.oneForEachKey(translation.state("result"), Translation.array(key)));
        }
        if (result.changing() && key.isEmpty()) {
            key = List.of(names.size());
            if (!needsRowIds(view)) {
                rows = rows.then(
                        "row id", new RelationStep.Compute((row, results) -> results.accept(Rows.append(row, "1"))));
            }
        }
        List<ValueType> kinds = result.key().stream()
                .map(name -> result.columns().get(names.indexOf(name)).type().kind())
                .toList();
        if (result.changing()
                && translation.plan.partitions() > 1
                && kinds.stream().anyMatch(FRACTIONS::contains)) {
            rows = rows.then("key of " + result.name(), withPlainKey(key));
            key = IntStream.range(names.size(), names.size() + key.size())
                    .boxed()
                    .toList();
        }
        Header replaces = new RecordHeader(Mirror.REPLACES, result.topic().getBytes(StandardCharsets.UTF_8));
        Header description = format.description(result);
        var empty = description == null ? null : emptyResult(description, result, kinds, translation.plan.partitions());
        Serde<?> values = needsRowIds(view) ? new IdentifiedRows(format.resultRows(result)) : format.resultRows(result);
        rows.then(
                        "result " + result.name(),
                        new RelationStep.Result(
                                Translation.array(key),
                                names.size(),
                                result.changing(),
                                needsRowIds(view) ? Mirror.TRANSACTION : null,
                                replaces,
                                empty,
                                result.changing() ? Translation.nearestStore(rows.rows()) : null))
                .then("INTO " + result.topic(), new Step.Sink(result.topic(), format.resultKeys(result), values));
    }

    /** Appends the key with one form of each number. In another partition, the tombstone of 1.0 could follow the row of 1.00. */
    private static Step withPlainKey(List<Integer> key) {
        return new RelationStep.Compute((row, results) -> {
            @Nullable Object[] wider = Arrays.copyOf(row, row.length + key.size());
            for (int i = 0; i < key.size(); i++) {
                wider[row.length + i] = plain(row[key.get(i)]);
            }
            results.accept(wider);
        });
    }

    private static @Nullable Object plain(@Nullable Object value) {
        if (value instanceof BigDecimal number) {
            return number.setScale(Math.max(0, number.stripTrailingZeros().scale()), RoundingMode.UNNECESSARY);
        } else if (value instanceof Float number) {
            return number + 0f; // Makes 0 of -0.
        }
        return value instanceof Double number ? (Object) (number + 0d) : value;
    }

    /** A compacted topic needs a key. No row has the id 0, and no row that is only added has a key of nulls. */
    private static RelationStep.EmptyResult emptyResult(
            Header description, Table result, List<ValueType> kinds, int partitions) {
        if (!result.changing() || kinds.isEmpty()) {
            return new RelationStep.EmptyResult(
                    description, result.changing() ? new Object[] {"0"} : new Object[kinds.size()], 0);
        }
        @Nullable Object[] key = kinds.stream().map(ResultTranslator::blank).toArray();
        return new RelationStep.EmptyResult(description, key, Relation.partitionOf(key, partitions));
    }

    /** A job in Java may read a key's column as a primitive. */
    private static @Nullable Object blank(ValueType kind) {
        return switch (kind) {
            case BOOLEAN -> false;
            case INT8, INT16, INT32, INT64 -> 0L;
            case FLOAT32 -> 0f;
            case FLOAT64 -> 0d;
            default -> null;
        };
    }

    /** Returns whether a result changes, has no key, and may have several rows. */
    static boolean needsRowIds(QueryPlan.View view) {
        return view.result().changing()
                && view.result().key().isEmpty()
                && !UniqueKeys.of(view.root()).contains(List.of());
    }
}
