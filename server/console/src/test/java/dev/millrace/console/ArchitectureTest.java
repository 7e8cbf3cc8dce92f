package dev.millrace.console;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "dev.millrace.console", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule the_areas_know_no_routes = noClasses()
            .that()
            .resideOutsideOfPackage("dev.millrace.console.api..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("dev.millrace.console.api..", "jakarta.ws.rs..");

    @ArchTest
    static final ArchRule the_console_knows_neither_the_broker_nor_the_process = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("dev.millrace.broker..", "dev.millrace.server..", "io.undertow..", "org.jboss..");
}
