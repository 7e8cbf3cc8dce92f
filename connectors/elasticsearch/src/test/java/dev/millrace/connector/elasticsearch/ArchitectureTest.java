package dev.millrace.connector.elasticsearch;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "dev.millrace.connector.elasticsearch", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule packages_depend_on_each_other_in_one_direction =
            slices().matching("dev.millrace.connector.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule source_and_sink_do_not_know_each_other = slices().matching(
                    "dev.millrace.connector.elasticsearch.(*)..")
            .should()
            .notDependOnEachOther()
            .ignoreDependency(resideInAnyPackage("..elasticsearch.end"), alwaysTrue())
            .ignoreDependency(alwaysTrue(), resideInAnyPackage("..elasticsearch.cluster", "..elasticsearch.task"))
            .ignoreDependency(
                    resideInAnyPackage("..elasticsearch.confluent"), resideInAnyPackage("..elasticsearch.sink"));

    @ArchTest
    static final ArchRule documents_and_positions_know_nothing_of_requests = noClasses()
            .that()
            .resideInAnyPackage(
                    "dev.millrace.connector.elasticsearch.sink.document",
                    "dev.millrace.connector.elasticsearch.sink.mapping",
                    "dev.millrace.connector.elasticsearch.source.mapping",
                    "dev.millrace.connector.elasticsearch.source.reading")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.millrace.connector.elasticsearch",
                    "..elasticsearch.cluster",
                    "..elasticsearch.sink",
                    "..elasticsearch.source",
                    "co.elastic..",
                    "org.elasticsearch..");

    @ArchTest
    static final ArchRule a_plugin_sees_the_connect_api_and_its_own_libraries = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.millrace.connector.elasticsearch..",
                    "dev.millrace.connector.support",
                    "dev.millrace.rows..",
                    "java..",
                    "javax.net.ssl",
                    "org.apache.kafka.connect..",
                    "org.apache.kafka.common",
                    "org.apache.kafka.common.config..",
                    "org.apache.kafka.common.metrics",
                    "org.apache.kafka.clients.consumer",
                    "co.elastic.clients..",
                    "org.elasticsearch.client..",
                    "org.apache.http..",
                    "org.apache.commons.codec.digest",
                    "com.fasterxml.jackson..",
                    "org.slf4j..",
                    "org.jspecify..");
}
