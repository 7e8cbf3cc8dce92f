package dev.millrace.streams.kafka;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ArchitectureTest {

    private static final String ROOT = "dev.millrace.streams.kafka";

    /** A package may use those after it, never those before it. */
    private static final String[] ORDER = {
        ROOT + ".test",
        ROOT,
        ROOT + ".node",
        ROOT + ".metrics",
        ROOT + ".lowering",
        ROOT + ".store",
        ROOT + ".release",
        ROOT + ".plan"
    };

    private static final JavaClasses MAIN = new ClassFileImporter()
            .importUrl(
                    MillraceStreams.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void every_class_is_in_a_package_of_the_order() {
        classes().should().resideInAnyPackage(ORDER).check(MAIN);
    }

    @Test
    void packages_use_only_those_below_them() {
        for (int place = 1; place < ORDER.length; place++) {
            noClasses()
                    .that()
                    .resideInAnyPackage(Arrays.copyOfRange(ORDER, place, ORDER.length))
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage(ORDER[place - 1])
                    .check(MAIN);
        }
    }

    @Test
    void only_the_driver_needs_the_optional_test_library() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + ".test")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("org\\.apache\\.kafka\\.streams\\.(test\\.|Test|TopologyTestDriver).*")
                .check(MAIN);
    }
}
