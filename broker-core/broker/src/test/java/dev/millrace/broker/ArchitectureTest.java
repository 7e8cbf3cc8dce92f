package dev.millrace.broker;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.conditions.ArchPredicates.are;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.log.batch.AppendOrigin;
import dev.millrace.broker.log.batch.BatchBuilder;
import dev.millrace.broker.log.batch.RecordErrors;
import dev.millrace.broker.log.batch.SnappyChunks;
import dev.millrace.broker.log.batch.TransactionalBatch;
import dev.millrace.broker.log.compaction.DirtyRange;
import dev.millrace.broker.log.directory.AtomicFile;
import dev.millrace.broker.log.epoch.EpochEndOffset;
import dev.millrace.broker.log.producer.ProducerStatus;
import dev.millrace.broker.log.segment.LogSlice;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.statemachine.Deterministic;
import dev.millrace.broker.statemachine.IoShell;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Checks the order of packages and the other design rules of the three broker modules. */
@AnalyzeClasses(packages = "dev.millrace.broker", importOptions = ArchitectureTest.MainClasses.class)
class ArchitectureTest {

    /** Excludes tests, including the test jars of the other modules. */
    static final class MainClasses implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return new ImportOption.DoNotIncludeTests().includes(location) && !location.contains("-tests.jar");
        }
    }

    private static final String ROOT = "dev.millrace.broker";

    /** A package may only import packages that come later. The implementation of a port comes before the port. */
    private static final List<String> ORDER = List.of(
            "",
            ".metrics",
            ".network",
            ".network.tls",
            ".network.memory",
            ".tls",
            ".sasl",
            ".login",
            ".membership",
            ".replication",
            ".authorizer",
            ".request.controller",
            ".request.forwarding",
            ".request.record",
            ".request.topic",
            ".request.replica",
            ".request.config",
            ".request.cluster",
            ".request.security",
            ".request.group",
            ".request.share",
            ".request.transaction",
            ".request.telemetry",
            ".request.rule",
            ".request",
            ".coordination",
            ".coordination.transaction",
            ".coordination.share",
            ".coordinator.group.shard",
            ".coordinator.group.share",
            ".coordinator.group.consumer",
            ".coordinator.group.classic",
            ".coordinator.group.offset",
            ".coordinator.group.subscription",
            ".coordinator.group",
            ".coordinator.group.assignor",
            ".coordinator.transaction",
            ".coordinator.share",
            ".coordinator",
            ".partition",
            ".partition.directory",
            ".metadata.quorum.kraft",
            ".peer",
            ".metadata.quorum",
            ".metadata",
            ".metadata.controller",
            ".metadata.command",
            ".metadata.config",
            ".metadata.image",
            ".quota",
            ".audit",
            ".regex",
            ".wire",
            ".log.file",
            ".log",
            ".log.recovery",
            ".log.compaction",
            ".log.producer",
            ".log.epoch",
            ".log.segment",
            ".log.index",
            ".log.batch",
            ".log.directory",
            ".log.disk",
            ".log.config",
            ".thread",
            ".config",
            ".statemachine");

    @ArchTest
    static final ArchRule packages_import_only_later_packages = classes()
            .should(new ArchCondition<>("import only packages that come later in " + ORDER) {
                @Override
                public void check(JavaClass from, ConditionEvents events) {
                    from.getDirectDependenciesFromSelf().stream()
                            .filter(dependency -> isOurs(dependency.getTargetClass()))
                            .filter(dependency -> rank(from) > rank(dependency.getTargetClass()))
                            .forEach(dependency ->
                                    events.add(SimpleConditionEvent.violated(from, dependency.getDescription())));
                }
            });

    private static boolean isOurs(JavaClass type) {
        return type.getPackageName().startsWith(ROOT);
    }

    private static int rank(JavaClass type) {
        int rank = ORDER.indexOf(type.getPackageName().substring(ROOT.length()));
        assertThat(rank)
                .as("the position of %s in ORDER", type.getPackageName())
                .isNotNegative();
        return rank;
    }

    @ArchTest
    static final ArchRule no_packages_form_a_cycle =
            slices().matching(ROOT + ".(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule handler_packages_do_not_depend_on_each_other = slices().matching(ROOT + ".request.(*)..")
            .should()
            .notDependOnEachOther()
            .ignoreDependency(DescribedPredicate.alwaysTrue(), resideInAPackage(ROOT + ".request.rule"));

    @ArchTest
    static final ArchRule handlers_are_only_visible_in_their_package = classes()
            .that()
            .resideInAPackage(ROOT + ".request.*..")
            .and()
            .areAssignableTo(ApiHandler.class)
            .and()
            .areNotInterfaces()
            .should()
            .notBePublic();

    @ArchTest
    static final ArchRule coordinators_do_not_depend_on_each_other =
            slices().matching(ROOT + ".coordinator.(*)..").should().notDependOnEachOther();

    private static final String[] GROUP_TYPES =
            in(".coordinator.group.classic", ".coordinator.group.consumer", ".coordinator.group.share");

    @ArchTest
    static final ArchRule group_events_are_only_visible_in_the_package_of_their_group_type = classes()
            .that()
            .resideInAnyPackage(GROUP_TYPES)
            .and()
            .areAssignableTo(GroupEvent.class)
            .should()
            .bePackagePrivate()
            .because("only a group type itself may change or read the state of its groups");

    @ArchTest
    static final ArchRule other_packages_use_the_log_only_through_its_api = noClasses()
            .that()
            .resideOutsideOfPackage(ROOT + ".log..")
            .should()
            .dependOnClassesThat(resideInAPackage(ROOT + ".log..")
                    .and(not(resideInAnyPackage(in(".log", ".log.config", ".log.disk", ".log.file"))))
                    .and(not(belongToAnyOf(
                            AppendOrigin.class,
                            AtomicFile.class,
                            BatchBuilder.class,
                            DirtyRange.class,
                            EpochEndOffset.class,
                            LogSlice.class,
                            ProducerStatus.class,
                            RecordErrors.class,
                            SnappyChunks.class,
                            TransactionalBatch.class))))
            .because("the API of a log is PartitionLog, with the types of its parameters and results");

    private static final DescribedPredicate<JavaClass> DETERMINISTIC = describe(
            "in a package that is @Deterministic", type -> type.getPackage().isAnnotatedWith(Deterministic.class));

    private static final Set<String> CLOCKS_AND_RANDOMNESS = Set.of(
            "java.lang.System.currentTimeMillis",
            "java.lang.System.nanoTime",
            "java.lang.Math.random",
            "java.util.UUID.randomUUID",
            "org.apache.kafka.common.Uuid.randomUuid",
            "java.time.Instant.now",
            "java.time.LocalDateTime.now",
            "java.time.Clock.systemUTC",
            "java.time.Clock.systemDefaultZone");

    @ArchTest
    static final ArchRule deterministic_packages_use_no_clock_or_randomness = noClasses()
            .that(DETERMINISTIC)
            .should()
            .accessTargetWhere(describe(
                    "a clock or a source of randomness",
                    access -> CLOCKS_AND_RANDOMNESS.contains(
                            access.getTargetOwner().getFullName() + "." + access.getName())))
            .because("the Loop port provides the time, and callers provide random ids");

    @ArchTest
    static final ArchRule deterministic_packages_use_no_threads_files_or_sockets = noClasses()
            .that(DETERMINISTIC)
            .should()
            .dependOnClassesThat(are(describe("threads, files or sockets", ArchitectureTest::isThreadFileOrSocket)))
            .because("these are hidden behind the ports Loop, Disk and MetadataLog");

    private static boolean isThreadFileOrSocket(JavaClass type) {
        String name = type.getFullName();
        return switch (type.getPackageName()) {
            case "java.nio.channels" -> !name.endsWith(".WritableByteChannel");
            case "java.nio.file" -> !name.endsWith("Exception");
            case "java.io" -> name.contains(".File") || name.endsWith(".RandomAccessFile");
            case "java.net" -> !name.endsWith(".InetAddress");
            case "java.util.concurrent" ->
                name.endsWith("Executors")
                        || name.endsWith("ExecutorService")
                        || name.endsWith("PoolExecutor")
                        || name.endsWith("ForkJoinPool")
                        || name.endsWith("ThreadLocalRandom");
            case "java.util" -> name.equals("java.util.Random") || name.equals("java.util.Timer");
            case "java.security" -> name.equals("java.security.SecureRandom");
            default -> false;
        };
    }

    @ArchTest
    static final ArchRule deterministic_packages_neither_start_threads_nor_block = noClasses()
            .that(DETERMINISTIC)
            .should()
            .accessTargetWhere(describe("a thread or a blocking wait", ArchitectureTest::isThreading));

    private static boolean isThreading(JavaAccess<?> access) {
        String method = access.getName();
        if (access.getTargetOwner().isEquivalentTo(Thread.class)) {
            return !method.equals("onSpinWait");
        }
        return access.getTargetOwner().isEquivalentTo(CompletableFuture.class)
                && (method.endsWith("Async") || method.equals("get") || method.equals("join"));
    }

    @ArchTest
    static void every_package_is_deterministic_or_an_io_shell(JavaClasses all) {
        all.stream()
                .map(JavaClass::getPackage)
                .distinct()
                .forEach(found -> assertThat(
                                found.isAnnotatedWith(Deterministic.class) ^ found.isAnnotatedWith(IoShell.class))
                        .as("%s has a package-info with one of @Deterministic, @IoShell", found.getName())
                        .isTrue());
    }

    @ArchTest
    static final ArchRule only_request_handling_uses_protocol_messages = noClasses()
            .that()
            .resideOutsideOfPackages(in(
                    ".network..",
                    ".authorizer",
                    ".request..",
                    ".coordination..",
                    ".wire",
                    ".membership",
                    ".replication",
                    ".peer",
                    ".metadata.quorum.kraft"))
            .and()
            .resideOutsideOfPackage(ROOT + ".coordinator..")
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                    "org.apache.kafka.common.message..",
                    "org.apache.kafka.common.protocol..",
                    "org.apache.kafka.common.requests.."))
            .because("they are not a public API of Kafka and can change with every version");

    @ArchTest
    static final ArchRule only_wire_and_log_parse_record_batches = noClasses()
            .that()
            .resideOutsideOfPackages(in(
                    ".metadata.quorum.kraft",
                    ".wire",
                    ".log",
                    ".log.batch",
                    ".log.compaction",
                    ".log.config",
                    ".log.file",
                    ".log.segment"))
            .should()
            .dependOnClassesThat(resideInAnyPackage("org.apache.kafka.common.record.."))
            .because("on the hot path a batch is opaque bytes");

    @ArchTest
    static final ArchRule only_the_quorum_uses_raft_and_the_controller_library = noClasses()
            .that()
            .resideOutsideOfPackages(in(".metadata.quorum.kraft", ".request.controller", ".authorizer"))
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                    "org.apache.kafka.raft..",
                    "org.apache.kafka.controller..",
                    "org.apache.kafka.image..",
                    "org.apache.kafka.metadata..",
                    "org.apache.kafka.server.common..",
                    "org.apache.kafka.snapshot.."));

    @ArchTest
    static final ArchRule only_network_and_wire_use_netty = noClasses()
            .that()
            .resideOutsideOfPackages(in(".network..", ".wire"))
            .should()
            .dependOnClassesThat(resideInAnyPackage("io.netty.."));

    @ArchTest
    static final ArchRule other_modules_see_only_broker_and_its_config = classes()
            .that()
            .resideInAPackage(ROOT)
            .and()
            .arePublic()
            .should()
            .haveFullyQualifiedName(Broker.class.getName())
            .orShould()
            .haveFullyQualifiedName(BrokerConfig.class.getName());

    private static String[] in(String... packages) {
        String[] full = new String[packages.length];
        for (int i = 0; i < packages.length; i++) {
            full[i] = ROOT + packages[i];
        }
        return full;
    }
}
