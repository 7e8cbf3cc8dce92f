package dev.millrace.sql.topic;

import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Conversion;
import dev.millrace.rows.value.Times;
import dev.millrace.sql.plan.Column;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.json.Documents;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts between the values of a query and those of a record that is decoded already, by the rules for a topic's bytes. */
public final class DecodedValues {

    private static final List<Infinities> INFINITIES =
            List.of(Infinities.DATES, Infinities.TIMESTAMPS, Infinities.LOCAL_TIMESTAMPS);

    private DecodedValues() {}

    public static Conversion reading(Column column) {
        return reading(InputTypes.row(List.of(column)).argument(0));
    }

    private static Conversion reading(DeclaredType type) {
        List<Conversion> members =
                type.arguments().stream().map(DecodedValues::reading).toList();
        if (members.isEmpty()) {
            return Documents.to(type, LogicalType.JSON);
        }
        if (type.raw() == List.class) {
            return list -> {
                List<@Nullable Object> elements = new ArrayList<>();
                for (Object element : (List<?>) list) {
                    elements.add(element == null ? null : members.get(0).apply(element));
                }
                return elements;
            };
        }
        return map -> {
            Map<Object, @Nullable Object> entries = new LinkedHashMap<>();
            for (Map.Entry<?, ?> entry : ((Map<?, ?>) map).entrySet()) {
                Conversion member = members.get(type.isRecord() ? entries.size() : 1);
                entries.put(
                        type.isRecord() ? entry.getKey() : members.get(0).apply(entry.getKey()),
                        entry.getValue() == null ? null : member.apply(entry.getValue()));
            }
            return entries;
        };
    }

    /** Returns a result, with an infinite date or timestamp as text. */
    public static @Nullable Object written(@Nullable Object result) {
        for (Infinities ends : INFINITIES) {
            if (ends.min().equals(result) || ends.max().equals(result)) {
                return ends.min().equals(result) ? Times.NEGATIVE_INFINITY : Times.INFINITY;
            }
        }
        return result;
    }
}
