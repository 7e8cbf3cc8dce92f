package dev.millrace.broker.request.transaction;

import dev.millrace.testing.Sample;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs transactional producers, two for each transactional id, over a network that loses, delays and duplicates
 * requests, against a broker whose leader epochs change. Checks that transactions are atomic and end, that no aborted
 * record is read, and that every committed record is read exactly once. A failing seed is printed and becomes a
 * scenario here.
 */
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class UnreliableNetworkSimulationTest {

    private static final int SEEDS = Sample.isWhole() ? 120 : 40;
    private static final int STEPS = 600;
    private static final int IDS = 3;
    private static final int PARTITIONS = 3;

    @Test
    void transactions_of_version_2_are_atomic() {
        run(seed -> new Run(seed, 2));
    }

    /** With these versions a delayed EndTxn may end a later transaction, so only Produce requests are delayed. */
    @Test
    void transactions_of_version_1_are_atomic_if_only_produce_requests_are_delayed() {
        run(seed -> new Run(seed, 1));
    }

    @Test
    void transactions_are_atomic_while_the_version_changes() {
        run(seed -> new Run(seed, 1, 2, 0, 2));
    }

    private interface Setup {
        Run of(long seed);
    }

    private static void run(Setup setup) {
        int committed = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            Run run = setup.of(seed);
            try {
                committed += run.run();
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
            }
        }
        if (committed < SEEDS * IDS) {
            throw new AssertionError("too few committed transactions: " + committed);
        }
    }

    private static final class Run {
        private final Random random;
        private final TransactionalBroker broker;
        private final UnreliableNetwork network;
        private final List<SimulatedTransactionalProducer> writers = new ArrayList<>();
        private final int[] versions;

        /** @param versions the levels of transaction.version, one after the other */
        Run(long seed, int... versions) {
            this.versions = versions;
            random = new Random(seed);
            broker = new TransactionalBroker(seed, PARTITIONS);
            network = new UnreliableNetwork(broker, random);
            for (int i = 0; i < 2 * IDS; i++) {
                writers.add(new SimulatedTransactionalProducer(
                        "writer-" + i, "id-" + i % IDS, broker, network, PARTITIONS, versions[0] == 2, random));
            }
        }

        /** Returns the number of committed transactions. */
        int run() {
            for (int version : versions) {
                broker.finalizeTransactionVersion(version);
                writers.forEach(writer -> writer.speak(version == 2));
                for (int i = 0; i < STEPS / versions.length; i++) {
                    step();
                }
            }
            writers.forEach(SimulatedTransactionalProducer::stop);
            network.calmDown();
            for (int i = 0; i < 200; i++) {
                writers.forEach(SimulatedTransactionalProducer::act);
                turn(50);
            }
            turn(2 * SimulatedTransactionalProducer.TIMEOUT_MS);
            turn(2 * SimulatedTransactionalProducer.TIMEOUT_MS);
            return check();
        }

        private void step() {
            int dice = random.nextInt(100);
            if (dice < 80) {
                // Not all at once: producers with the same id would only fence each other.
                int active = random.nextInt(8) == 0 ? 2 * IDS : IDS;
                writers.get(random.nextInt(active)).act();
            } else if (dice < 97) {
                network.deliverDelayedRequest();
            } else if (dice < 98) {
                turn(SimulatedTransactionalProducer.TIMEOUT_MS);
            } else {
                broker.restart();
            }
            turn(1 + random.nextInt(60));
        }

        private void turn(long ms) {
            broker.loop.advance(ms);
            broker.settle();
            network.deliverAnswers();
            broker.settle();
        }

        private int check() {
            if (!broker.hanging().stream().allMatch(open -> open == 0)) {
                throw new AssertionError("hanging transaction: " + broker.hanging());
            }
            List<String> read = broker.committedValues();
            Set<String> distinct = new HashSet<>(read);
            if (distinct.size() != read.size()) {
                List<String> twice = new ArrayList<>(read);
                distinct.forEach(twice::remove);
                throw new AssertionError("read twice: " + twice);
            }
            Map<String, Integer> outcomes = new HashMap<>();
            for (SimulatedTransactionalProducer writer : writers) {
                writer.outcomes().forEach((transaction, outcome) -> {
                    List<String> values = writer.written().getOrDefault(transaction, List.of());
                    check(transaction, outcome, values, distinct);
                    outcomes.merge(outcome.name(), 1, Integer::sum);
                });
            }
            return outcomes.getOrDefault(SimulatedTransactionalProducer.Outcome.COMMITTED.name(), 0);
        }

        private static void check(
                String transaction,
                SimulatedTransactionalProducer.Outcome outcome,
                List<String> values,
                Set<String> read) {
            boolean all = read.containsAll(values);
            boolean none = Collections.disjoint(read, values);
            boolean kept = switch (outcome) {
                case COMMITTED -> all;
                case ABORTED -> none;
                case UNKNOWN -> all || none;
            };
            if (!kept) {
                throw new AssertionError(transaction + " is " + outcome + ", but of " + values + " only "
                        + values.stream().filter(read::contains).toList() + " are read");
            }
        }
    }
}
