package dev.millrace.pipeline.verdict;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The verdict on a pipeline, which is that of its worst table.
 *
 * @param name null for the connectors that belong to no pipeline
 * @param tables the worst first
 */
public record PipelineVerdict(@Nullable String name, Verdict verdict, boolean trouble, List<TableVerdict> tables) {
    static PipelineVerdict of(@Nullable String name, List<TableVerdict> unordered) {
        List<TableVerdict> tables =
                unordered.stream().sorted(TableVerdict.WORST_FIRST).toList();
        return tables.isEmpty()
                ? new PipelineVerdict(name, Verdict.CURRENT, false, tables)
                : new PipelineVerdict(
                        name, tables.get(0).verdict(), tables.get(0).trouble(), tables);
    }
}
