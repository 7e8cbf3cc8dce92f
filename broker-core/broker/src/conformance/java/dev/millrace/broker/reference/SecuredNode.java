package dev.millrace.broker.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.plain.PlainLoginModule;

/** One node with SASL/PLAIN and an authorizer: Millrace in this process, or Apache Kafka in a process of its own. */
final class SecuredNode implements AutoCloseable {

    private final int port = FreePorts.next();
    private final Map<String, String> settings = new HashMap<>();
    private AutoCloseable running = () -> {};

    private SecuredNode(Path directory, boolean withQuorum) {
        String passwords = Stream.concat(
                        Stream.of(User.SUPER_USER), User.ALL.stream().map(User::name))
                .map(user -> " user_" + user + "=\"" + User.passwordOf(user) + "\"")
                .collect(Collectors.joining());
        String listeners = "CLIENTS://127.0.0.1:" + port + ",NODES://127.0.0.1:" + FreePorts.next();
        if (withQuorum) {
            String controller = "127.0.0.1:" + FreePorts.next();
            listeners += ",CONTROLLER://" + controller;
            settings.put("controller.quorum.bootstrap.servers", controller);
        }
        settings.putAll(Map.ofEntries(
                Map.entry("process.roles", "broker,controller"),
                Map.entry("node.id", "1"),
                Map.entry("log.dirs", directory.resolve("data").toString()),
                Map.entry("listeners", listeners),
                Map.entry("controller.listener.names", "CONTROLLER"),
                Map.entry("inter.broker.listener.name", "NODES"),
                Map.entry(
                        "listener.security.protocol.map",
                        "CLIENTS:SASL_PLAINTEXT,NODES:PLAINTEXT,CONTROLLER:PLAINTEXT"),
                Map.entry("sasl.enabled.mechanisms", "PLAIN"),
                Map.entry(
                        "listener.name.clients.plain.sasl.jaas.config",
                        PlainLoginModule.class.getName() + " required" + passwords + ";"),
                Map.entry("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"),
                Map.entry("super.users", "User:ANONYMOUS;User:" + User.SUPER_USER),
                Map.entry("offsets.topic.num.partitions", "1"),
                Map.entry("offsets.topic.replication.factor", "1"),
                Map.entry("transaction.state.log.num.partitions", "1"),
                Map.entry("transaction.state.log.replication.factor", "1"),
                Map.entry("transaction.state.log.min.isr", "1"),
                Map.entry("group.consumer.session.timeout.ms", "900000"),
                Map.entry("group.consumer.max.session.timeout.ms", "900000")));
    }

    /** @param withQuorum whether the node is a cluster of one, which forwards requests to its controller */
    static SecuredNode millrace(Path directory, boolean withQuorum) {
        SecuredNode node = new SecuredNode(directory, withQuorum);
        if (withQuorum) {
            node.settings.put("controller.quorum.auto.join.enable", "true");
        }
        node.running = Broker.start(BrokerConfig.parse(node.settings));
        return node;
    }

    /** @param libraries the folder with Apache Kafka's jars */
    static SecuredNode kafka(Path directory, Path libraries) throws Exception {
        SecuredNode node = new SecuredNode(directory, true);
        Path file = Files.createDirectories(directory).resolve("server.properties");
        Files.write(
                file, node.settings.entrySet().stream().map(Object::toString).toList());
        Path log = directory.resolve("kafka.log");
        int status = launch(
                        libraries,
                        log,
                        "kafka.tools.StorageTool",
                        "format",
                        "--standalone",
                        "-t",
                        new Uuid(1, 1).toString(),
                        "-c",
                        file.toString())
                .waitFor();
        assertThat(status).as(Files.readString(log)).isZero();
        Process process = launch(libraries, log, "kafka.Kafka", file.toString());
        node.running = () -> process.destroyForcibly().waitFor();
        try {
            await("Apache Kafka")
                    .failFast(() -> assertThat(process.isAlive())
                            .as(Files.readString(log))
                            .isTrue())
                    .ignoreException(ConnectException.class)
                    .until(node::answers);
        } catch (RuntimeException | AssertionError e) {
            node.close();
            throw e;
        }
        return node;
    }

    private static Process launch(Path libraries, Path log, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                libraries + "/*"));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    private boolean answers() throws IOException {
        try (ClientConnection connection = new ClientConnection(address(), "probe")) {
            return connection.send(ApiKeys.API_VERSIONS, (short) 0, new ApiVersionsRequestData()) != null;
        }
    }

    InetSocketAddress address() {
        return new InetSocketAddress("127.0.0.1", port);
    }

    @Override
    public void close() throws Exception {
        running.close();
    }
}
