package dev.millrace.streams.kafka.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.kafka.test.QuietKafkaLog;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the comparison of {@link RandomTopologiesTest}: its first seeds must notice an operator with a defect. */
@ExtendWith(QuietKafkaLog.class)
@Tag("long")
class BrokenOperatorsTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(textBlock = """
            MAP,                KStreamMap,                        DROPS_NULL_KEYS
            FLAT_MAP,           KStreamFlatMap,                    LOSES_HEADERS
            SPLIT,              KStreamBranch,                     DROPS_NULL_VALUES
            TO_TABLE,           KTableSource,                      DROPS_OUT_OF_ORDER
            COUNT,              KStreamAggregate,                  COUNTS_NULL_VALUES
            REDUCE,             KStreamReduce,                     USES_STREAM_TIME
            TIME_WINDOWS,       KStreamWindowAggregate,            DROPS_OUT_OF_ORDER
            SLIDING_WINDOWS,    KStreamSlidingWindowAggregate,     DROPS_TIES
            SESSIONS,           KStreamSessionWindowAggregate,     USES_STREAM_TIME
            SUPPRESS,           KTableSuppressProcessorSupplier,   DROPS_TOMBSTONES
            STREAM_JOIN,        KStreamKStreamJoinRightSide,       DROPS_TIES
            STREAM_LEFT_JOIN,   KStreamKStreamJoinLeftSide,        DROPS_NULL_KEYS
            STREAM_OUTER_JOIN,  KStreamJoinWindow,                 DROPS_OUT_OF_ORDER
            LOOKUP,             KStreamKTableJoin,                 LOSES_HEADERS
            GLOBAL_LOOKUP,      KStreamGlobalKTableJoin,           DROPS_NULL_KEYS
            TABLE_FILTER,       KTableFilter,                      DROPS_TOMBSTONES
            TABLE_REDUCE,       KTableReduce,                      LOSES_OLD_VALUE
            TABLE_JOIN,         KTableKTableInnerJoin,             USES_STREAM_TIME
            FOREIGN_KEY_JOIN,   SubscriptionSendProcessorSupplier, LOSES_OLD_VALUE
            VERSIONED_TABLE,    KTableKTableOuterJoin,             TAKES_OLD_VERSION_AS_LATEST
            """)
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
