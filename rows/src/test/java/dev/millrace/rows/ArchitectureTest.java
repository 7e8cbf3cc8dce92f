package dev.millrace.rows;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "dev.millrace.rows", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule packages_form_no_cycle =
            slices().matching("dev.millrace.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule only_its_own_package_needs_avro = noClasses()
            .that()
            .resideOutsideOfPackage("..rows.avro")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.avro..", "..rows.avro");

    @ArchTest
    static final ArchRule only_its_own_package_and_the_contract_need_connect = noClasses()
            .that()
            .resideOutsideOfPackages("..rows.connect..", "..rows.contract..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.kafka.connect..", "..rows.connect..");

    /** A plugin has its own copy of all other classes. */
    @ArchTest
    static final ArchRule the_contract_uses_only_classes_that_plugins_share_with_the_worker = noClasses()
            .that()
            .resideInAnyPackage("..rows.contract..", "..rows.connect.verify")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages(
                    "java..",
                    "org.apache.kafka..",
                    "org.slf4j..",
                    "org.jspecify..",
                    "..rows.contract..",
                    "..rows.connect.verify");
}
