package dev.millrace.schemas.converter;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "dev.millrace.schemas.converter", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule packages_depend_on_each_other_in_one_direction =
            slices().matching("dev.millrace.schemas.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule the_mapping_knows_no_registry = noClasses()
            .that()
            .resideOutsideOfPackage("dev.millrace.schemas.converter")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("dev.millrace.schemas.client..", "dev.millrace.schemas.serde..");
}
