package dev.millrace.pipeline.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.worker.answer.StateForecast;
import dev.millrace.connect.worker.answer.StateForecast.Fate;
import dev.millrace.rows.contract.Table;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.evolution.Continuation;
import dev.millrace.streams.evolution.TopicRole;
import dev.millrace.streams.kstream.KeyValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class StateSettingTest {

    /** Has the operators that its setting {@code with} names. */
    public static final class Shop implements Job {
        record Order(long id, String country) {}

        @Override
        public Topology build(JobContext context) {
            String with = context.setting("with", "");
            var builder = new StreamsBuilder();
            var orders = builder.table("orders", Long.class, Order.class);
            orders.toStream().to("copies");
            var clicks = builder.stream("clicks", Order.class);
            if (with.contains("filter")) {
                clicks = clicks.filter((key, click) -> click.id() > 0);
            }
            if (with.contains("count")) {
                clicks.groupByKey().count().toStream().to("counts");
            }
            if (with.contains("aggregate")) {
                orders.groupBy((id, order) -> KeyValue.pair(order.country(), order))
                        .count()
                        .toStream()
                        .to("countries");
            }
            return with.contains("consent")
                    ? builder.build().discarding(context.setting("topics", "").split(","))
                    : builder.build();
        }
    }

    private static Map<String, String> config(Map<String, String> settings) {
        var job = new JobConfig("shop", "shop", Shop.class.getName(), List.of(), 1, settings, Map.of(), 0);
        Map<String, String> config = job.toMap();
        JobInspection inspection = JobInspection.of(job, Shop.class.getClassLoader(), Map.of());
        config.put(StateSetting.NAME, StateSetting.of(inspection.state(), inspection.records()));
        return config;
    }

    /** Returns the forecast of a config after a start with these operators. */
    private static StateForecast after(String with, boolean hasRecords, Map<String, String> config) {
        var job = new JobConfig("shop", "shop", Shop.class.getName(), List.of(), 1, Map.of("with", with), Map.of(), 0);
        List<TopicRole> recorded = JobInspection.of(job, Shop.class.getClassLoader(), Map.of())
                .state()
                .roles();
        Set<String> existing = recorded.stream().map(TopicRole::topic).collect(Collectors.toSet());
        return StateSetting.forecast(
                config, outline -> Continuation.of(outline, recorded, existing, topic -> hasRecords));
    }

    @Test
    void a_renumbered_store_is_kept_in_its_topic() {
        StateForecast forecast = after("count", true, config(Map.of("with", "filter count")));

        assertThat(forecast.topics())
                .allMatch(topic -> topic.fate() == Fate.KEPT)
                .anyMatch(topic -> !topic.name().equals(topic.topic()));
        assertThat(forecast.errors()).isEmpty();
        assertThat(forecast.warnings()).isEmpty();
    }

    @Test
    void a_removed_store_is_refused_with_records_and_is_a_warning_without() {
        Map<String, String> without = config(Map.of());

        assertThat(after("count", true, without).errors())
                .singleElement()
                .asString()
                .contains("internal.topics.discard=shop-");
        assertThat(after("count", false, without).errors()).isEmpty();
        assertThat(after("count", false, without).warnings())
                .singleElement()
                .asString()
                .contains("internal.topics.discard=shop-");
    }

    @Test
    void the_code_can_agree_to_leave_a_store_behind() {
        List<StateForecast.Topic> left = after("count", true, config(Map.of())).topics().stream()
                .filter(topic -> topic.fate() == Fate.LEFT_BEHIND)
                .toList();
        String names = left.stream()
                .map(topic -> topic.name().substring("shop-".length()))
                .collect(Collectors.joining(","));

        StateForecast forecast = after("count", true, config(Map.of("with", "consent", "topics", names)));

        assertThat(forecast.topics()).containsAll(left);
        assertThat(forecast.errors()).isEmpty();
    }

    @Test
    void a_new_aggregate_of_a_table_with_rows_is_refused() {
        assertThat(after("", true, config(Map.of("with", "aggregate"))).errors())
                .singleElement()
                .asString()
                .contains("would miss the rows");
    }

    @Test
    void an_edited_outline_is_a_warning() {
        for (String edited : List.of(
                "{}", "null", "text", config(Map.of()).get(StateSetting.NAME).replace("shop", "other"))) {
            Map<String, String> config = config(Map.of());
            config.put(StateSetting.NAME, edited);

            assertThat(after("", true, config).warnings())
                    .singleElement()
                    .asString()
                    .contains("does not describe this job");
        }
    }

    @Test
    void tells_the_fields_of_the_records_that_a_table_lacks() {
        Schema rows = SchemaBuilder.struct()
                .field("ID", Schema.INT64_SCHEMA)
                .field("county", Schema.STRING_SCHEMA)
                .build();
        List<SinkRecord> tables = List.of(
                new SinkRecord("orders", 0, null, null, rows, null, 0),
                new SinkRecord("others", 0, null, null, rows, null, 0));

        assertThat(new JobConnector()
                        .check(config(Map.of()), tables.stream().map(Table::new).toList()))
                .singleElement()
                .asString()
                .startsWith(
                        "topic orders: Order.country: the topic has no field 'country' (it has ID, county; the nearest is 'county')");
    }
}
