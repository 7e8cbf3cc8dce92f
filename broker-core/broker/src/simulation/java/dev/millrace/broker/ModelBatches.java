package dev.millrace.broker;

import dev.millrace.broker.simulation.RandomScheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Holds the unacknowledged batches of a producer. Each partition's batches are in sequence order, with several in
 * flight; after a failure they are retried one at a time.
 */
final class ModelBatches {

    private static final int BACKOFF_MS = 20;

    private static final class Flight {
        private final ModelBatch batch;
        private boolean inTransit;
        private long notBeforeMs;

        Flight(ModelBatch batch) {
            this.batch = batch;
        }
    }

    private static final class PartitionBatches {
        private final Deque<String> unsent = new ArrayDeque<>();
        private final TreeMap<Integer, Flight> flights = new TreeMap<>();
        private int nextSequence;
        private int acknowledged = -1;
    }

    private final RandomScheduler turns;
    private final Random random;
    private final Map<Integer, PartitionBatches> partitions = new TreeMap<>();
    private final Set<Integer> added = new HashSet<>();
    private boolean version2;

    ModelBatches(RandomScheduler turns, Random random) {
        this.turns = turns;
        this.random = random;
    }

    /** Restarts the sequences for a new producer id or epoch. */
    void clear() {
        partitions.clear();
        added.clear();
    }

    void begin() {
        added.clear();
    }

    boolean version2() {
        return version2;
    }

    void add(int partition, String value, boolean byVersion2) {
        version2 = byVersion2;
        batchesOf(partition).unsent.add(value);
    }

    void onAdded(int partition) {
        added.add(partition);
    }

    boolean isAdded(int partition) {
        return added.contains(partition);
    }

    private PartitionBatches batchesOf(int partition) {
        return partitions.computeIfAbsent(partition, none -> new PartitionBatches());
    }

    boolean areDone() {
        return partitions.values().stream().allMatch(batches -> batches.unsent.isEmpty() && batches.flights.isEmpty());
    }

    /** Drops batches without a sequence number, as an aborting producer does; it still waits for the others. */
    void dropUnsent() {
        partitions.values().forEach(batches -> batches.unsent.clear());
    }

    /** Returns the batches for one request: at most one per partition. */
    List<ModelBatch> drain(long producerId, short epoch) {
        List<ModelBatch> drained = new ArrayList<>();
        partitions.forEach((partition, batches) -> {
            if (random.nextInt(4) != 0) {
                Flight flight = next(partition, batches, producerId, epoch);
                if (flight != null) {
                    flight.inTransit = true;
                    drained.add(flight.batch);
                }
            }
        });
        return drained;
    }

    private Flight next(int partition, PartitionBatches batches, long producerId, short epoch) {
        boolean retries = batches.flights.values().stream().anyMatch(flight -> !flight.inTransit);
        if (retries) {
            Flight first = batches.flights.firstEntry().getValue();
            return first.inTransit || first.notBeforeMs > turns.nowMs() ? null : first;
        }
        if (batches.unsent.isEmpty() || !(version2 || added.contains(partition))) {
            return null;
        }
        int sequence = batches.nextSequence++;
        Flight flight = new Flight(new ModelBatch(partition, batches.unsent.remove(), producerId, epoch, sequence));
        batches.flights.put(sequence, flight);
        return flight;
    }

    /** @param outcomes receives the result of each batch that is still tracked */
    void onAnswer(List<ModelBatch> sent, ApiMessage answer, boolean failing, BiConsumer<ModelBatch, Errors> outcomes) {
        Map<Integer, Errors> errors = new TreeMap<>();
        ((ProduceResponseData) answer)
                .responses()
                .forEach(topic -> topic.partitionResponses()
                        .forEach(partition -> errors.put(partition.index(), Errors.forCode(partition.errorCode()))));
        for (ModelBatch batch : sent) {
            Flight flight = flight(batch);
            if (flight == null) {
                continue;
            }
            Errors error = errors.get(batch.partition());
            PartitionBatches batches = batchesOf(batch.partition());
            boolean overtook =
                    error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER && batch.sequence() != batches.acknowledged + 1;
            if (error == Errors.NONE || (overtook && failing)) {
                batches.flights.remove(batch.sequence());
                batches.acknowledged = Math.max(batches.acknowledged, batch.sequence());
                outcomes.accept(batch, Errors.NONE);
            } else {
                if (overtook || error.exception() instanceof RetriableException) {
                    retry(flight);
                }
                outcomes.accept(batch, overtook ? Errors.NONE : error);
            }
        }
    }

    private Flight flight(ModelBatch batch) {
        PartitionBatches batches = partitions.get(batch.partition());
        Flight flight = batches == null ? null : batches.flights.get(batch.sequence());
        return flight == null || flight.batch != batch ? null : flight;
    }

    private void retry(Flight flight) {
        flight.inTransit = false;
        flight.notBeforeMs = turns.nowMs() + BACKOFF_MS;
    }

    void onLost(List<ModelBatch> sent) {
        for (ModelBatch batch : sent) {
            Flight flight = flight(batch);
            if (flight != null) {
                retry(flight);
            }
        }
    }

    /** Stops tracking one batch that is in flight. */
    boolean giveUpOne() {
        for (PartitionBatches batches : partitions.values()) {
            for (Flight flight : batches.flights.values()) {
                if (flight.inTransit) {
                    batches.flights.remove(flight.batch.sequence());
                    return true;
                }
            }
        }
        return false;
    }
}
