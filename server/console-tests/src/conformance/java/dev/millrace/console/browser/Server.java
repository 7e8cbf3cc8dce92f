package dev.millrace.console.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.cli.main.Millrace;
import dev.millrace.server.Main;
import dev.millrace.testing.ChildProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** {@code millrace server} in a process of its own, with clients that prepare the data of a test. */
final class Server implements AutoCloseable {

    /** The start of each password, in the server's settings and in those of tests. */
    static final String SECRET = "xyzzy";

    private static final Pattern READY = Pattern.compile("millrace ready: bootstrap (\\S+), http ([^\\s,]+)\\s");
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Path folder;
    private final Map<String, String> login;
    private final ChildProcess process;
    private final MatchResult addresses;
    private final Admin admin;
    private final KafkaProducer<byte[], byte[]> producer;

    /**
     * Starts the server, and waits until it is ready.
     *
     * @param settings {@code key=value} each
     */
    Server(Path folder, String... settings) throws IOException {
        this(folder, Map.of(), settings);
    }

    /** @param login the security settings of the test's own clients */
    Server(Path folder, Map<String, String> login, String... settings) throws IOException {
        this.login = login;
        this.folder = Files.createDirectories(folder).toAbsolutePath();
        Stream<String> overrides = Stream.concat(
                        Stream.of(
                                "listeners=PLAINTEXT://127.0.0.1:0",
                                "http.listeners=http://127.0.0.1:0",
                                "connect.config.providers=file",
                                "log.retention.check.interval.ms=86400000", // Tests send records of 1970.
                                "connect.ssl.key.password=" + SECRET + "-worker",
                                "connect.value.converter.basic.auth.user.info=ada:" + SECRET + "-registry",
                                "ssl.keystore.password=" + SECRET + "-broker",
                                "log.dirs=" + this.folder.resolve("data")),
                        Stream.of(settings))
                .flatMap(setting -> Stream.of("--override", setting));
        List<String> command = new ArrayList<>(ChildProcess.java(
                Main.class, Stream.concat(Stream.of("server"), overrides).toArray(String[]::new)));
        command.add(1, "-Dmillrace.home=" + Path.of("../..").toAbsolutePath()); // It has the manual.
        process = new ChildProcess(log(), command);
        try {
            addresses = await("the ready line in " + log())
                    .failFast(() -> assertThat(Files.readString(log())).doesNotContainPattern("(?m)^millrace: "))
                    .until(
                            () -> READY.matcher(Files.readString(log()))
                                    .results()
                                    .findFirst(),
                            Optional::isPresent)
                    .orElseThrow();
        } catch (RuntimeException e) {
            process.close();
            throw e;
        }
        admin = Admin.create(clientSettings());
        producer = new KafkaProducer<>(clientSettings(), new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Returns the file with the server's output. */
    Path log() {
        return folder.resolve("server.log");
    }

    /** Returns {@code http://host:port}. */
    String url() {
        return addresses.group(2);
    }

    String bootstrapServers() {
        return addresses.group(1);
    }

    Map<String, Object> clientSettings() {
        Map<String, Object> settings = new HashMap<>(login);
        settings.put("bootstrap.servers", bootstrapServers());
        return settings;
    }

    Admin admin() {
        return admin;
    }

    void createTopic(String name, int partitions) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1)))
                .all()
                .get();
    }

    /** Appends records without keys. */
    void send(String topic, String... values) throws Exception {
        send(Stream.of(values)
                .map(value -> new ProducerRecord<byte[], byte[]>(topic, value.getBytes(UTF_8)))
                .toList());
    }

    void send(List<ProducerRecord<byte[], byte[]>> records) throws Exception {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        records.forEach(record -> sent.add(producer.send(record)));
        for (Future<RecordMetadata> each : sent) {
            each.get();
        }
    }

    /** Commits a group's offset in partition 0. */
    void commit(String group, String topic, long offset) throws Exception {
        admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    /** Returns a group's committed offsets. */
    List<Long> committed(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().values().stream()
                .map(OffsetAndMetadata::offset)
                .toList();
    }

    /** Writes files, by their names, into a new folder, and returns it. */
    Path write(Map<String, String> files) throws IOException {
        Path written = Files.createTempDirectory(folder, "files");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(written.resolve(file.getKey()), file.getValue());
        }
        return written;
    }

    /** Deploys the files of a pipeline, one of which is {@code pipeline.yaml}, and returns their folder. */
    Path apply(Map<String, String> files) throws IOException {
        Path pipeline = write(files);
        millrace("apply", pipeline.toString(), "--url", url());
        return pipeline;
    }

    /** Runs a command in this process, requires its success, and returns its output. */
    String millrace(String... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        int status = new Millrace(new PrintWriter(out), new PrintWriter(err)).execute(arguments);
        assertThat(status).as("the status after: %s%s", out, err).isZero();
        return out.toString();
    }

    /** Returns the words that bash passes to {@code millrace}. */
    Stream<String> arguments(String line) throws IOException {
        assertThat(line).as("a command for this server").containsAnyOf(url(), bootstrapServers());
        Process shell = new ProcessBuilder("bash").redirectErrorStream(true).start();
        try (OutputStream script = shell.getOutputStream()) {
            script.write(("millrace() { printf '%s\\0' \"$@\"; }\n" + line + "\n").getBytes(UTF_8));
        }
        String words = new String(shell.getInputStream().readAllBytes(), UTF_8);
        return Stream.of(words.substring(0, words.length() - 1).split("\0", -1));
    }

    HttpResponse<String> get(String path) throws Exception {
        return call("GET", path, "");
    }

    /** Sends a request to a path below the server's root. */
    HttpResponse<String> call(String method, String path, String json) throws Exception {
        return HTTP.send(
                HttpRequest.newBuilder(URI.create(url() + path))
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(json))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        try (process) {
            producer.close();
            admin.close();
        }
    }
}
