package dev.millrace.connector.social;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "dev.millrace.connector.social", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule a_plugin_sees_the_connect_api_and_its_own_libraries = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.millrace.connector.social..",
                    "dev.millrace.connector.support",
                    "dev.millrace.rows..",
                    "java..",
                    "org.apache.kafka.connect..",
                    "org.apache.kafka.common.config..",
                    "org.apache.kafka.common",
                    "org.apache.kafka.common.metrics",
                    "com.fasterxml.jackson..",
                    "org.jsoup..",
                    "org.slf4j..",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule packages_have_no_cycles =
            slices().matching("dev.millrace.connector.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule the_model_has_no_threads_clocks_or_connections = noClasses()
            .that()
            .resideInAPackage("..source.feed")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("java.net..", "java.util.concurrent..")
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(Thread.class, System.class);
}
