package dev.millrace.broker.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.chaos.BrokerProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;

/** Three nodes in processes of their own. Each runs Apache Kafka or Millrace, on the same settings and the same directory. */
final class MixedCluster implements AutoCloseable {
    static final List<Integer> NODES = List.of(1, 2, 3);
    static final int EXTRA_BROKER = 9;
    static final String TOPIC = "orders";
    static final int PARTITIONS = 6;
    static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int TOOL = 0;
    private static final int FIRST_PORT = Integer.getInteger("port", 31_000);

    enum Product {
        KAFKA,
        MILLRACE,
        /** An earlier release of Millrace, whose jars are in {@code -Dreleased.libs=FOLDER}. */
        RELEASED
    }

    final String bootstrap = each(MixedCluster::brokerAddress);
    final Admin admin;
    private final boolean secured;
    private final Path folder;
    private final boolean staticVoters;
    private final Map<Integer, Process> processes = new HashMap<>();

    MixedCluster(Path folder, boolean staticVoters) {
        this(folder, staticVoters, false);
    }

    /** @param secured whether the nodes have the settings of {@link ClusterSecurity} */
    MixedCluster(Path folder, boolean staticVoters, boolean secured) {
        this.folder = folder;
        this.staticVoters = staticVoters;
        this.secured = secured;
        this.admin = Admin.create(administrator());
    }

    private Map<String, Object> administrator() {
        Map<String, Object> settings = secured ? ClusterSecurity.ofAdministrator() : new HashMap<>();
        settings.put("bootstrap.servers", secured ? each(MixedCluster::interBrokerAddress) : bootstrap);
        settings.put("request.timeout.ms", 3_000);
        return settings;
    }

    /** Returns the settings of a client. The user counts only in a secured cluster. */
    Map<String, Object> clientOf(String user) {
        Map<String, Object> settings = new HashMap<>(secured ? ClusterSecurity.ofUser(user) : Map.of());
        settings.put("bootstrap.servers", bootstrap);
        return settings;
    }

    /** Runs one of Kafka's tools as the administrator, and returns its output. */
    String tool(String mainClass, String arguments) throws Exception {
        Map<String, Object> settings = administrator();
        Path login = Files.write(
                folder.resolve("admin.properties"),
                settings.entrySet().stream()
                        .filter(setting -> !setting.getKey().equals("request.timeout.ms"))
                        .map(Object::toString)
                        .toList());
        List<String> all = new ArrayList<>(List.of(
                "--bootstrap-server",
                settings.get("bootstrap.servers").toString(),
                "--command-config",
                login.toString()));
        all.addAll(List.of(arguments.split(" ")));
        Files.deleteIfExists(log(TOOL, Product.KAFKA));
        int status = launch(TOOL, Product.KAFKA, mainClass, all).waitFor();
        String output = Files.readString(log(TOOL, Product.KAFKA));
        assertThat(status).as(output).isZero();
        return output;
    }

    private Path log(int id, Product product) {
        return folder.resolve(product + "-" + id + ".log");
    }

