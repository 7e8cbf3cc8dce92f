package dev.millrace.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.millrace.pipeline.declaration.DeclarationReader;
import dev.millrace.pipeline.declaration.PipelineFile;
import dev.millrace.server.assembly.MillraceServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What users start from. Whether connectors know the settings of the layouts is for the example's specification of layouts. */
class ConfigFolderTest {

    private static final Path CONFIG = Path.of("../../config");

    @TempDir
    Path folder;

    static Stream<Path> files() throws IOException {
        // The module pipeline tests its schema and the internal layouts, and MonitoringTest the files for Prometheus
        // and Grafana.
        return Files.walk(CONFIG)
                .filter(file -> Files.isRegularFile(file) && !file.endsWith("pipeline.schema.json"))
                .filter(file -> !file.getParent().endsWith("monitoring"))
                .filter(file -> !file.getParent().endsWith("layouts/internal"));
    }

    @ParameterizedTest
    @MethodSource("files")
    void has_no_unknown_keys(Path file) throws IOException {
        String name = file.getFileName().toString();
        if (name.endsWith(".properties")) {
            assertThatCode(() -> MillraceServer.check(ServerConfig.load(file, List.of())))
                    .doesNotThrowAnyException();
        } else if (file.getParent().endsWith("connectors")) {
            assertThat(new DeclarationReader(List.of(), Map.of(), Map.of())
                            .read(file)
                            .requireNoErrors()
                            .connectors())
                    .hasSize(1);
        } else if (file.getParent().endsWith("pipelines")) {
            assertThat(PipelineFile.read(file, List.of())
                            .resolve(
                                    Map.of(),
                                    Map.of(
                                            "data.dir",
                                            folder.toString(),
                                            "pipeline.dir",
                                            file.getParent().toString()))
                            .connectors())
                    .isNotEmpty();
        } else {
            assertThat(name).endsWith(".yaml");
            assertThat(file.getParent()).hasFileName("layouts");
            Path pipeline = Files.writeString(
                    folder.resolve("pipeline.yaml"),
                    "connectors: {c: {connector.class: Csv, layout: %s}}".formatted(name.replace(".yaml", "")));
            assertThat(PipelineFile.read(pipeline, List.of(file.getParent()))
                            .resolve(Map.of(), Map.of())
                            .connectors()
                            .get("c"))
                    .containsKey("fields");
        }
    }

    @Test
    void says_what_holds_without_it() {
        assertThat(ServerConfig.load(CONFIG.resolve("server.properties"), List.of())
                        .roles())
                .isEqualTo(ServerConfig.load(null, List.of()).roles());
    }
}
