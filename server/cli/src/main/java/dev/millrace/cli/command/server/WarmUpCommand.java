package dev.millrace.cli.command.server;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.run.RunOptions;
import dev.millrace.server.Main;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.commons.cli.Options;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * {@code millrace warm-up}: starts a server on free ports, produces and consumes a few records, and stops; or runs the
 * {@link WarmUpPipeline}. The launcher runs it once for each of its archives, to record the classes that are used.
 */
public final class WarmUpCommand extends Command {

    private static final int RECORDS = 100;

    public WarmUpCommand() {
        super("warm-up", "FOLDER", "Starts a server with its data in FOLDER, uses it a little, and stops it.");
    }

    @Override
    public Options options() {
        return new Options()
                .addOption(Command.valued("roles", "ROLES", "Those of the server."))
                .addOption(Command.flag("pipeline", "Run a small pipeline on the server."))
                .addOption(Command.valued("client", "HOST:PORT", "Be the client of such a server."));
    }

    @Override
    public int execute(Invocation invocation)
            throws UsageException, ExecutionException, InterruptedException, IOException {
        Optional<String> servers = invocation.value("client");
        if (servers.isPresent()) {
            roundTrip(servers.get());
            return 0;
        }
        String data = invocation.argument().orElseThrow(() -> new UsageException("no FOLDER given"));
        if (invocation.has("pipeline")) {
            return WarmUpPipeline.run(Path.of(data), invocation.out()) ? 0 : 1;
        }
        List<String> settings = new ArrayList<>(RunOptions.FREE_PORTS);
        settings.add("log.dirs=" + data);
        invocation.value("roles").ifPresent(roles -> settings.add(ServerConfig.PROCESS_ROLES + "=" + roles));
        try (MillraceServer server = MillraceServer.start(ServerConfig.load(null, settings))) {
            return clients(server.bootstrapServers());
        }
    }

    /**
     * Runs the clients in a separate process: all classes in the archive take memory in each server, and a server has no
     * such clients.
     */
    private int clients(String bootstrapServers) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = System.getProperty("java.class.path");
        List<String> command = List.of(
                java,
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath,
                Main.class.getName(),
                "warm-up",
                "--client",
                bootstrapServers);
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }

    private static void roundTrip(String bootstrapServers) throws ExecutionException, InterruptedException {
        Map<String, Object> clients = Map.of("bootstrap.servers", bootstrapServers, "auto.offset.reset", "earliest");
        try (var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", bootstrapServers), new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(clients, new StringDeserializer(), new StringDeserializer())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>("warm-up", "key", "value")).get();
            }
            consumer.assign(List.of(new org.apache.kafka.common.TopicPartition("warm-up", 0)));
            for (int seen = 0; seen < RECORDS; ) {
                seen += consumer.poll(Duration.ofSeconds(5)).count();
            }
        }
    }
}