    /** Starts all nodes on new directories, and creates the topic. */
    void found(Product product) throws Exception {
        String clusterId = Uuid.randomUuid().toString();
        String voters = each(id -> id + "@" + controllerAddress(id) + ":" + Uuid.randomUuid());
        Files.createDirectories(folder);
        for (int id : NODES) {
            startNew(id, product, clusterId, staticVoters ? List.of() : List.of("--initial-controllers", voters));
        }
        awaitInSync();
        admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 3)))
                .all()
                .get();
        awaitInSync();
    }

    /** Starts {@link #EXTRA_BROKER} on a new directory. */
    void addBroker(Product product) throws Exception {
        startNew(EXTRA_BROKER, product, admin.describeCluster().clusterId().get(), List.of());
        awaitInSync();
    }

    private void startNew(int id, Product product, String clusterId, List<String> formatOptions) throws Exception {
        Files.write(settingsFile(id), settings(id));
        if (product == Product.KAFKA) {
            List<String> format = new ArrayList<>(
                    List.of("format", "-t", clusterId, "-c", settingsFile(id).toString()));
            format.addAll(formatOptions);
            assertThat(launch(id, product, "kafka.tools.StorageTool", format).waitFor())
                    .isZero();
        }
        start(id, product);
    }

    private List<String> settings(int id) {
        boolean votes = NODES.contains(id);
        String ofBroker = secured
                ? "CLIENTS://" + brokerAddress(id) + ",BROKERS://" + interBrokerAddress(id)
                : "PLAINTEXT://" + brokerAddress(id);
        List<String> settings = new ArrayList<>(List.of(
                "node.id=" + id,
                votes ? "process.roles=broker,controller" : "process.roles=broker",
                "log.dirs=" + folder.resolve("data-" + id),
                "listeners=" + ofBroker + (votes ? ",CONTROLLER://" + controllerAddress(id) : ""),
                "controller.listener.names=CONTROLLER",
                staticVoters
                        ? "controller.quorum.voters=" + each(voter -> voter + "@" + controllerAddress(voter))
                        : "controller.quorum.bootstrap.servers=" + each(MixedCluster::controllerAddress),
                "min.insync.replicas=2",
                "offsets.topic.num.partitions=3",
                "share.coordinator.state.topic.num.partitions=3",
                "share.coordinator.state.topic.prune.interval.ms=10000",
                "transaction.state.log.num.partitions=3",
                "metadata.log.max.record.bytes.between.snapshots=5000",
                "group.initial.rebalance.delay.ms=0"));
        if (secured) {
            settings.addAll(ClusterSecurity.ofNode());
        }
        return settings;
    }

    void start(int id, Product product) throws IOException {
        processes.put(
                id,
                product == Product.KAFKA
                        ? launch(
                                id,
                                product,
                                "kafka.Kafka",
                                List.of(settingsFile(id).toString()))
                        : launch(id, product, BrokerProcess.class.getName(), settings(id)));
    }

    private static String jarsIn(String property) {
        return Objects.requireNonNull(System.getProperty(property), "Set " + property + " to a folder of jars") + "/*";
    }

    private Process launch(int id, Product product, String mainClass, List<String> arguments) throws IOException {

        String classPath = switch (product) {
            case KAFKA -> jarsIn("kafka.libs");
            case MILLRACE -> System.getProperty("java.class.path");
            case RELEASED ->
                jarsIn("released.libs")
                        + File.pathSeparator
                        + Path.of("target/test-classes").toAbsolutePath();
        };
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                mainClass));
        command.addAll(arguments);
        return new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(log(id, product).toFile()))
                .start();
    }

    void stop(int id) {
        processes.get(id).destroy();
        processes.remove(id).onExit().join();
    }

    void kill(int id) {
        processes.remove(id).destroyForcibly().onExit().join();
    }

    int activeController() throws Exception {
        return admin.describeMetadataQuorum().quorumInfo().get().leaderId();
    }

    /** Waits until all nodes have joined, every ISR is complete, and each partition has its preferred leader. */
    void awaitInSync() {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .failFast(
                        "A node has ended: see its log in " + folder,
                        () -> !processes.values().stream().allMatch(Process::isAlive))
                .untilAsserted(() -> {
                    assertThat(admin.describeCluster().nodes().get()).hasSize(processes.size());
                    assertThat(admin.describeMetadataQuorum().quorumInfo().get().voters())
                            .hasSameSizeAs(NODES);
                    admin.electLeaders(ElectionType.PREFERRED, null)
                            .partitions()
                            .get();
                    Set<String> topics = admin.listTopics(new ListTopicsOptions().listInternal(true))
                            .names()
                            .get();
                    assertThat(admin.describeTopics(topics)
                                    .allTopicNames()
                                    .get()
                                    .values())
                            .flatMap(TopicDescription::partitions)
                            .allMatch(partition -> partition.isr().size() == NODES.size()
                                    && partition.replicas().get(0).equals(partition.leader()));
                });
    }

    private Path settingsFile(int id) {
        return folder.resolve("node-" + id + ".properties");
    }

    static String brokerAddress(int id) {
        return "127.0.0.1:" + (FIRST_PORT + id);
    }

    private static String interBrokerAddress(int id) {
        return brokerAddress(EXTRA_BROKER + id);
    }

    private static String controllerAddress(int id) {
        return brokerAddress(NODES.size() + id);
    }

    private static String each(Function<Integer, String> item) {
        return NODES.stream().map(item).collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        List.copyOf(processes.keySet()).forEach(this::kill);
    }
}
