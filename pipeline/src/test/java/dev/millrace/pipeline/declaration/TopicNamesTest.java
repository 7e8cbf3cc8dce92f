package dev.millrace.pipeline.declaration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.pipeline.PipelineException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopicNamesTest {

    @TempDir
    private Path parent;

    private PipelineFile read(String folder, String yaml) throws IOException {
        Path directory = Files.createDirectories(parent.resolve(folder));
        Files.writeString(directory.resolve(PipelineFile.NAME), yaml);
        return PipelineFile.read(directory, List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"../../x", "..", ".", "a/b", "my pipeline", "Übung", ""})
    void a_pipelines_name_that_no_topic_can_have_is_refused_when_the_file_is_read(String name) {
        assertThatThrownBy(() -> read("folder", "name: \"" + name + "\"\ntopics: {t: }"))
                .isInstanceOf(PipelineException.class)
                .hasMessageContaining("name: '" + name + "' can't be part of the names of topics and folders: "
                        + "choose one of letters from a to z, digits, '.', '_' and '-'");
    }

    @Test
    void a_name_that_is_too_long_is_refused() {
        assertThatThrownBy(() -> read("folder", "name: " + "x".repeat(151) + "\ntopics: {t: }"))
                .hasMessageContaining("has 151 characters: choose one of 150 at most");
    }

    @Test
    void a_folders_name_that_no_topic_can_have_needs_a_name_in_the_file() throws IOException {
        assertThatThrownBy(() -> read("my pipeline", "topics: {t: }"))
                .hasMessageContaining("name: is not set, and the folder's name 'my pipeline' can't be part of");
        assertThat(read("my pipeline", "name: mine\ntopics: {t: }").name()).isEqualTo("mine");
    }

    @Test
    void names_of_topics_and_jobs_are_checked_before_anything_starts() throws IOException {
        PipelineFile topic = read("a", "topics: {my topic: }");
        PipelineFile job = read("b", "jobs: {my job: {class: a.B}}");

        assertThatThrownBy(() -> topic.resolve(Map.of(), Map.of()))
                .hasMessageContaining("topics: 'my topic' can't be a topic's name");
        assertThatThrownBy(() -> job.resolve(Map.of(), Map.of()))
                .hasMessageContaining("jobs: 'my job' can't be part of the names of topics");
    }
}
