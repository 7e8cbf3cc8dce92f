package dev.millrace.pipeline.plan.shortform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.millrace.pipeline.PipelineException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Each mistake that the file alone shows gets one line with file, line and remedy. */
class MistakesTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvFileSource(resources = "mistakes.txt", delimiterString = " => ", quoteCharacter = '~')
    void is_refused(String lines, String expected) {
        String yaml = lines.replace("\\n", "\n").replace("\\t", "\t");

        String message = catchThrowableOfType(PipelineException.class, () -> Expansion.of(folder, yaml))
                .getMessage();

        assertThat(message)
                .hasLineCount(1)
                .doesNotContain("s3cret")
                .containsSubsequence(("pipeline.yaml:" + expected).split(" … ", -1));
    }
}
