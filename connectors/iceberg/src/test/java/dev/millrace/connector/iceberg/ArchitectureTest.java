package dev.millrace.connector.iceberg;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "dev.millrace.connector.iceberg", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule packages_depend_on_each_other_in_one_direction =
            slices().matching("dev.millrace.connector.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule planning_needs_no_fetched_library = noClasses()
            .that()
            .resideInAnyPackage("dev.millrace.connector.iceberg", "..iceberg.config")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.iceberg..");
}
