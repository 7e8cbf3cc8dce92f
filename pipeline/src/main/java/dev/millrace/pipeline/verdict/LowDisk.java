package dev.millrace.pipeline.verdict;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes trouble of a disk that is nearly full. The verdicts stay, since rows still arrive. A full disk is each part's own trouble. */
final class LowDisk {
    private LowDisk() {}

    /** @param part stands for a pipeline without tables */
    static PipelineVerdict addTo(PipelineVerdict pipeline, String part, @Nullable Problem disk) {
        if (disk == null || disk.code() != Code.LOW_DISK) {
            return pipeline;
        }
        List<TableVerdict> tables = pipeline.tables().isEmpty()
                ? List.of(TableVerdict.of(part, null, null, null, null))
                : pipeline.tables();
        return PipelineVerdict.of(
                pipeline.name(),
                tables.stream().map(table -> addTo(table, disk)).toList());
    }

    private static TableVerdict addTo(TableVerdict table, Problem disk) {
        if (table.trouble() || table.verdict() == Verdict.STOPPED) {
            return table;
        }
        var cause = new Cause(table.verdict(), table.part(), disk.code(), disk.toString());
        return TableVerdict.of(table.part(), table.table(), cause, table.asOf(), table.rows());
    }
}
