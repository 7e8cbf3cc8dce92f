package dev.millrace.pipeline;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import dev.millrace.testing.ConnectorNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

@AnalyzeClasses(packages = "dev.millrace.pipeline", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    /** In the order of a pipeline's way. */
    private static final List<String> PACKAGES = List.of(
            "declaration",
            "show",
            "code",
            "graph",
            "end",
            "sql",
            "job",
            "plan",
            "deployed",
            "verdict",
            "expiry",
            "notify",
            "rights",
            "rollout",
            "report",
            "operate",
            "testing");

    private static final List<String> OPERATIONS =
            List.of("await", "purge", "replan", "verify", "maintenance", "rewind", "reload", "recompute", "runner");

    @ArchTest
    static final ArchRule packages_use_those_before_them_only = layers("dev.millrace.pipeline.", PACKAGES);

    @ArchTest
    static final ArchRule operations_use_those_before_them_only = layers("dev.millrace.pipeline.operate.", OPERATIONS);

    private static ArchRule layers(String prefix, List<String> packages) {
        LayeredArchitecture layers = layeredArchitecture().consideringOnlyDependenciesInLayers();
        for (String name : packages) {
            layers = layers.optionalLayer(name).definedBy(prefix + name + "..");
        }
        for (int i = 0; i < packages.size(); i++) {
            layers = layers.whereLayer(packages.get(i))
                    .mayOnlyBeAccessedByLayers(
                            packages.subList(i, packages.size()).toArray(String[]::new));
        }
        return layers;
    }

    @ArchTest
    static void only_plugins_know_connectors(JavaClasses unused) throws IOException {
        assertThat(ConnectorNames.in(Path.of(".."), "pipeline", "connect-runtime"))
                .as("ask the connector's end for a trait instead")
                .isSubsetOf(
                        // Examples in messages.
                        "PipelineFile csv",
                        "PipelineKeys csv",
                        "PipelineKeys jdbc:sqlite",
                        "Sections csv",
                        // A note on the slot that Debezium leaves behind.
                        "PurgeReport postgres",
                        // Queries have the types of PostgreSQL.
                        "SqlTypes postgres",
                        // Keys of show: and of tests, and other names that a connector has too.
                        "Pipeline connection.url",
                        "Pipeline connection.user",
                        "Pipeline connection.password",
                        "JobCase key.schema",
                        "JobCase value.schema",
                        "TestDescriptions value.schema",
                        "TransformCases key.schema",
                        "TransformCases value.schema",
                        "RecordJson key.schema",
                        "RecordJson value.schema",
                        "SourceLetters replace.null.with.default",
                        // The habits of other makers' plugins and drivers.
                        "UsualSettings topic.prefix",
                        "UsualSettings connection.user",
                        "UsualSettings poll.interval.ms",
                        "UsualSettings kafka.topic",
                        "ForeignSource kafka.topic",
                        "ForeignSource input.path",
                        "SecretPatterns jdbc:oracle",
                        "WarningCapture mariadb",
                        "WarningCapture jdbc.");
    }
}
