package dev.millrace.server;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "dev.millrace.server", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule packages_use_those_below_them_only = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("assembly")
            .definedBy("dev.millrace.server.assembly..")
            .layer("http")
            .definedBy("dev.millrace.server.http..")
            .layer("login")
            .definedBy("dev.millrace.server.login..")
            .layer("metrics")
            .definedBy("dev.millrace.server.metrics..")
            .layer("history")
            .definedBy("dev.millrace.server.history..")
            .layer("config")
            .definedBy("dev.millrace.server.config..")
            .layer("logging")
            .definedBy("dev.millrace.server.logging..")
            .whereLayer("assembly")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("http")
            .mayOnlyBeAccessedByLayers("assembly")
            .whereLayer("login")
            .mayOnlyBeAccessedByLayers("assembly", "http")
            .whereLayer("metrics")
            .mayOnlyBeAccessedByLayers("assembly")
            .whereLayer("history")
            .mayOnlyBeAccessedByLayers("assembly")
            .whereLayer("config")
            .mayOnlyBeAccessedByLayers("assembly", "http", "login")
            .whereLayer("logging")
            .mayNotBeAccessedByAnyLayer();

    @ArchTest
    static final ArchRule packages_of_http_use_those_below_them_only = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("console")
            .definedBy("dev.millrace.server.http.console")
            .layer("guard")
            .definedBy("dev.millrace.server.http.guard")
            .layer("http")
            .definedBy("dev.millrace.server.http")
            .whereLayer("console")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("guard")
            .mayOnlyBeAccessedByLayers("console");

    @ArchTest
    static final ArchRule only_the_assembly_knows_how_the_process_is_wired = noClasses()
            .that()
            .resideOutsideOfPackage("dev.millrace.server.assembly")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("jakarta.inject..", "jakarta.enterprise..", "org.jboss.weld..");

    @ArchTest
    static final ArchRule only_the_assembly_knows_the_broker_inside = noClasses()
            .that()
            .resideOutsideOfPackage("dev.millrace.server.assembly")
            .should()
            .dependOnClassesThat(resideInAPackage("dev.millrace.broker..")
                    .and(resideOutsideOfPackages(
                            "dev.millrace.broker.metrics", "dev.millrace.broker.audit", "dev.millrace.broker.tls")));

    @ArchTest
    static final ArchRule only_http_knows_the_server_behind_it = noClasses()
            .that()
            .resideOutsideOfPackage("dev.millrace.server.http..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.undertow..", "org.jboss.resteasy..");
}
