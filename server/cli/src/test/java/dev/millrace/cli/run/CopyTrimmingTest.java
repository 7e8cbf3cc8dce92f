package dev.millrace.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.cli.plugin.LocalPlugins;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CopyTrimmingTest {

    @Test
    void a_source_that_deletes_or_moves_its_files_cannot_start_over() {
        assertThat(readsAgain("cleanup.policy", "DELETE")).isFalse();
        assertThat(readsAgain("finished.path", "done")).isFalse();
        assertThat(readsAgain("cleanup.policy", "NONE")).isTrue();
    }

    @Test
    void knows_a_copy_within_one_database_file() {
        assertThat(isWithinOneFile("jdbc:sqlite:/a.db?open_mode=2", "jdbc:sqlite:/a.db"))
                .isTrue();
        assertThat(isWithinOneFile("jdbc:sqlite:/a.db", "jdbc:sqlite:/b.db")).isFalse();
        assertThat(isWithinOneFile("jdbc:postgresql:a", "jdbc:postgresql:a")).isFalse();
    }

    private static boolean readsAgain(String setting, String value) {
        return CopyTrimming.readsAgain(
                List.of(Map.of("connector.class", "CsvSource", setting, value), Map.of("file.replace", "true")),
                LocalPlugins.ends(List.of()));
    }

    private static boolean isWithinOneFile(String from, String to) {
        return CopyTrimming.isWithinOneFile(
                List.of(Map.of("connection.url", from), Map.of("connection.url", to)), LocalPlugins.ends(List.of()));
    }
}
