package dev.millrace.connector.datagen;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Random;

@AnalyzeClasses(packages = "dev.millrace.connector.datagen", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule a_plugin_sees_the_connect_api_and_its_own_libraries = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.millrace.connector.datagen..",
                    "dev.millrace.connector.support",
                    "dev.millrace.rows..",
                    "java..",
                    "org.apache.kafka.connect..",
                    "org.apache.kafka.common.config..",
                    "org.apache.kafka.common",
                    "org.apache.kafka.common.metrics",
                    "org.slf4j..",
                    "org.apache.commons.rng..",
                    "org.yaml.snakeyaml..",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule descriptions_know_no_tasks_files_or_clocks = noClasses()
            .that()
            .resideInAPackage("..description")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("dev.millrace.connector.datagen", "..datagen.source", "java.nio.file..")
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(Thread.class, System.class, Random.class);
}
