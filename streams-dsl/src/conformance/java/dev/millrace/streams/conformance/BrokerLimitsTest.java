package dev.millrace.streams.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.ApplicationState;
import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.TimeWindows;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Applications on a broker whose limits let them commit nothing. */
@Tag("long")
class BrokerLimitsTest {

    private static TestCluster cluster;

    @BeforeAll
    static void startBroker() {
        cluster = TestCluster.with(Map.of("offset.metadata.max.bytes", "32", "transaction.max.timeout.ms", "20000"));
    }

    @AfterAll
    static void stopBroker() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({
        "at_least_once,100,offset.metadata.max.bytes",
        "exactly_once_v2,100,offset.metadata.max.bytes",
        "exactly_once_v2,30000,transaction.max.timeout.ms"
    })
    void an_application_stops_and_names_the_limit(String guarantee, int commitIntervalMs, String limit) {
        String in = cluster.newTopic("in", 1);
        cluster.produce(in, List.of(new Event("key", "1", 1)));
        var builder = new StreamsBuilder();
        builder.stream(in, Long.class)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .count();
        var settings = Map.of("processing.guarantee", guarantee, "commit.interval.ms", commitIntervalMs);
        try (var instances = new Instances(cluster, builder.build(), settings)) {
            StreamsApplication instance = instances.start("a");

            Awaitility.await().until(() -> instance.state() == ApplicationState.ERROR);
            assertThat(instance.failure()).hasMessageContaining("raise " + limit);
        }
    }
}
