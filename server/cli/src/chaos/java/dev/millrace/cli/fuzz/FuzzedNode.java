package dev.millrace.cli.fuzz;

import static org.awaitility.Awaitility.await;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.RoleAcls;
import dev.millrace.server.Main;
import dev.millrace.testing.FreePorts;
import dev.millrace.testing.ProcessStarts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Runs a node with logins and ACLs in a process of its own, on loopback and with the default heap. No user but
 * {@link #ROOT} may change brokers, voters or their configs, so no request can make the node contact another address.
 */
final class FuzzedNode implements AutoCloseable {

    static final String ROOT = "root";
    static final String WITHOUT_RIGHTS = "nobody";
    /** May use {@link #NAMES}, describe the cluster, and has the role {@code operate}. */
    static final String WITH_RIGHTS = "user";

    static final String PASSWORD = "pw";
    static final String SOUND_TOPIC = "sound";

    /** The names of topics, groups and transactional ids. The first topic exists at the start. */
    static final List<String> NAMES = List.of("fuzz-a", "fuzz-b", "fuzz-c");

    /** The path of {@code bin/millrace}. Without it, the node runs on the class path of the test. */
    private static final String LAUNCHER = System.getProperty("millrace.fuzz.launcher");

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    final int brokerPort = FreePorts.next();
    final int httpPort = FreePorts.next();
    final List<Integer> kafkaPorts = new ArrayList<>(List.of(brokerPort));

    private final Path output;
    private final Process process;

    /** @param withQuorum whether the node is a cluster of one, with a controller listener, or standalone */
    FuzzedNode(Path folder, boolean withQuorum) throws IOException {
        List<String> settings = new ArrayList<>(List.of("""
                process.roles=broker,controller,connect
                node.id=1
                log.dirs=data
                http.listeners=http://127.0.0.1:%d
                sasl.enabled.mechanisms=PLAIN
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:root
                connection.failed.authentication.delay.ms=0
                group.initial.rebalance.delay.ms=0
                group.min.session.timeout.ms=10
                offsets.topic.num.partitions=2
                transaction.state.log.num.partitions=2
                log.segment.bytes=8000000
                log.retention.bytes=16000000
                log.retention.check.interval.ms=5000
                connect.offset.storage.partitions=1
                connect.status.storage.partitions=1
                connect.plugin.discovery=service_load
                listener.name.sasl_plaintext.plain.sasl.jaas.config=%s""".formatted(httpPort, users())));
        String listeners = "listeners=SASL_PLAINTEXT://127.0.0.1:" + brokerPort;
        if (withQuorum) {
            int port = FreePorts.next();
            kafkaPorts.add(port);
            settings.add(listeners + """
                    ,CONTROLLER://127.0.0.1:%d
                    controller.quorum.bootstrap.servers=127.0.0.1:%d
                    controller.quorum.auto.join.enable=true
                    controller.listener.names=CONTROLLER
                    listener.security.protocol.map=SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT
                    inter.broker.listener.name=SASL_PLAINTEXT
                    sasl.mechanism.inter.broker.protocol=PLAIN
                    sasl.mechanism.controller.protocol=PLAIN
                    offsets.topic.replication.factor=1
                    transaction.state.log.replication.factor=1
                    transaction.state.log.min.isr=1
                    listener.name.controller.plain.sasl.jaas.config=%s""".formatted(port, port, users()));
        } else {
            settings.add(listeners);
        }
        login().forEach((name, value) -> settings.add("connect." + name + "=" + value));
        Files.write(folder.resolve("server.properties"), settings);
        output = folder.resolve("output.txt");
        process = ProcessStarts.start(launch(folder).redirectErrorStream(true).redirectOutput(output.toFile()));
    }

    private static String users() {
        return PLAIN + "username=root password=pw user_root=pw user_nobody=pw user_user=pw;";
    }

    private static Map<String, String> login() {
        return Map.of(
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", PLAIN + "username=root password=pw;");
    }

    private static ProcessBuilder launch(Path folder) {
        var builder = new ProcessBuilder(new ArrayList<>()).directory(folder.toFile());
        String temporary = "-Djava.io.tmpdir=" + folder;
        if (LAUNCHER == null) {
            builder.command(new ArrayList<>(List.of(
                    System.getProperty("java.home") + "/bin/java",
                    "-Xmx512m",
                    "-Xss512k",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    temporary,
                    "-cp",
                    System.getProperty("java.class.path"),
                    Main.class.getName())));
        } else {
            builder.command().add(LAUNCHER);
            builder.environment().merge("MILLRACE_JVM_OPTS", temporary, (given, own) -> given + " " + own);
        }
        builder.command().addAll(List.of("server", "server.properties"));
        return builder;
    }

    /** Waits for the node, and creates the topics and the ACLs. Returns the id of the first topic. */
    Uuid prepare() throws Exception {
        await().ignoreExceptionsInstanceOf(IOException.class).until(() -> {
            if (!isAlive()) {
                throw new IllegalStateException("The node has ended: " + Files.readString(output));
            }
            new Socket(InetAddress.getLoopbackAddress(), brokerPort).close();
            return true;
        });
        List<AclBinding> acls = new ArrayList<>();
        for (ResourceType type : List.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)) {
            NAMES.forEach(name -> acls.add(allow(AclOperation.ALL, type, name)));
        }
        acls.add(allow(AclOperation.DESCRIBE, ResourceType.CLUSTER, "kafka-cluster"));
        acls.add(allow(AclOperation.DESCRIBE_CONFIGS, ResourceType.CLUSTER, "kafka-cluster"));
        acls.add(allow(AclOperation.DESCRIBE_CONFIGS, ResourceType.GROUP, "*"));
        acls.add(RoleAcls.granting(HttpRole.OPERATE, new KafkaPrincipal("User", WITH_RIGHTS)));
        try (Admin admin = Admin.create(clientSettings())) {
            admin.createAcls(acls).all().get();
            var created = admin.createTopics(
                    List.of(new NewTopic(SOUND_TOPIC, 2, (short) 1), new NewTopic(NAMES.get(0), 4, (short) 1)));
            created.all().get();
            return created.topicId(NAMES.get(0)).get();
        }
    }

    private static AclBinding allow(AclOperation operation, ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + WITH_RIGHTS, "*", operation, AclPermissionType.ALLOW));
    }

    Map<String, Object> clientSettings() {
        Map<String, Object> settings = new HashMap<>(login());
        settings.put("bootstrap.servers", "127.0.0.1:" + brokerPort);
        return settings;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the first lines of the node's output that report an Error of the JVM. */
    List<String> fatalLines() throws IOException {
        try (Stream<String> lines = Files.lines(output, StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.contains("OutOfMemoryError")
                            || line.contains("StackOverflowError")
                            || line.contains("Halting the process"))
                    .limit(10)
                    .toList();
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
