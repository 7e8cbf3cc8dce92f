package dev.millrace.broker.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a broker at random moments, even during its start, and restarts it, while its clients keep running.
 * {@code -Dmillrace.chaos.kills} sets the number of kills; {@code -Dmillrace.chaos.seed} repeats the schedule and loads
 * of an earlier run.
 */
@Tag("chaos")
@Timeout(value = 90, unit = TimeUnit.MINUTES)
class BrokerKillTest {

    /**
     * {@code -Dmillrace.chaos.pause.ms} also pauses the broker for up to this long, in one of five runs between kills.
     */
    private static final int PAUSE_MS_MAX = Integer.getInteger("millrace.chaos.pause.ms", 0);

    private static final int KILLS = Integer.getInteger("millrace.chaos.kills", 20);
    private static final int PARTITIONS = 3;
    private static final int RUN_MS_MAX = 1_200;
    private static final int START_MS_MAX = 700;

    /** One in this many runs lasts until every client has made progress; {@code -Dmillrace.chaos.patient.life.of}. */
    private static final int PATIENT_LIFE_OF = Integer.getInteger("millrace.chaos.patient.life.of", 10);

    /**
     * Clients log a warning for every attempt to connect; kept in a field, because the LogManager forgets an
     * unreferenced logger's level.
     */
    private static final Logger CLIENTS = Logger.getLogger("org.apache.kafka");

    @TempDir
    Path folder;

    private final List<Load> all = new ArrayList<>();
    private final List<IdempotentLoad> idempotent = new ArrayList<>();
    private final List<TransactionalLoad> transactional = new ArrayList<>();
    private long startMsSum;
    private long startMsMax;
    private int starts;

    @Test
    void neither_loses_nor_duplicates_records_nor_splits_transactions() throws Exception {
        long seed =
                Long.getLong("millrace.chaos.seed", ThreadLocalRandom.current().nextLong());
        System.out.println("seed " + seed);
        CLIENTS.setLevel(Level.SEVERE);
        Random random = new Random(seed);
        long begun = System.nanoTime();
        try (KillableBroker broker = new KillableBroker(folder, settings())) {
            broker.awaitReady();
            createTopics(broker);
            for (int i = 0; i < 2; i++) {
                idempotent.add(new IdempotentLoad(
                        "i" + i, broker.bootstrapServers(), "load", PARTITIONS, new Random(random.nextLong())));
                transactional.add(new TransactionalLoad(
                        "t" + i, broker.bootstrapServers(), "load", PARTITIONS, new Random(random.nextLong())));
            }
            CopyingLoad copying = new CopyingLoad("copier", broker.bootstrapServers(), "load", "copy");
            CommittedReader live = new CommittedReader("reader", broker.bootstrapServers(), "load", PARTITIONS);
            all.addAll(idempotent);
            all.addAll(transactional);
            all.add(copying);
            all.add(live);
            try {
                all.forEach(Load::start);
                for (int kill = 1; kill <= KILLS; kill++) {
                    killOnce(broker, random);
                    all.forEach(Load::check);
                    if (kill % 25 == 0) {
                        System.out.println(progress(kill, begun));
                    }
                }
                // In this order, because copying and reading clients must reach the end of the others' records.
                for (Load load : all) {
                    load.end();
                }
            } finally {
                all.forEach(Load::close);
            }
            System.out.println(progress(KILLS, begun) + ", " + copying.copied() + " records copied");
            broker.kill();
            broker.start();
            broker.awaitReady();
            verify(broker, live, copying);
        }
    }

    static Map<String, String> settings() {
        return Map.of(
                "process.roles", "broker,controller",
                "group.initial.rebalance.delay.ms", "0",
                // Small segments, so that recovery also covers rolled segments.
                "log.segment.bytes", "1048576",
                "offsets.topic.segment.bytes", "1048576",
                "transaction.state.log.segment.bytes", "1048576",
                "offsets.topic.num.partitions", "3",
                "transaction.state.log.num.partitions", "3");
    }

