package dev.millrace.connector.storage;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "dev.millrace.connector.storage", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule packages_depend_on_each_other_in_one_direction =
            slices().matching("dev.millrace.connector.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule sources_and_sinks_know_no_store = noClasses()
            .that()
            .resideInAnyPackage("..storage.source..", "..storage.sink..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("..store.local", "..store.s3");

    @ArchTest
    static final ArchRule one_package_knows_the_sdk = noClasses()
            .that()
            .resideOutsideOfPackage("..store.s3")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("software.amazon..");
}
