package dev.millrace.connect;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.millrace.connect.statemachine.Deterministic;
import dev.millrace.connect.statemachine.IoShell;
import java.io.File;
import java.lang.reflect.Method;
import java.time.InstantSource;
import java.util.Random;
import java.util.concurrent.Executor;

@AnalyzeClasses(packages = "dev.millrace.connect", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    private static final DescribedPredicate<JavaClass> DETERMINISTIC =
            new DescribedPredicate<>("are in a @Deterministic package") {
                @Override
                public boolean test(JavaClass type) {
                    return type.getPackage().isAnnotatedWith(Deterministic.class);
                }
            };

    @ArchTest
    static final ArchRule every_package_says_of_which_kind_it_is = classes()
            .should(new ArchCondition<>("be in a package that is either @Deterministic or @IoShell") {
                @Override
                public void check(JavaClass type, ConditionEvents events) {
                    boolean ofOneKind = type.getPackage().isAnnotatedWith(Deterministic.class)
                            != type.getPackage().isAnnotatedWith(IoShell.class);
                    events.add(new SimpleConditionEvent(
                            type, ofOneKind, type.getPackageName() + " has neither or both of the annotations"));
                }
            });

    @ArchTest
    static final ArchRule packages_use_those_below_them_only = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("rest")
            .definedBy("dev.millrace.connect.rest..")
            .layer("worker")
            .definedBy(
                    "dev.millrace.connect.worker",
                    "dev.millrace.connect.worker.[code|config|factory|offset|deadletter|deployment|preview|supervision|client|definition|job|verify]")
            .layer("job")
            .definedBy("dev.millrace.connect.job..")
            .layer("storage")
            .definedBy("dev.millrace.connect.worker.storage..")
            .layer("answer")
            .definedBy("dev.millrace.connect.worker.answer..")
            .layer("deploy")
            .definedBy("dev.millrace.connect.deploy..")
            .layer("group")
            .definedBy("dev.millrace.connect.worker.group..")
            .layer("health")
            .definedBy("dev.millrace.connect.health..")
            .layer("secret")
            .definedBy("dev.millrace.connect.secret..")
            .layer("task")
            .definedBy("dev.millrace.connect.task..")
            .layer("plan")
            .definedBy("dev.millrace.connect.plan..")
            .layer("plugin")
            .definedBy("dev.millrace.connect.plugin..")
            .layer("json")
            .definedBy("dev.millrace.connect.json..")
            .layer("builtin")
            .definedBy("dev.millrace.connect.builtin..")
            .layer("statemachine")
            .definedBy("dev.millrace.connect.statemachine..")
            .whereLayer("rest")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("worker")
            .mayOnlyBeAccessedByLayers("rest")
            .whereLayer("storage")
            .mayOnlyBeAccessedByLayers("worker")
            .whereLayer("deploy")
            .mayOnlyBeAccessedByLayers("rest", "worker")
            .whereLayer("answer")
            .mayOnlyBeAccessedByLayers("deploy", "job", "rest", "worker", "storage")
            .whereLayer("job")
            .mayOnlyBeAccessedByLayers("plugin", "worker")
            .whereLayer("task")
            .mayOnlyBeAccessedByLayers("worker", "storage")
            .whereLayer("group")
            .mayOnlyBeAccessedByLayers("worker")
            .whereLayer("health")
            .mayOnlyAccessLayers("statemachine")
            .whereLayer("secret")
            .mayOnlyAccessLayers("statemachine")
            .whereLayer("plan")
            .mayOnlyBeAccessedByLayers("group", "deploy", "rest", "worker", "storage", "answer", "task")
            .whereLayer("plugin")
            .mayOnlyBeAccessedByLayers("rest", "worker")
            .whereLayer("json")
            .mayOnlyAccessLayers("statemachine")
            .whereLayer("builtin")
            .mayNotBeAccessedByAnyLayer();

    @ArchTest
    static final ArchRule packages_of_tasks_use_those_below_them_only = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("sink")
            .definedBy("..connect.task.sink")
            .layer("mirror")
            .definedBy("..connect.task.mirror")
            .layer("source")
            .definedBy("..connect.task.source")
            .layer("convert")
            .definedBy("..connect.task.convert")
            .layer("error")
            .definedBy("..connect.task.error")
            .layer("task")
            .definedBy("dev.millrace.connect.task")
            .whereLayer("sink")
            .mayOnlyAccessLayers("convert", "error", "task")
            .whereLayer("mirror")
            .mayOnlyAccessLayers("source", "convert", "error", "task")
            .whereLayer("source")
            .mayOnlyAccessLayers("convert", "error", "task")
            .whereLayer("convert")
            .mayOnlyAccessLayers("error", "task")
            .whereLayer("error")
            .mayOnlyAccessLayers("task")
            .whereLayer("task")
            .mayNotAccessAnyLayer();

    @ArchTest
    static final ArchRule packages_of_the_worker_use_those_below_them_only = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("worker")
            .definedBy("dev.millrace.connect.worker")
            .layer("factory")
            .definedBy("..connect.worker.factory")
            .layer("offset")
            .definedBy("..connect.worker.offset")
            .layer("config")
            .definedBy("..connect.worker.config")
            .whereLayer("factory")
            .mayOnlyAccessLayers("offset", "config")
            .whereLayer("offset")
            .mayOnlyAccessLayers("config")
            .whereLayer("config")
            .mayNotAccessAnyLayer();

    @ArchTest
    static final ArchRule packages_form_no_cycle =
            slices().matching("dev.millrace.connect.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule the_runtime_knows_brokers_by_the_wire_alone = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.millrace.broker..",
                    "dev.millrace.server..",
                    "dev.millrace.pipeline..",
                    "dev.millrace.streams..");

    @ArchTest
    static final ArchRule the_runtime_is_not_kafkas = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.kafka.connect.runtime..", "org.apache.kafka.connect.util..");

    @ArchTest
    static final ArchRule what_is_deterministic_has_no_threads_and_clocks = noClasses()
            .that(DETERMINISTIC)
            .should()
            .dependOnClassesThat(
                    new DescribedPredicate<JavaClass>("are threads, executors, clocks, randomness, files or sockets") {
                        @Override
                        public boolean test(JavaClass type) {
                            return type.isAssignableTo(Executor.class)
                                    || type.isAssignableTo(InstantSource.class)
                                    || type.isAssignableTo(Random.class)
                                    || type.getPackageName().startsWith("java.nio.file")
                                    || type.getPackageName().startsWith("java.net")
                                    || type.isEquivalentTo(File.class);
                        }
                    });

    @ArchTest
    static final ArchRule what_is_deterministic_does_not_ask_for_the_time = noClasses()
            .that(DETERMINISTIC)
            .should()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(Thread.class, "sleep", long.class);

    @ArchTest
    static final ArchRule what_is_deterministic_uses_no_shell = noClasses()
            .that(DETERMINISTIC)
            .should()
            .dependOnClassesThat(new DescribedPredicate<JavaClass>("are in an @IoShell package") {
                @Override
                public boolean test(JavaClass type) {
                    return type.getPackage().isAnnotatedWith(IoShell.class);
                }
            });

    @ArchTest
    static final ArchRule resources_use_the_standard_api_only = noClasses()
            .that()
            .resideInAPackage("dev.millrace.connect.rest..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.jboss..", "io.undertow..", "jakarta.servlet..");

    /** The exception calls no plugin: it repeats a REST extension's calls of JAX-RS's {@code Configurable} on the server. */
    @ArchTest
    static final ArchRule no_method_of_a_plugin_is_called_by_reflection = noClasses()
            .that()
            .haveNameNotMatching(".*\\.ExtensionComponents")
            .should()
            .callMethod(Method.class, "invoke", Object.class, Object[].class)
            .because("rows.contract has the methods that Connect's API lacks");
}
