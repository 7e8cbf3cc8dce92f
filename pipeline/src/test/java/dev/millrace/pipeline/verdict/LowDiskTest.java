package dev.millrace.pipeline.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

class LowDiskTest {
    private static final Problem LOW = Code.LOW_DISK.of("Little is left");

    @Test
    void tables_keep_their_verdicts_and_their_own_troubles() {
        var letters = new Cause(Verdict.INCOMPLETE, "dw", Code.DEAD_LETTERS, "1 row is set aside");
        var pipeline = PipelineVerdict.of(
                "shop",
                List.of(TableVerdict.of("dw", "a", null, null, null), TableVerdict.of("dw", "b", letters, null, null)));

        assertThat(LowDisk.addTo(pipeline, "dw", LOW).tables())
                .map(TableVerdict::cause)
                .containsExactly(letters, new Cause(Verdict.CURRENT, "dw", Code.LOW_DISK, "Little is left"));
    }

    @Test
    void a_pipeline_without_tables_is_in_trouble_too() {
        assertThat(LowDisk.addTo(PipelineVerdict.of("shop", List.of()), "orders", LOW)
                        .trouble())
                .isTrue();
    }
}
