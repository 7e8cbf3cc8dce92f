package dev.millrace.schemas.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.ProcessStarts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A process with its output in a file. */
final class Program implements AutoCloseable {

    static final Path HOME = Path.of("../..").toAbsolutePath().normalize();
    static final Path SERVER_LIB = HOME.resolve("server/target/lib");
    static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Path output;
    private final Process process;

    Program(Path folder, ProcessBuilder command) throws IOException {
        output = Files.createTempFile(folder, "output", ".txt");
        process = ProcessStarts.start(command.redirectErrorStream(true).redirectOutput(output.toFile()));
    }

    /** Starts {@code millrace} from the packaged modules, on ports that the system chooses. */
    static Program millrace(Path folder, String... arguments) throws IOException {
        List<String> plugins = new ArrayList<>();
        for (String module : List.of("connectors/csv", "connectors/jdbc", "schemas/converter", "schemas/formats")) {
            plugins.add(HOME.resolve(module).resolve("target/plugins").toString());
        }
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-Dmillrace.home=" + HOME,
                "-Dmillrace.plugin.path=" + String.join(",", plugins),
                "-cp",
                SERVER_LIB + "/*",
                "dev.millrace.server.Main"));
        command.addAll(List.of(arguments));
        command.add("--override=listeners=PLAINTEXT://127.0.0.1:0");
        command.add("--override=http.listeners=http://127.0.0.1:0");
        return new Program(folder, new ProcessBuilder(command).directory(folder.toFile()));
    }

    /** Waits for the end, and returns the output. */
    String endWith(int status) throws IOException, InterruptedException {
        boolean ended = process.waitFor(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        assertThat(ended ? process.exitValue() : null)
                .as("The status after:%n%s", output())
                .isEqualTo(status);
        return output();
    }

    /** Waits until the output matches, and returns the first group. */
    String awaitPrinted(String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        await().atMost(PATIENCE).until(() -> pattern.matcher(output()).find() || !process.isAlive());
        Matcher printed = pattern.matcher(output());
        assertThat(printed.find()).as("%s in:%n%s", regex, output()).isTrue();
        return printed.group(1);
    }

    String output() throws IOException {
        return Files.readString(output);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
