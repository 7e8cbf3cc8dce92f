package dev.millrace.streams.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsApplication;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.KeyValueStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class ChangedTopologyTest extends ApplicationFixture {

    private Consumer<StreamsBuilder> job(
            boolean filters, Materialized<String, Long, KeyValueStore<Bytes, byte[]>> store) {
        return builder -> {
            KStream<String, String> words = builder.stream(in);
            (filters ? words.filter((key, word) -> !word.isEmpty()) : words)
                    .groupBy((key, word) -> word)
                    .count(store)
                    .toStream()
                    .mapValues(count -> count.toString())
                    .to(out);
        };
    }

    private List<String> countOneMore(StreamsApplication application, int results) {
        try (application) {
            cluster.send(in, "=a");
            List<String> counts = cluster.read(out, results);
            until(application::drained);
            return counts;
        }
    }

    @Test
    void an_unnamed_count_goes_on_behind_a_new_filter() {
        countOneMore(start(job(false, Materialized.with(null, null))).application(), 1);
        assertThat(countOneMore(start(job(true, Materialized.with(null, null))).application(), 2))
                .containsExactly("a=1", "a=2");
    }

    @Test
    void an_unnamed_count_goes_on_with_the_operators_of_streams_dsl() {
        countOneMore(start(job(false, Materialized.with(null, null))).application(), 1);
        var builder = new dev.millrace.streams.StreamsBuilder();
        builder.<String, String>stream(in)
                .groupBy((key, word) -> word)
                .count()
                .toStream()
                .mapValues(count -> count.toString())
                .to(out);
        var application = new StreamsApplication(builder.build(), config);
        application.start();
        assertThat(countOneMore(application, 2)).containsExactly("a=1", "a=2");
    }

    @ParameterizedTest
    @CsvSource({
        "internal.topics.discard, %s-old-changelog, a=1",
        "internal.topics.keep, %1$s-new-changelog:%1$s-old-changelog, a=2"
    })
    void a_renamed_store_waits_for_the_users_decision(String setting, String value, String next) {
        countOneMore(start(job(false, Materialized.as("old"))).application(), 1);
        MillraceStreams refused = start(job(false, Materialized.as("new")));
        until(() -> refused.state() == KafkaStreams.State.ERROR);
        assertThat(refused.application().failure())
                .hasMessageContainingAll("internal.topics.discard=" + id + "-old-changelog ", id + "-new-changelog");

        config.put(setting, value.formatted(id));
        assertThat(countOneMore(start(job(false, Materialized.as("new"))).application(), 2))
                .containsExactly("a=1", next);
    }
}
