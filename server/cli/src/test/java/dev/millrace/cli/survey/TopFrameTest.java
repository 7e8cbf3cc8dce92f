package dev.millrace.cli.survey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.operations.cluster.groups.GroupSummary;
import dev.millrace.operations.cluster.topics.TopicSummary;
import dev.millrace.server.TerminalText;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TopFrameTest {
    private final TopFrame frame = new TopFrame(
            IntStream.range(0, 30)
                    .mapToObj(i -> new TopicSummary(i + "-" + "t".repeat(100), false, 1, 1, 0, 0, 7L, 1_500L, i * 10.0))
                    .toList(),
            List.of(group("behind\033[2J", 900L), group("日本語".repeat(20), 5L), group("new", null)),
            null);

    @Test
    void fits_any_terminal() {
        for (int columns : new int[] {0, 1, 20, 60, 200}) {
            for (int height : new int[] {0, 1, 5, 24, 80}) {
                assertThat(frame.lines(columns, height))
                        .hasSizeLessThanOrEqualTo(height)
                        .allMatch(line -> TerminalText.columns(line) <= columns && !line.contains("\033"));
            }
        }
    }

    @Test
    void shortens_the_names_and_keeps_the_largest_figures() {
        assertThat(frame.lines(56, 11))
                .map(line -> line.strip().replaceAll(" +", " "))
                .contains("29-tttttttttttttttt... 290 7 1.5 kB", "behind\\u001b[2J Stable 1 900")
                .noneMatch(line -> line.startsWith("new"));
    }

    @Test
    void says_why_figures_are_missing() {
        var troubled = new TopFrame(
                List.of(
                        new TopicSummary("offline", false, 3, 1, 1, 1, null, null, null),
                        new TopicSummary("silent", false, 1, 3, 0, 0, null, null, null),
                        TopicSummary.named("unmeasured")),
                List.of(),
                null);

        assertThat(troubled.lines(80, 24))
                .contains(
                        "partitions without a leader: 1, under-replicated: 1; see millrace cluster status",
                        "topics whose leaders do not answer: 1; see millrace cluster status");
    }

    private static GroupSummary group(String name, @Nullable Long lag) {
        return new GroupSummary(name, "classic", "consumer", "Stable", 1, Map.of(), lag);
    }
}