    private static void createTopics(KillableBroker broker) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            admin.createTopics(List.of(
                            new NewTopic("load", PARTITIONS, (short) 1), new NewTopic("copy", PARTITIONS, (short) 1)))
                    .all()
                    .get();
        }
    }

    /** Kills one in four brokers before it is ready, and stops one in ten regularly. */
    private void killOnce(KillableBroker broker, Random random) throws Exception {
        if (random.nextInt(10) == 0) {
            broker.terminate();
        } else {
            broker.kill();
        }
        if (random.nextInt(4) == 0) {
            broker.start();
            waitMs(random.nextInt(START_MS_MAX));
            broker.kill();
        }
        long before = System.nanoTime();
        broker.start();
        broker.awaitReady();
        long startMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - before);
        starts++;
        startMsSum += startMs;
        startMsMax = Math.max(startMsMax, startMs);
        awaitProgress(random);
        waitMs(random.nextInt(RUN_MS_MAX));
        if (PAUSE_MS_MAX > 0 && random.nextInt(5) == 0) {
            broker.pause(random.nextInt(PAUSE_MS_MAX));
            waitMs(random.nextInt(RUN_MS_MAX));
        }
    }

    /** A random delay, so that the kill can hit any moment. */
    private static void waitMs(long ms) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms));
    }

    /**
     * Waits until clients have found the broker; otherwise it would be killed again and again before they do. In one of
     * ten runs waits for the progress of every client, because the next kill would hide a request that never completes.
     */
    private void awaitProgress(Random random) {
        Map<Load, Long> before = new LinkedHashMap<>();
        all.forEach(load -> before.put(load, load.progress()));
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        boolean enough = false;
        boolean ofAll = random.nextInt(PATIENT_LIFE_OF) == 0;
        while (!enough) {
            all.forEach(Load::check);
            waitMs(10);
            List<Load> standing = all.stream()
                    .filter(load -> load.progress() == before.get(load))
                    .toList();
            enough = ofAll ? standing.isEmpty() : !standing.containsAll(idempotent);
            if (!enough && System.nanoTime() > deadline) {
                throw standing.get(standing.size() - 1).stuck("gets on with nothing for a minute: " + standing.size());
            }
        }
    }

    private long acknowledged() {
        return idempotent.stream().mapToLong(IdempotentLoad::acknowledged).sum();
    }

    private String progress(int kills, long begun) {
        return String.format(
                Locale.ROOT,
                "%d kills in %d s, start %d ms on average, %d ms at most, %d records acknowledged, %d transactions",
                kills,
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun),
                startMsSum / Math.max(1, starts),
                startMsMax,
                acknowledged(),
                transactional.stream()
                        .mapToInt(load -> load.transactions().size())
                        .sum());
    }

    private void verify(KillableBroker broker, CommittedReader live, CopyingLoad copying) throws Exception {
        List<List<CommittedReader.Seen>> load = read(broker, "load");
        assertThat(new HistoryChecker(load).violations(idempotent, transactional))
                .isEmpty();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertThat(live.seen().get(partition))
                    .as("records that a consumer saw during the test in partition %d", partition)
                    .isEqualTo(load.get(partition));
            assertThat(values(read(broker, "copy").get(partition)))
                    .as("records copied exactly once from partition %d", partition)
                    .isEqualTo(values(load.get(partition)));
        }
        List<String> surprises = new ArrayList<>(copying.surprises());
        transactional.forEach(producer -> surprises.addAll(producer.surprises()));
        assertThat(surprises).as("errors that ended a session").isEmpty();
    }

    private static List<String> values(List<CommittedReader.Seen> records) {
        return records.stream().map(CommittedReader.Seen::value).toList();
    }

    private static List<List<CommittedReader.Seen>> read(KillableBroker broker, String topic) throws Exception {
        CommittedReader reading = new CommittedReader("final", broker.bootstrapServers(), topic, PARTITIONS);
        reading.start();
        reading.end();
        return reading.seen();
    }
}
