package dev.millrace.examples;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Moves an exactly-once source and two sinks between workers while records flow. */
@Tag("chaos")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class WorkerFailoverIT {
    private static final int WORKERS = 3;
    private static final Duration ROUND = Duration.ofSeconds(20);
    private static final int MINUTES = Integer.getInteger("millrace.chaos.minutes", 3);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void each_id_arrives_once_while_workers_are_killed_and_paused() throws Exception {
        try (var tables = new OrderTables();
                var processes = new ConnectProcesses(folder)) {
            for (int id = 0; id < WORKERS; id++) {
                processes.startMillrace(id);
            }
            processes.deploy(0, tables);
            tables.takeStallSecondsMax();
            var random = new Random();
            for (int round = 0; round < Duration.ofMinutes(MINUTES).dividedBy(ROUND); round++) {
                int id = round % WORKERS;
                boolean kills = round % 2 == 0;
                Duration absence = Duration.ofMillis(random.nextLong(kills ? 0 : 5_000, kills ? 12_000 : 19_000));
                if (kills) {
                    processes.kill(id);
                } else {
                    processes.signal(id, "STOP");
                }
                // Input moves between the tasks while a former one may still wake up.
                Future<?> resized = round % 5 == 3
                        ? tables.resize(processes, (id + 1) % WORKERS, random.nextInt(2, 7))
                        : CompletableFuture.allOf();
                tables.watch(absence);
                if (kills) {
                    processes.startMillrace(id);
                } else {
                    processes.signal(id, "CONT");
                }
                tables.watch(ROUND.minus(absence));
                tables.watchUntil(resized::isDone);
                resized.get();
                System.out.printf(
                        "%tT worker %d %s for %d s: %.1f s without progress%n",
                        System.currentTimeMillis(),
                        id,
                        kills ? "dead" : "paused",
                        absence.toSeconds(),
                        tables.takeStallSecondsMax());
            }
            tables.awaitProgress();
            tables.verify(processes, 0);
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "kafka.libs", matches = ".+")
    void millrace_takes_over_from_kafka_connect_and_hands_back() throws Exception {
        try (var tables = new OrderTables();
                var processes = new ConnectProcesses(folder)) {
            processes.startKafka(0);
            processes.deploy(0, tables);
            for (boolean kills : List.of(false, true)) {
                Consumer<Integer> end = kills ? processes::kill : processes::stop;
                processes.startMillrace(1);
                processes.awaitHealth(1, "members of another kind");
                tables.awaitProgress();
                tables.takeStallSecondsMax();

                end.accept(0);
                tables.awaitProgress();
                System.out.printf(
                        "Kafka Connect %s: %.1f s without progress%n",
                        kills ? "killed" : "stopped", tables.takeStallSecondsMax());
                tables.resize(processes, 1, kills ? 3 : 2).get();
                tables.watch(Duration.ofSeconds(5));

                end.accept(1);
                // Kafka Connect's worker exits if the session of a killed member is still alive.
                tables.watch(Duration.ofSeconds(kills ? 7 : 0));
                processes.startKafka(0);
                tables.awaitProgress();
            }
            tables.verify(processes, 0);
        }
    }
}
