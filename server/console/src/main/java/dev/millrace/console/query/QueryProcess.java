package dev.millrace.console.query;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.console.ConsoleContext;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.query.QueryTopics.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.utils.KafkaThread;

/**
 * Runs queries in another JVM, since one row can take any memory and time, and a thread can't be stopped. The two exchange lines:
 * a request, questions about its topics with their answers, and frames up to the last. Any thread.
 */
final class QueryProcess implements AutoCloseable {

    /** Begins a line that asks for the kind of a topic. */
    static final String QUESTION = "?";

    private static final List<String> JVM_OPTIONS = List.of(
            "-Xms32m",
            "-Xmx128m",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-XX:+DisplayVMOutputToStderr",
            "-Xlog:disable");

    /** The server's archive of classes, and the options that it needs. */
    private static final Pattern PASSED_OPTIONS = Pattern.compile("-XX:\\+UseCompactObjectHeaders"
            + "|(-XX:AOTCache|--add-opens|--enable-native-access|--sun-misc-unsafe-memory-access)=.*");

    /** The properties that name the program's folders, or configure TLS, logins and proxies. */
    private static final Pattern PASSED_PROPERTIES =
            Pattern.compile("(millrace|javax|java\\.(security|net)|jdk\\.tls|org\\.apache\\.kafka|https?)\\..*");

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Has passwords, so it travels through the pipe and not in arguments. */
    record Request(
            String sql,
            boolean follows,
            List<String> topics,
            Map<String, String> login,
            Map<String, String> registry,
            Map<String, String> properties) {}

    private final ConsoleContext context;
    private final Process process;
    private volatile QueryFrame latest = QueryFrame.STARTING;

    QueryProcess(ConsoleContext context) {
        this.context = context;
        var builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString());
        builder.command().addAll(JVM_OPTIONS);
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(PASSED_OPTIONS.asMatchPredicate())
                .forEach(builder.command()::add);
        builder.command()
                .addAll(List.of("-cp", System.getProperty("java.class.path"), "dev.millrace.console.query.QueryMain"));
        // The server's agents would open their ports again, and its heap would replace this one.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        try {
            this.process =
                    builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        } catch (IOException e) {
            throw new UncheckedIOException("The process for a query can't be started", e);
        }
    }

    QueryFrame latest() {
        return latest;
    }

    boolean isBusy() {
        return latest.phase() != QueryFrame.Phase.ENDED;
    }

    /** Other failures than a mistake or a missing right, such as a full heap, may have damaged the process. */
    boolean isReusable() {
        QueryFrame.Failure failure = latest.failure();
        return !isBusy()
                && process.isAlive()
                && (failure == null || failure.line() > 0 || !failure.denied().isEmpty());
    }

    void start(String sql, boolean follows, Map<String, Object> login) {
        latest = QueryFrame.STARTING;
        KafkaThread.daemon("console-query", () -> latest = run(sql, follows, login))
                .start();
    }

    private QueryFrame run(String sql, boolean follows, Map<String, Object> login) {
        BufferedReader in = process.inputReader(UTF_8);
        var out = new PrintStream(process.getOutputStream(), true, UTF_8);
        try {
            ClusterClient cluster = context.cluster().client();
            Map<String, String> settings = texts(login);
            settings.put(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, "false");
            Map<String, String> properties = System.getProperties().stringPropertyNames().stream()
                    .filter(PASSED_PROPERTIES.asMatchPredicate())
                    .collect(Collectors.toMap(name -> name, System::getProperty));
            out.println(JSON.writeValueAsString(new Request(
                    sql,
                    follows,
                    List.copyOf(cluster.topicNames()),
                    settings,
                    texts(context.registrySettings()),
                    properties)));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.startsWith(QUESTION)) {
                    String topic = line.substring(QUESTION.length());
                    out.println(context.hasSecrets(topic) ? Kind.SECRET : Kind.of(cluster, topic));
                    continue;
                }
                QueryFrame frame = JSON.readValue(line, QueryFrame.class);
                if (frame.phase() == QueryFrame.Phase.ENDED) {
                    return frame;
                }
                latest = frame;
            }
            return QueryFrame.failed("The query's process has ended: see the server's output", 0, List.of());
        } catch (IOException | KafkaException e) {
            close();
            return QueryFrame.failed(e.getMessage(), 0, List.of());
        }
    }

    private static Map<String, String> texts(Map<String, Object> settings) {
        Map<String, String> texts = new HashMap<>();
        settings.forEach((name, value) -> {
            if (value != null) {
                texts.put(name, textOf(value));
            }
        });
        return texts;
    }

    private static String textOf(Object setting) {
        if (setting instanceof Password password) {
            return password.value();
        } else if (setting instanceof List<?> list) {
            return list.stream().map(QueryProcess::textOf).collect(Collectors.joining(","));
        }
        return setting instanceof Class<?> type ? type.getName() : setting.toString();
    }

    @Override
    public void close() {
        process.toHandle().destroyForcibly(); // Process.destroy would wait for a blocked write to the pipe.
    }
}
