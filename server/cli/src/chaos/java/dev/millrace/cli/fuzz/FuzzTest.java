package dev.millrace.cli.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the fuzzers against a node, while a sound client must be served. Each client's requests follow from the seed. The
 * system properties are in CONTRIBUTING.md. After a failure, the node's output stays in the printed folder.
 */
@Tag("long")
@Timeout(value = 12, unit = TimeUnit.HOURS)
class FuzzTest {

    private static final long SEED = Long.getLong("millrace.fuzz.seed", 1);
    private static final long SECONDS = Long.getLong("millrace.fuzz.seconds", 20);
    private static final boolean STANDALONE = Boolean.getBoolean("millrace.fuzz.standalone");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void a_node_answers_extreme_requests_and_serves_another_client() throws Exception {
        System.out.println("seed " + SEED + ", folder " + folder);
        try (FuzzedNode node = new FuzzedNode(folder, !STANDALONE)) {
            Uuid topicId = node.prepare();
            await().ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> HttpFuzzer.get(node, "/connectors") != null);
            Map<Answers, Fuzzer> clients = new LinkedHashMap<>();
            try (SoundClient sound = new SoundClient(node)) {
                sound.step(new Answers("the sound client's start"));
                clients.put(new Answers("sound client"), sound);
                clients.put(new Answers("first Kafka fuzzer"), new KafkaFuzzer(node, topicId, SEED));
                clients.put(new Answers("second Kafka fuzzer"), new KafkaFuzzer(node, topicId, ~SEED));
                clients.put(new Answers("HTTP fuzzer"), new HttpFuzzer(node, SEED));
                run(clients, node);
            } finally {
                clients.keySet().forEach(System.out::println);
                assertThat(node.fatalLines()).isEmpty();
            }
            assertThat(node.isAlive()).isTrue();
            assertThat(clients.keySet()).flatMap(Answers::late).isEmpty();
        }
    }

    private static void run(Map<Answers, Fuzzer> clients, FuzzedNode node) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        List<Callable<Void>> loops = new ArrayList<>();
        clients.forEach((answers, client) -> loops.add(() -> {
            do {
                client.step(answers);
            } while (System.nanoTime() < end && node.isAlive());
            return null;
        }));
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Void> loop : threads.invokeAll(loops)) {
                loop.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
