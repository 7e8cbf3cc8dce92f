package dev.millrace.broker.chaos;

import dev.millrace.testing.FreePorts;
import dev.millrace.testing.ProcessStarts;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A broker in its own process that can be killed with SIGKILL and restarted on the same data and port. */
final class KillableBroker implements AutoCloseable {

    private static final int START_SECONDS_MAX = 120;
    private static final int STOP_SECONDS_MAX = 60;

    private final Path output;
    private final int port;
    private final List<String> command = new ArrayList<>();
    private BlockingQueue<String> measured = new LinkedBlockingQueue<>();
    private Process process;
    private Thread reading;
    private CompletableFuture<Void> ready = new CompletableFuture<>();

    /**
     * @param folder for log.dirs and the output of the process
     * @param settings the broker's settings, in which the address and directories are optional
     */
    KillableBroker(Path folder, Map<String, String> settings) {
        this(folder, settings, List.of("-Xmx256m"));
    }

    /** @param options JVM options, such as the heap size */
    KillableBroker(Path folder, Map<String, String> settings, List<String> options) {
        this(folder, settings, options, List.of());
    }

    /** @param openFiles the hard and the soft limit of the process */
    KillableBroker(Path folder, Map<String, String> settings, List<String> options, int openFiles) {
        this(folder, settings, options, List.of("sh", "-c", "ulimit -n " + openFiles + " && exec \"$@\"", "sh"));
    }

    private KillableBroker(Path folder, Map<String, String> settings, List<String> options, List<String> launcher) {
        command.addAll(launcher);
        this.output = folder.resolve("broker.out");
        this.port = FreePorts.next();
        Map<String, String> all = new HashMap<>(settings);
        all.putIfAbsent("listeners", "PLAINTEXT://127.0.0.1:" + port);
        all.putIfAbsent("log.dirs", folder.resolve("data").toString());
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-XX:TieredStopAtLevel=1");
        command.addAll(options);
        command.addAll(List.of(
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-cp",
                System.getProperty("java.class.path"),
                BrokerProcess.class.getName()));
        all.forEach((key, value) -> command.add(key + '=' + value));
        start();
    }

    int port() {
        return port;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    Duration cpuTime() {
        return process.info().totalCpuDuration().orElseThrow();
    }

    /** Returns the resources that the process uses after a garbage collection. */
    Footprint measure() throws Exception {
        process.getOutputStream().write((BrokerProcess.MEASURE + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
        String line = measured.poll(START_SECONDS_MAX, TimeUnit.SECONDS);
        if (line == null || line.equals(BrokerProcess.ENDED)) {
            throw new IllegalStateException("The broker does not answer, see " + output);
        }
        return Footprint.of(process.pid(), line);
    }

    String bootstrapServers() {
        return "127.0.0.1:" + port;
    }

    Path output() {
        return output;
    }

    void start() {
        CompletableFuture<Void> started = new CompletableFuture<>();
        ready = started;
        BlockingQueue<String> answers = new LinkedBlockingQueue<>();
        measured = answers;
        try {
            Process fresh = ProcessStarts.start(new ProcessBuilder(command).redirectErrorStream(true));
            process = fresh;
            reading = new Thread(() -> copyOutput(fresh, started, answers));
            reading.setDaemon(true);
            reading.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void copyOutput(Process of, CompletableFuture<Void> started, BlockingQueue<String> answers) {
        try (BufferedReader lines = of.inputReader(StandardCharsets.UTF_8);
                BufferedWriter to =
                        Files.newBufferedWriter(output, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                to.write(line);
                to.newLine();
                to.flush();
                if (line.startsWith(BrokerProcess.READY)) {
                    started.complete(null);
                } else if (line.startsWith(BrokerProcess.MEASURED)) {
                    answers.add(line);
                }
            }
            answers.add(BrokerProcess.ENDED);
            started.completeExceptionally(new IllegalStateException("The broker ended, see " + output));
        } catch (IOException e) {
            started.completeExceptionally(e);
        }
    }

    /** Returns once the broker serves requests. */
    void awaitReady() throws Exception {
        ready.get(START_SECONDS_MAX, TimeUnit.SECONDS);
    }

    /** Sends SIGKILL without waiting for the end. */
    void beginKill() {
        process.toHandle().destroyForcibly();
    }

    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** Suspends the process, as on a machine that swaps. */
    void pause(long ms) throws Exception {
        signal("-STOP");
        process.waitFor(ms, TimeUnit.MILLISECONDS);
        signal("-CONT");
    }

    private void signal(String name) throws Exception {
        new ProcessBuilder("kill", name, Long.toString(process.pid())).start().waitFor();
    }

    /** Stops the broker with SIGTERM. */
    void terminate() throws InterruptedException {
        // Process.destroy would close the output before the last lines.
        process.toHandle().destroy();
        if (!process.waitFor(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
            throw new IllegalStateException("The broker does not stop, see " + output);
        }
    }

    /** Waits until the process ends by itself and its output is complete. Returns the exit status. */
    int awaitEnd(long secondsMax) throws InterruptedException {
        if (!process.waitFor(secondsMax, TimeUnit.SECONDS)) {
            throw new IllegalStateException("The broker did not stop, see " + output);
        }
        reading.join();
        return process.exitValue();
    }

    @Override
    public void close() throws InterruptedException {
        kill();
    }
}
