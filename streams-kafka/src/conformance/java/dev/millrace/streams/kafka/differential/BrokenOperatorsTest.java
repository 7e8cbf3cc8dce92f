package dev.millrace.streams.kafka.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.millrace.streams.kafka.test.QuietKafkaLog;
import dev.millrace.testing.Sample;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the comparison of {@link RandomTopologiesTest}: its first seeds must notice an operator with a defect. */
@ExtendWith(QuietKafkaLog.class)
@Tag("long")
class BrokenOperatorsTest {

    @TempDir
    Path folder;

    static List<Arguments> defects() {
        return Sample.of(
                5,
                List.of(
                        arguments(Operator.MAP, "KStreamMap", Defect.DROPS_NULL_KEYS),
                        arguments(Operator.FLAT_MAP, "KStreamFlatMap", Defect.LOSES_HEADERS),
                        arguments(Operator.SPLIT, "KStreamBranch", Defect.DROPS_NULL_VALUES),
                        arguments(Operator.TO_TABLE, "KTableSource", Defect.DROPS_OUT_OF_ORDER),
                        arguments(Operator.COUNT, "KStreamAggregate", Defect.COUNTS_NULL_VALUES),
                        arguments(Operator.REDUCE, "KStreamReduce", Defect.USES_STREAM_TIME),
                        arguments(Operator.TIME_WINDOWS, "KStreamWindowAggregate", Defect.DROPS_OUT_OF_ORDER),
                        arguments(Operator.SLIDING_WINDOWS, "KStreamSlidingWindowAggregate", Defect.DROPS_TIES),
                        arguments(Operator.SESSIONS, "KStreamSessionWindowAggregate", Defect.USES_STREAM_TIME),
                        arguments(Operator.SUPPRESS, "KTableSuppressProcessorSupplier", Defect.DROPS_TOMBSTONES),
                        arguments(Operator.STREAM_JOIN, "KStreamKStreamJoinRightSide", Defect.DROPS_TIES),
                        arguments(Operator.STREAM_LEFT_JOIN, "KStreamKStreamJoinLeftSide", Defect.DROPS_NULL_KEYS),
                        arguments(Operator.STREAM_OUTER_JOIN, "KStreamJoinWindow", Defect.DROPS_OUT_OF_ORDER),
                        arguments(Operator.LOOKUP, "KStreamKTableJoin", Defect.LOSES_HEADERS),
                        arguments(Operator.GLOBAL_LOOKUP, "KStreamGlobalKTableJoin", Defect.DROPS_NULL_KEYS),
                        arguments(Operator.TABLE_FILTER, "KTableFilter", Defect.DROPS_TOMBSTONES),
                        arguments(Operator.TABLE_REDUCE, "KTableReduce", Defect.LOSES_OLD_VALUE),
                        arguments(Operator.TABLE_JOIN, "KTableKTableInnerJoin", Defect.USES_STREAM_TIME),
                        arguments(
                                Operator.FOREIGN_KEY_JOIN, "SubscriptionSendProcessorSupplier", Defect.LOSES_OLD_VALUE),
                        arguments(
                                Operator.VERSIONED_TABLE,
                                "KTableKTableOuterJoin",
                                Defect.TAKES_OLD_VERSION_AS_LATEST)));
    }

    @ParameterizedTest
    @MethodSource("defects")
    void a_broken_operator_is_found(Operator operator, String supplier, Defect defect) {
        // The topologies of these seeds end with the operator.
        LongStream seeds = LongStream.range(0, 20).map(round -> round * Operator.values().length + operator.ordinal());

        assertThat(seeds.anyMatch(seed -> shows(seed, supplier, defect))).isTrue();
    }

    private boolean shows(long seed, String supplier, Defect defect) {
        Map<String, List<String>> expected = Runs.onKafka(scenario(seed));
        assertThat(run(seed, supplier, Defect.NONE))
                .as("seed %d without the defect", seed)
                .isEqualTo(expected);
        return !run(seed, supplier, defect).equals(expected);
    }

    private Map<String, List<String>> run(long seed, String supplier, Defect defect) {
        Scenario scenario = scenario(seed);
        BreakingWrapper.install(scenario.config, supplier, defect);
        return Runs.onMillrace(scenario);
    }

    private Scenario scenario(long seed) {
        return new Scenario(seed, Schedule.STEADY, folder);
    }
}
