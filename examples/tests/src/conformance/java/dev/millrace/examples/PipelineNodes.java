package dev.millrace.examples;

import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The processes of a pipeline: one {@code run}, or the nodes of a cluster. Their terminal ends them. */
final class PipelineNodes {

    private static final String STARTING = "# The node is starting: ";

    private final Terminal terminal;
    private final int firstPort;
    private final List<String> lines = new ArrayList<>();
    private final List<Command> nodes = new ArrayList<>();
    private int kills;

    PipelineNodes(Terminal terminal, String file, int count) throws IOException {
        this.terminal = terminal;
        this.firstPort = FreePorts.firstOf(3 * count);
        String voters =
                IntStream.range(0, count).mapToObj(node -> address(node, 2)).collect(Collectors.joining(","));
        for (int node = 0; node < count; node++) {
            String listeners = " --override http.listeners=http://" + address(node, 1)
                    + " --override listeners=PLAINTEXT://" + address(node, 0);
            lines.add(
                    count == 1
                            ? "bin/millrace run " + file + listeners
                            : String.join(
                                    " --override ",
                                    "bin/millrace server" + listeners + ",CONTROLLER://" + address(node, 2),
                                    "node.id=" + (node + 1),
                                    "process.roles=broker,controller,connect",
                                    "controller.quorum.bootstrap.servers=" + voters,
                                    "log.dirs=node-" + node,
                                    "default.replication.factor=3",
                                    "min.insync.replicas=2"));
            nodes.add(terminal.start(lines.get(node)));
        }
        if (count > 1) {
            awaitReady();
            apply(file);
        }
    }

    void apply(String file) {
        InProcess.run(0, "apply " + terminal.resolve(file) + " --wait=0" + url(0));
    }

    private String address(int node, int listener) {
        return "127.0.0.1:" + (firstPort + 3 * node + listener);
    }

    /** Returns the option that leads a command to a node. */
    String url(int node) {
        return " --url http://" + address(node, 1);
    }

    String brokers() {
        return IntStream.range(0, nodes.size())
                .mapToObj(node -> address(node, 0))
                .collect(Collectors.joining(","));
    }

    String get(int node, String path) throws IOException {
        return ElasticsearchNode.send("GET", "http://" + address(node, 1) + path, "");
    }

    /** Returns how many operations a node has begun since its start. */
    long operations(int node) throws IOException {
        return nodes.get(node)
                .printed()
                .lines()
                .filter(line -> line.contains("An operation starts"))
                .count();
    }

    void awaitReady() {
        nodes.forEach(node -> node.awaitOutput("millrace ready"));
    }

    /** Kills a process and starts it again: in turn the one with the mirror, and any. */
    void kill(Random random) throws IOException {
        requireAlive();
        int any = random.nextInt(nodes.size());
        int node = kills++ % 2 == 1
                ? any
                : IntStream.range(0, nodes.size())
                        .filter(each -> metrics(each).contains("millrace_mirror_halted{"))
                        .findFirst()
                        .orElse(any);
        kill(node);
    }

    void kill(int node) throws IOException {
        nodes.get(node).close();
        nodes.set(node, terminal.start(lines.get(node)));
    }

    /** A run that starts without its source refuses its pipeline. It serves HTTP only after that check. */
    boolean haveStarted() {
        return IntStream.range(0, nodes.size()).noneMatch(node -> metrics(node).startsWith(STARTING));
    }

    void requireAlive() throws IOException {
        for (Command node : nodes) {
            if (!node.process().isAlive()) {
                throw new AssertionError("Millrace has ended: " + node.printed());
            }
        }
    }

    /** Returns the lines of all nodes' metrics that begin with a text. */
    List<String> series(String start) {
        return IntStream.range(0, nodes.size())
                .mapToObj(this::metrics)
                .flatMap(String::lines)
                .filter(line -> line.startsWith(start))
                .toList();
    }

    private String metrics(int node) {
        try (var body =
                URI.create("http://" + address(node, 1) + "/metrics").toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return STARTING + e;
        }
    }

    /** Returns the committed records of a topic. */
    String records(String topic) throws IOException {
        return terminal.run("bin/millrace tail " + topic + " --from-beginning --bootstrap-servers " + address(0, 0)
                + " --schema-registry-url http://" + address(0, 1));
    }
}
