package dev.millrace.operations;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "dev.millrace.operations", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule operations_know_no_routes_broker_or_process = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "jakarta.ws.rs..",
                    "dev.millrace.broker..",
                    "dev.millrace.server..",
                    "io.undertow..",
                    "org.jboss..");

    @ArchTest
    static final ArchRule packages_have_no_cycles =
            slices().matching("dev.millrace.operations.(**)").should().beFreeOfCycles();
}
