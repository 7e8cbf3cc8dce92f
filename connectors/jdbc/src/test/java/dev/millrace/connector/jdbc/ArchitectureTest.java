package dev.millrace.connector.jdbc;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "dev.millrace.connector.jdbc", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule statements_know_nothing_of_connections = noClasses()
            .that()
            .resideInAPackage("dev.millrace.connector.jdbc.sql")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.millrace.connector.jdbc", "dev.millrace.connector.jdbc.database", "org.jdbi..", "org.h2..")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.sql.Connection");

    @ArchTest
    static final ArchRule the_connection_knows_neither_sink_nor_source = noClasses()
            .that()
            .resideInAPackage("dev.millrace.connector.jdbc.database")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("dev.millrace.connector.jdbc", "..jdbc.source..", "..jdbc.sink..");

    @ArchTest
    static final ArchRule the_sink_does_not_know_the_source = noClasses()
            .that()
            .resideInAPackage("..jdbc.sink..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..jdbc.source..");

    @ArchTest
    static final ArchRule the_source_does_not_know_the_sink = noClasses()
            .that()
            .resideInAPackage("..jdbc.source..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..jdbc.sink..");

    @ArchTest
    static final ArchRule scans_have_no_connection_thread_or_clock = noClasses()
            .that()
            .resideInAPackage("..source.scan")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "java.sql",
                    "org.jdbi..",
                    "java.util.concurrent..",
                    "..jdbc.database",
                    "..source.query",
                    "..jdbc.source")
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(Thread.class, System.class);

    /** Users may remove the driver. */
    @ArchTest
    static final ArchRule only_copy_and_the_log_need_the_driver_of_postgresql = noClasses()
            .that()
            .doNotHaveSimpleName("CopyStream")
            .and()
            .doNotHaveSimpleName("PostgresSourceDialect")
            .and()
            .resideOutsideOfPackage("..postgres.log")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.postgresql..");

    @ArchTest
    static final ArchRule only_the_binary_log_needs_its_libraries = noClasses()
            .that()
            .resideOutsideOfPackage("..mysql.log")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.mariadb..", "com.github..");

    @ArchTest
    static final ArchRule a_plugin_sees_the_connect_api_and_its_own_libraries = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.millrace.connector.jdbc..",
                    "dev.millrace.connector.support",
                    "dev.millrace.rows..",
                    "java..",
                    "org.apache.kafka.connect..",
                    "org.apache.kafka.clients.consumer",
                    "org.apache.kafka.common",
                    "org.apache.kafka.common.config..",
                    "org.apache.kafka.common.metrics",
                    "org.jdbi..",
                    "org.h2..",
                    "org.postgresql..",
                    "org.mariadb..",
                    "com.github.shyiko.mysql.binlog..",
                    "com.github.luben.zstd",
                    "org.slf4j..",
                    "org.jspecify..");
}
