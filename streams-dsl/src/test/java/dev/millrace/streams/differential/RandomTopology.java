package dev.millrace.streams.differential;

import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Materialized;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Grows a tree of operators from its root: each operation asks for its inputs, down to topics of their own. The same seed gives the same tree.
 * No record reaches an operator on two ways with different repartition topics, since the order of the two is not defined.
 */
final class RandomTopology {

    static final String OUTPUT = "out";

    final Mode mode;
    final Random random;
    final Sources sources;
    final List<String> topics = new ArrayList<>();

    /** The root's topic, and those of some streams on the way. */
    final List<String> outputs = new ArrayList<>(List.of(OUTPUT));

    private final StringBuilder text = new StringBuilder();
    private final int depth;
    private int depthLeft;
    private int names;

    RandomTopology(Sources sources, Operation root, int depth, Mode mode, long seed) {
        this.mode = mode;
        this.sources = sources;
        this.random = new Random(seed);
        this.depth = depth;
        this.depthLeft = depth;
        KStream<String, Integer> result =
                root.isTable() ? this.<KTable<String, Integer>>apply(root).toStream() : apply(root);
        result.to(OUTPUT);
        if (mode.autoCommit()) {
            // With only the operators of the first release, the driver commits all waiting records together.
            sources.table("unused").toStream().to(OUTPUT);
        }
    }

    KStream<String, Integer> stream() {
        if (depthLeft == 0) {
            return sources.stream(topic());
        }
        KStream<String, Integer> stream = apply(choose(false));
        if (random.nextBoolean()) {
            String output = OUTPUT + "-" + outputs.size();
            outputs.add(output);
            stream.to(output);
        }
        return stream;
    }

    KTable<String, Integer> table() {
        if (depthLeft > 0) {
            return apply(choose(true));
        }
        return random.nextBoolean() ? sources.table(topic()) : sources.table(topic(), store());
    }

    /** Returns whether the operation that is being built is the root of the tree. */
    boolean atRoot() {
        return depthLeft == depth - 1;
    }

    /** Returns the name of a new input topic. */
    String topic() {
        String topic = "in-" + topics.size();
        topics.add(topic);
        text.append(topic).append(' ');
        return topic;
    }

    /** Returns a new name for a store or an operator. */
    String name() {
        return "name-" + names++;
    }

    /** Returns the options of a store: without a name, with one, or with one and without a cache. */
    Materialized<String, Integer> store() {
        Materialized<String, Integer> named = Materialized.as(name());
        Materialized<String, Integer> store =
                oneOf(Materialized.with(null, null), oneOf(named, named.withCachingDisabled()));
        text.append(store.storeName()).append(store.cached() ? " " : " uncached ");
        return store;
    }

    <T> T oneOf(T one, T other) {
        return random.nextBoolean() ? one : other;
    }

    /** Returns a random length of time, in the steps of the input's timestamps. */
    Duration duration(int stepsMin, int stepsMax) {
        Duration duration = Duration.ofMillis(Comparison.TIME_STEP_MS * random.nextInt(stepsMin, stepsMax + 1));
        text.append(duration.toMillis()).append("ms ");
        return duration;
    }

    private Operation choose(boolean table) {
        List<Operation> fitting =
                Operation.ALL.stream().filter(each -> each.isTable() == table).toList();
        return fitting.get(random.nextInt(fitting.size()));
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private <T> T apply(Operation operation) {
        text.append(operation.name()).append("( ");
        depthLeft--;
        Object result = operation.build().apply(this);
        depthLeft++;
        text.append(") ");
        return (T) result;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
