package dev.millrace.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.millrace.testing.ConnectorNames;
import java.io.IOException;
import java.nio.file.Path;

@AnalyzeClasses(packages = "dev.millrace.cli", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule packages_use_those_below_them_only = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("command")
            .definedBy("dev.millrace.cli.main..", "dev.millrace.cli.command..")
            .layer("run")
            .definedBy("dev.millrace.cli.run..")
            .layer("cluster")
            .definedBy("dev.millrace.cli.cluster..")
            .layer("secure")
            .definedBy("dev.millrace.cli.secure..")
            .layer("users")
            .definedBy("dev.millrace.cli.users..")
            .layer("survey")
            .definedBy("dev.millrace.cli.survey..")
            .layer("offsets")
            .definedBy("dev.millrace.cli.offsets..")
            .layer("deploy")
            .definedBy("dev.millrace.cli.deploy..")
            .layer("client")
            .definedBy("dev.millrace.cli.client..")
            .layer("access")
            .definedBy("dev.millrace.cli.access..")
            .whereLayer("command")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("run")
            .mayOnlyBeAccessedByLayers("command")
            .whereLayer("cluster")
            .mayOnlyBeAccessedByLayers("command")
            .whereLayer("secure")
            .mayOnlyBeAccessedByLayers("command", "cluster")
            .whereLayer("users")
            .mayOnlyBeAccessedByLayers("command", "secure")
            .whereLayer("survey")
            .mayOnlyBeAccessedByLayers("command")
            .whereLayer("offsets")
            .mayOnlyBeAccessedByLayers("command")
            .whereLayer("deploy")
            .mayOnlyBeAccessedByLayers("command", "offsets", "run", "survey")
            .whereLayer("client")
            .mayOnlyBeAccessedByLayers("command", "offsets", "deploy", "survey")
            .whereLayer("access")
            .mayOnlyBeAccessedByLayers("command", "run", "cluster", "secure", "survey", "client");

    @ArchTest
    static final ArchRule only_the_commands_know_how_arguments_are_parsed = noClasses()
            .that()
            .resideOutsideOfPackages("dev.millrace.cli.main..", "dev.millrace.cli.command..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.commons.cli..");

    @ArchTest
    static final ArchRule only_commands_runs_and_logins_know_the_process = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "dev.millrace.cli.main..",
                    "dev.millrace.cli.command..",
                    "dev.millrace.cli.run..",
                    "dev.millrace.cli.access..",
                    "dev.millrace.cli.secure..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.millrace.server.assembly..", "dev.millrace.server.config..", "dev.millrace.server.logging..");

    @ArchTest
    static final ArchRule the_inside_of_the_process_is_unknown = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.millrace.broker..",
                    "dev.millrace.server.http..",
                    "jakarta.inject..",
                    "jakarta.enterprise..",
                    "org.jboss..",
                    "io.undertow..");

    @ArchTest
    static final ArchRule commands_know_no_console =
            noClasses().should().dependOnClassesThat().resideInAPackage("dev.millrace.console..");

    @ArchTest
    static void only_plugins_know_connectors(JavaClasses unused) throws IOException {
        String helpAndSamples =
                "(CopyCommand|DataOptions|PreviewCommand) (csv|jsonl|parquet|elasticsearch|s3:)|(Example|WarmUpPipeline) csv";
        String downloadsAndTitles = "(csv|download|shared)\\.js (csv|jsonl|jsonlines)|search\\.js postgres";
        String ofConverters = "Codecs replace.null.with.default|Subjects max.retries";
        assertThat(ConnectorNames.in(
                        Path.of("../.."),
                        "server/cli",
                        "server/console",
                        "server/manual",
                        "server/operations",
                        "server/process"))
                .as("ask the connector's end for a trait instead")
                .allMatch(name -> name.matches(String.join("|", helpAndSamples, downloadsAndTitles, ofConverters)));
    }
}
