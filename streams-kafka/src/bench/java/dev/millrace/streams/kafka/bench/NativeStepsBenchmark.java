package dev.millrace.streams.kafka.bench;

import dev.millrace.streams.kafka.lowering.NativeSteps;
import dev.millrace.streams.kafka.node.NodeEnvironment;
import dev.millrace.streams.kafka.node.NodeGraph;
import dev.millrace.streams.kafka.plan.KafkaTopology;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskSetup;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.internals.ClientUtils;
import org.apache.kafka.streams.processor.internals.metrics.StreamsMetricsImpl;
import org.apache.kafka.streams.state.internals.ThreadCache;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs single operators in one task without a broker, with native steps and without, in turns. It prints the thread's CPU time per record. */
@Tag("bench")
class NativeStepsBenchmark {

    private static final int RECORDS = 100_000;
    private static final int RECORDS_PER_COMMIT = 20_000;
    private static final int ROUNDS = 7;

    /** An odd factor, so that distinct numbers stay distinct. */
    private static final int SCRAMBLE = 0x9E3779B9;

    private static final TopicPartition INPUT = new TopicPartition("in", 0);

    @TempDir
    private Path folder;

    @Test
    void operators() {
        compare("no operator", 1_000, stream -> stream);
        compare(
                "filter, map, flatMap",
                1_000,
                stream ->
                        stream.filter((key, value) -> true).map(KeyValue::pair).flatMapValues(value -> List.of(value)));
        compare(
                "the same in one node",
                1_000,
                stream -> stream.flatMap((key, value) -> List.of(KeyValue.pair(key, value))));
        for (int keys : new int[] {1_000, RECORDS}) {
            compare("count", keys, stream -> stream.groupByKey().count().toStream());
            compare(
                    "windowed count",
                    keys,
                    stream -> stream.groupByKey()
                            .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                            .count()
                            .toStream());
        }
    }

    private void compare(String name, int keys, Function<KStream<String, String>, KStream<?, ?>> operator) {
        var random = new Random(1);
        List<ConsumerRecord<byte[], byte[]>> input = IntStream.range(0, RECORDS)
                .mapToObj(i -> new ConsumerRecord<>(
                        INPUT.topic(),
                        0,
                        i,
                        i,
                        TimestampType.CREATE_TIME,
                        0,
                        0,
                        Utils.utf8("key" + (keys == RECORDS ? i * SCRAMBLE : random.nextInt(keys))),
                        Utils.utf8(i % 20 == 0 ? "row" : "value"),
                        new RecordHeaders(),
                        Optional.<Integer>empty()))
                .toList();
        long without = Long.MAX_VALUE;
        long with = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            without = Math.min(without, run(operator, input, false));
            with = Math.min(with, run(operator, input, true));
        }
        System.out.printf(
                "%-22s %,10d keys: %,6d ns as it is, %,6d ns with native steps%n",
                name, keys, without / RECORDS, with / RECORDS);
    }

    private long run(
            Function<KStream<String, String>, KStream<?, ?>> operator,
            List<ConsumerRecord<byte[], byte[]>> input,
            boolean lowers) {
        var builder = new StreamsBuilder();
        operator.apply(builder.stream(INPUT.topic(), Consumed.with(Serdes.String(), Serdes.String())))
                .foreach((key, value) -> {});
        var topology = new KafkaTopology(
                builder.build(),
                new ClientUtils.QuietStreamsConfig(Map.of(
                        "application.id", "bench", "bootstrap.servers", "unused:0", NativeSteps.ENABLED, lowers)));
        var metrics = new StreamsMetricsImpl(new Metrics(), "bench", Time.SYSTEM);
        var environment = new NodeEnvironment(
                topology,
                metrics,
                new ThreadCache(new LogContext(), 10 << 20, metrics),
                InstantSource.system(),
                task -> folder.resolve("task"),
                null);
        var setup = new TaskSetup(
                new TaskId(0, 0),
                Collections.singletonMap(INPUT, null),
                (topic, partition, key, value, timestampMs, headers) -> {},
                new Counters());
        try (NodeGraph graph = NodeGraph.open(environment, topology.build(0), setup)) {
            var task = new StreamTask(setup, graph);
            graph.start();
            task.add(INPUT, input);
            long startNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            while (task.step(0, RECORDS_PER_COMMIT, InputLag.NONE) > 0) {
                task.flush();
            }
            return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - startNs;
        }
    }
}
