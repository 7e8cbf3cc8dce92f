package dev.millrace.schemas;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "dev.millrace.schemas", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule the_client_does_not_know_the_serde = noClasses()
            .that()
            .resideInAPackage("..client")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..serde");

    @ArchTest
    static final ArchRule only_the_transport_opens_connections_and_waits = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(HttpTransport|Tls)")
            .should()
            .dependOnClassesThat()
            .haveNameMatching("java\\.lang\\.Thread|.*URLConnection");

    @ArchTest
    static final ArchRule a_plain_kafka_client_needs_nothing_of_connect_streams_or_the_server = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.millrace.schemas.client",
                    "dev.millrace.schemas.serde",
                    "java..",
                    "javax.net.ssl",
                    "javax.security.auth..",
                    "org.apache.avro..",
                    "org.apache.kafka.common..",
                    "com.fasterxml.jackson..",
                    "org.slf4j",
                    "org.jspecify..");
}
