package dev.millrace.pipeline.notify;

import static java.util.Objects.requireNonNull;

import dev.millrace.pipeline.verdict.Cause;
import dev.millrace.pipeline.verdict.PipelineVerdict;
import dev.millrace.pipeline.verdict.TableVerdict;
import dev.millrace.pipeline.verdict.Verdict;
import dev.millrace.rows.contract.problem.Code;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The effect of a part's trouble on the target tables.
 *
 * @param tables the first ones
 * @param count of all of them
 */
record Impact(Verdict verdict, Code code, List<String> tables, int count) {
    /** A full heap stops all parts of its worker, while the verdicts blame only the first on each table's way. */
    static final Impact OF_HEAP = new Impact(Verdict.STOPPED, Code.OUT_OF_MEMORY, List.of(), 0);

    private static final int TABLES_MAX = 10;

    /**
     * Returns the impact of each part that causes trouble. A cause in another pipeline counts for the table's sink.
     *
     * @param tables the worst first
     */
    static Map<String, Impact> byPart(List<TableVerdict> tables, Set<String> parts) {
        Map<String, Impact> impacts = new HashMap<>();
        tables.stream()
                .filter(table -> table.trouble() && causeOf(table).code() != Code.LOW_DISK)
                .collect(Collectors.groupingBy(table ->
                        parts.contains(causeOf(table).part()) ? causeOf(table).part() : table.part()))
                .forEach((part, own) -> impacts.put(part, of(own)));
        return impacts;
    }

    static void addTo(Map<String, Sight> sights, PipelineVerdict verdict) {
        byPart(verdict.tables(), sights.keySet())
                .forEach((part, impact) -> sights.computeIfPresent(part, (same, own) -> own.with(impact)));
    }

    private static Impact of(List<TableVerdict> tables) {
        Cause worst = causeOf(tables.get(0));
        List<String> names = tables.stream()
                .filter(table -> table.verdict() == worst.verdict())
                .flatMap(table -> Stream.ofNullable(table.table()))
                .distinct()
                .toList();
        return new Impact(
                worst.verdict(),
                requireNonNull(worst.code()),
                names.stream().limit(TABLES_MAX).toList(),
                names.size());
    }

    private static Cause causeOf(TableVerdict troubled) {
        return requireNonNull(troubled.cause());
    }
}
