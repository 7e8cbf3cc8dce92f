package dev.millrace.streams.evolution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.plan.InternalTopics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class TopologyChangeTest {

    private static List<TopicRole> roles(Consumer<StreamsBuilder> operators) {
        var builder = new StreamsBuilder();
        operators.accept(builder);
        return TopicRoles.of(new InternalTopics("app", builder.build().plan()));
    }

    private static void count(KStream<Object, Object> stream, String output) {
        stream.groupByKey().count().toStream().to(output);
    }

    private static KStream<Object, Object> filtered(KStream<Object, Object> stream) {
        return stream.filter((key, value) -> true);
    }

    private static List<String> topics(List<TopicRole> roles) {
        return roles.stream().map(TopicRole::topic).toList();
    }

    private static List<TopicRole> change(List<TopicRole> before, Consumer<StreamsBuilder> operators) {
        return new TopologyChange(TopicRole.decode(TopicRole.encode(before)), roles(operators), Map.of())
                .resolve(topics(before)::contains);
    }

    @Test
    void a_count_keeps_its_topics_through_one_new_filter_after_another() {
        List<TopicRole> first = roles(builder -> count(builder.stream("in").selectKey((key, value) -> value), "out"));
        List<TopicRole> second =
                change(first, builder -> count(filtered(builder.stream("in")).selectKey((key, value) -> value), "out"));
        List<TopicRole> third = change(
                second,
                builder -> count(filtered(filtered(builder.stream("in"))).selectKey((key, value) -> value), "out"));
        assertThat(topics(third)).hasSize(2).isEqualTo(topics(first));
    }

    @Test
    void a_new_count_that_takes_the_number_of_another_does_not_get_its_state() {
        List<TopicRole> before = roles(builder -> count(builder.stream("orders"), "out"));
        List<TopicRole> now = change(before, builder -> {
            count(builder.stream("clicks"), "out");
            count(builder.stream("orders"), "out");
        });
        assertThat(topics(now))
                .containsExactly(
                        "app-KSTREAM-AGGREGATE-STATE-STORE-0000000001-v2-changelog",
                        before.get(0).topic());
    }

    private static Consumer<StreamsBuilder> twoCounts(
            UnaryOperator<KStream<Object, Object>> first, String output, String otherOutput) {
        return builder -> {
            KStream<Object, Object> stream = first.apply(builder.stream("in"));
            count(stream, output);
            count(stream, otherOutput);
        };
    }

    @Test
    void counts_of_one_input_are_told_apart_by_their_outputs() {
        List<TopicRole> before = roles(twoCounts(stream -> stream, "a", "b"));
        assertThat(topics(change(before, twoCounts(stream -> stream, "b", "a"))))
                .containsExactly(before.get(1).topic(), before.get(0).topic());
    }

    @Test
    void twins_keep_their_topics_only_while_they_keep_their_numbers() {
        List<TopicRole> before = roles(twoCounts(stream -> stream, "a", "a"));
        assertThat(change(before, twoCounts(stream -> stream, "a", "a"))).isEqualTo(before);
        assertThat(topics(change(before, twoCounts(TopologyChangeTest::filtered, "a", "a"))))
                .doesNotContainAnyElementsOf(topics(before));
    }

    @Test
    void a_count_by_another_key_continues_nothing() {
        List<TopicRole> before = roles(builder -> count(builder.stream("in"), "out"));
        assertThat(topics(change(
                        before, builder -> count(builder.stream("in").selectKey((key, value) -> value), "out"))))
                .doesNotContainAnyElementsOf(topics(before));
    }

    @Test
    void without_a_record_only_topics_of_a_missing_kind_and_of_this_application_count() {
        List<TopicRole> now = roles(builder -> count(builder.stream("in"), "out"));
        String old = "app-KSTREAM-AGGREGATE-STATE-STORE-0000000007-changelog";
        assertThat(topics(TopologyChange.guessBefore(now, Set.of(old, old.replace("app", "app-2")))))
                .containsExactly(old);
        assertThat(TopologyChange.guessBefore(now, Set.of(old, now.get(0).topic())))
                .isEqualTo(now);
    }
}
