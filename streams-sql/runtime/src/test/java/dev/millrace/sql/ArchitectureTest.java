package dev.millrace.sql;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.millrace.streams.purity.Deterministic;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArchitectureTest {

    private static final String ROOT = "dev.millrace.sql";

    /** A package may use those after it, never those before it. */
    private static final List<String> ORDER =
            List.of(ROOT + ".translate", ROOT + ".optimize", ROOT + ".topic", ROOT + ".expression", ROOT + ".plan");

    private static final JavaClasses MAIN = new ClassFileImporter().importPath("target/classes");

    @Test
    void packages_use_only_those_below_them() {
        assertThat(MAIN).extracting(JavaClass::getPackageName).hasSameElementsAs(ORDER);
        for (int place = 1; place < ORDER.size(); place++) {
            noClasses()
                    .that()
                    .resideInAPackage(ORDER.get(place))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(ORDER.subList(0, place).toArray(String[]::new))
                    .check(MAIN);
        }
    }

    /** A row that is taken back must give the value that it gave when it was added. */
    @Test
    void no_class_reaches_a_clock_a_thread_a_random_number_or_a_file() {
        assertThat(ORDER).allMatch(name -> MAIN.getPackage(name).isAnnotatedWith(Deterministic.class));
        assertThat(MAIN.stream()
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .map(access -> access.getTarget().getFullName()))
                .noneMatch(
                        target -> target.matches(
                                "java\\.(time\\..*\\.(now|systemDefault)|lang\\.(System\\.(currentTimeMillis|nanoTime)|Thread|Math\\.random)|util\\.(Random|Locale\\.getDefault)|nio\\.file|io\\.File|net).*"));
    }

    @Test
    void a_job_runs_without_the_planner() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache.calcite..", ROOT + ".planner..")
                .check(MAIN);
    }
}
