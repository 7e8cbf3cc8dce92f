package dev.millrace.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.log.AppendResult;
import dev.millrace.broker.log.Batches;
import dev.millrace.broker.log.LogContents;
import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.batch.AppendOrigin;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.log.producer.ProducerStatus;
import dev.millrace.broker.partition.directory.DirectoryNames;
import dev.millrace.broker.partition.directory.FutureReplica;
import dev.millrace.broker.partition.directory.LogDirectories;
import dev.millrace.broker.simulation.SampledTries;
import dev.millrace.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Moves a log back and forth between two disks while it is written, and interrupts it at any write by killing the
 * process or cutting the power. Acknowledged records survive a kill, flushed records survive a power failure, and there
 * is always exactly one current replica.
 */
class LogDirMoveCrashTest {
    private static final TopicIdPartition ID = new TopicIdPartition(new Uuid(1, 1), new TopicPartition("orders", 0));
    private static final long NOW = 1_700_000_000_000L;
    private static final int STEPS = 60;
    private static final int PRODUCERS = 2;

    /** An operation that a crash may interrupt. */
    private interface Work {
        void run() throws IOException;
    }

    private Random random;
    private List<SimulatedDisk> disks;
    private LogDirectories directories;
    private Disk disk;
    private PartitionLog log;
    private long endAtOpening;
    private @Nullable FutureReplica future;
    private @Nullable PartitionLog replaced;
    private @Nullable FutureReplica replacing;

    private List<String> values;
    private short[] epochs;
    private int[] sequences;
    private long start;
    /** The log start offset that survives any crash. */
    private long durableStart;

    private long durable;
    private int numbers;

    private void begin(long seed) throws IOException {
        random = new Random(seed);
        disks = List.of(new SimulatedDisk(seed), new SimulatedDisk(seed + 1));
        values = new ArrayList<>();
        epochs = new short[PRODUCERS];
        sequences = new int[PRODUCERS];
        start = 0;
        durableStart = 0;
        durable = 0;
        open(true);
    }

    private static PartitionConfig config() {
        return new TestPartition(List.of(1), Map.of("internal.segment.bytes", "1500")).config();
    }

    private void open(boolean isNew) throws IOException {
        future = null;
        replaced = null;
        replacing = null;
        directories = new LogDirectories(List.<Disk>copyOf(disks));
        for (Disk each : disks) {
            for (LogDirectories.Place deleted : directories.scan(each)) {
                LogDirectories.delete(deleted);
            }
        }
        for (LogDirectories.Place obsolete : directories.recoverMoves((failed, e) -> {
            throw new UncheckedIOException(e);
        })) {
            LogDirectories.delete(obsolete);
        }
        LogDirectories.Place place = directories.locate(ID, isNew || values.isEmpty());
        LogDirectories.prepare(place, ID);
        disk = place.disk();
        log = PartitionLog.open(disk, place.directory(), config().log(), NOW);
        endAtOpening = log.logEndOffset();
        assertThat(disks.stream().filter(each -> each.exists("orders-0")).count())
                .isEqualTo(1);
    }

    /** A seed with which the source had forgotten a producer that the copy still knew. */
    @Example
    void lets_a_forgotten_producer_restart() throws IOException {
        neither_loses_nor_duplicates_records(1_708_848);
    }

    /** A seed with which a recovery was killed after it had deleted a segment, and the power failed after the next. */
    @Example
    void does_not_get_back_a_segment_that_a_killed_recovery_deleted() throws IOException {
        neither_loses_nor_duplicates_records(-155_837);
    }

    @Property(seed = "1", tries = 500, shrinking = ShrinkingMode.OFF)
    @Tag("long")
    @SampledTries(150)
    void neither_loses_nor_duplicates_records(@ForAll long seed) throws IOException {
        begin(seed);
        for (int step = 0; step < STEPS; step++) {
            perform();
            check();
        }
        for (int i = 0; i < STEPS && directories.futureOf(ID) != null; i++) {
            copy(10_000);
            swap();
        }
        assertThat(directories.futureOf(ID)).isNull();
        finish();
        check();
        open(false);
        check();
        for (SimulatedDisk each : disks) {
            assertThat(each.list("")).noneMatch(entry -> entry.name().contains("-moving"));
        }
    }

    private void perform() throws IOException {
        int dice = random.nextInt(100);
        if (dice < 25) {
            append();
        } else if (dice < 30) {
            flush();
        } else if (dice < 34) {
            trim();
        } else if (dice < 70) {
            workOnTheMove();
        } else if (dice < 90) {
            crashDuring(dice < 74 ? this::append : dice < 76 ? this::trim : this::workOnTheMove);
        } else if (dice < 93) {
            close();
        } else {
            crash(dice < 96);
        }
    }

