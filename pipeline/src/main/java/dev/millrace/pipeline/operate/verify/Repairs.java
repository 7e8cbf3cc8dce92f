package dev.millrace.pipeline.operate.verify;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.task.convert.RecordStages;
import dev.millrace.connect.verify.RowBag;
import dev.millrace.rows.Printable;
import dev.millrace.rows.connect.verify.TargetRepair;
import dev.millrace.rows.connect.verify.TargetRow;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.KafkaException;

/** Mends the differences of stopped sinks. The records to write come from a further reading, so that none is kept meanwhile. */
final class Repairs {

    private final Set<String> refusals = new LinkedHashSet<>();

    void mend(SinkCheck sink, Predicate<TargetRow> mayMend, Inputs inputs, Pulse pulse) throws InterruptedException {
        try (ContextClassLoader ignored = sink.sink().enter();
                TargetRepair repair = sink.sink().target().repair()) {
            // A repair would undo the new records.
            sink.readNew(new HashMap<>(), (record, row) -> sink.comparison().onTheWay(row));
            RowBag wanted = sink.comparison().newBag();
            Set<String> unsteady = unsteadyTables(sink, mayMend, pulse);
            pulse.step("removing rows of " + sink.part.connector());
            sink.comparison().differences(difference -> {
                pulse.onRow();
                if (!mayMend.test(difference.row())) {
                    return;
                }
                TargetRow expected = difference.expected();
                if (expected != null) {
                    wanted.add(expected);
                }
                String table = difference.row().layout().table();
                // Where rows are only added, another one with the same key may be right.
                boolean mayGo = !sink.partial.containsKey(table) && !unsteady.contains(table);
                if (mayGo
                        && difference.found() != null
                        && (expected == null || expected.effect() == TargetRow.Effect.ADDS)) {
                    repair.remove(difference.found());
                }
            });
            if (!wanted.isEmpty()) {
                inputs.read(List.of(sink), (same, record, row) -> {
                    if (!row.effect().removes() && wanted.take(row)) {
                        repair.add(record);
                    }
                });
            }
            pulse.step("finishing " + sink.part.connector());
            String failure = sink.findings.cause();
            (failure == null ? repair.finish() : List.of(failure)).forEach(reason -> refuse(sink, reason));
        } catch (KafkaException e) {
            refuse(sink, RecordStages.reason(e));
        }
    }

    /** Returns the tables whose missing rows are not all written. Their extra rows may be the only versions of those. */
    private Set<String> unsteadyTables(SinkCheck sink, Predicate<TargetRow> mayMend, Pulse pulse) {
        Set<String> tables = new TreeSet<>();
        sink.comparison().differences(difference -> {
            pulse.onRow();
            if (difference.found() == null && !mayMend.test(difference.row())) {
                tables.add(difference.row().layout().table());
            }
        });
        tables.forEach(table -> refuse(
                sink,
                table + " lacks other rows at each reading: give it a key, or repair while its source is at rest"));
        return tables;
    }

    private void refuse(SinkCheck sink, String reason) {
        refusals.add(Printable.line(sink.part.connector() + ": not repaired: " + reason));
    }

    /** Returns lines that may quote values. */
    Set<String> refusals() {
        return refusals;
    }
}