    private void append() throws IOException {
        int producer = random.nextInt(PRODUCERS);
        String[] batch = new String[1 + random.nextInt(3)];
        for (int i = 0; i < batch.length; i++) {
            batch[i] = (values.size() + i) + "x".repeat(random.nextInt(200));
        }
        // Recorded first: an append that a crash interrupts may or may not be in the log.
        values.addAll(List.of(batch));
        ByteBuffer records = Batches.idempotent(NOW, producer, epochs[producer], sequences[producer], batch);
        sequences[producer] += batch.length;
        AppendResult result = log.append(records, AppendOrigin.CLIENT, 0, NOW);
        assertThat(result.baseOffset()).isEqualTo(values.size() - batch.length);
        assertThat(result.duplicate()).isFalse();
    }

    private void flush() throws IOException {
        log.flush();
        durable = values.size();
    }

    private void trim() throws IOException {
        long target = start + random.nextInt((int) (values.size() - start) / 2 + 1);
        start = target;
        if (target > log.logStartOffset()) {
            log.advanceLogStart(target);
            durableStart = target;
        }
    }

    private void workOnTheMove() throws IOException {
        int dice = random.nextInt(100);
        if (directories.futureOf(ID) == null) {
            finish();
            LogDirectories.Place place = new LogDirectories.Place(
                    disks.get(disk == disks.get(0) ? 1 : 0), DirectoryNames.future("orders-0", NOW, numbers++));
            FutureReplica.create(place, ID);
            place.disk().syncDirectory("");
            directories.beginMove(ID, place);
        } else if (dice < 60) {
            copy(1 + random.nextInt(3000));
        } else if (dice < 95) {
            swap();
        } else {
            cancel();
        }
    }

    private FutureReplica future() throws IOException {
        FutureReplica open = future;
        if (open == null) {
            open = FutureReplica.open(directories.futureOf(ID), disk, ID, log, endAtOpening, NOW);
            future = open;
        }
        return open;
    }

    private void copy(int bytes) throws IOException {
        future().copy().step(bytes, NOW);
    }

    private void swap() throws IOException {
        FutureReplica open = future();
        if (open.copy().lag() > 0) {
            return;
        }
        open.prepareSwap();
        if (open.isReady()) {
            if (start == 0) {
                assertThat(open.copy().log().activeProducers()).isEqualTo(log.activeProducers());
            }
            PartitionLog moved = open.swap();
            replaced = log;
            replacing = open;
            future = null;
            log = moved;
            directories.onMoved(ID);
            disk = directories.diskOf(ID);
            readSequences();
        }
    }

    private void finish() throws IOException {
        if (replaced != null) {
            replacing.finishSwap(replaced, Runnable::run);
            replaced = null;
        }
    }

    private void cancel() throws IOException {
        future().delete(Runnable::run);
        future = null;
        directories.endMove(ID);
    }

    private void close() throws IOException {
        finish();
        if (future != null) {
            future.copy().log().close();
        }
        log.close();
        durable = values.size();
        open(false);
    }

    private void crashDuring(Work work) throws IOException {
        disks.get(random.nextInt(2)).crashAfter(random.nextInt(12));
        long acknowledged = values.size();
        long startBefore = start;
        boolean interrupted = false;
        try {
            work.run();
            acknowledged = values.size();
            startBefore = start;
        } catch (SimulatedDisk.Crash expected) {
            interrupted = true;
        }
        disks.forEach(SimulatedDisk::doNotCrash);
        crash(random.nextBoolean(), interrupted ? acknowledged : values.size(), startBefore);
    }

    private void crash(boolean power) throws IOException {
        crash(power, values.size(), start);
    }

    private void crash(boolean power, long acknowledged, long startLeast) throws IOException {
        disks.forEach(power ? SimulatedDisk::failPower : SimulatedDisk::killProcess);
        open(false);
        assertThat(log.logEndOffset()).isBetween(power ? durable : acknowledged, (long) values.size());
        assertThat(log.logStartOffset()).isBetween(power ? durableStart : startLeast, start);
        start = log.logStartOffset();
        values = new ArrayList<>(values.subList(0, (int) log.logEndOffset()));
        durable = Math.min(durable, values.size());
        readSequences();
    }

    /**
     * Updates the producers' next sequence numbers. One replica may still know a producer without records while the
     * other has forgotten it. Such a producer restarts at zero in a new epoch, as clients do (KIP-360).
     */
    private void readSequences() {
        Map<Long, ProducerStatus> known = new HashMap<>();
        log.activeProducers().forEach(status -> known.put(status.producerId(), status));
        for (int producer = 0; producer < PRODUCERS; producer++) {
            ProducerStatus status = known.get((long) producer);
            if (status == null) {
                epochs[producer]++;
            }
            boolean continues = status != null && status.producerEpoch() == epochs[producer];
            sequences[producer] = continues ? status.lastSequence() + 1 : 0;
        }
    }

    private void check() throws IOException {
        List<String> expected = new ArrayList<>();
        for (long offset = start; offset < values.size(); offset++) {
            expected.add(offset + "=" + values.get((int) offset));
        }
        assertThat(LogContents.records(log, log.logStartOffset())).isEqualTo(expected);
    }
}
