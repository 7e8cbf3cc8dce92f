package dev.millrace.pipeline.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.pipeline.PipelineException;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kafka.KafkaJob;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobInspectionTest {

    public static final class Enrich implements Job {
        @Override
        public Topology build(JobContext context) {
            long suffix = 100 / context.setting("divisor", 1L);
            var builder = new StreamsBuilder();
            builder.<String, String>stream("orders")
                    .join(builder.<String, String>table("customers"), (order, customer) -> order + customer)
                    .to("enriched-" + suffix);
            return builder.build();
        }
    }

    public static final class KafkaEnrich implements KafkaJob {
        @Override
        public org.apache.kafka.streams.Topology build(JobContext context, Properties config) {
            var builder = new org.apache.kafka.streams.StreamsBuilder();
            builder.<String, String>stream("orders")
                    .selectKey((key, order) -> order)
                    .join(builder.<String, String>table("customers"), (order, customer) -> order + customer)
                    .to("enriched-100");
            return builder.build(config);
        }
    }

    private static JobInspection inspect(String className, Map<String, String> further) {
        Map<String, String> connector = JobCluster.config("sales", className, 1);
        connector.putAll(further);
        return JobInspection.of(JobConfig.of(connector), JobInspectionTest.class.getClassLoader(), Map.of());
    }

    @Test
    void both_apis_give_their_topics_without_brokers() {
        for (Class<?> job : List.of(Enrich.class, KafkaEnrich.class)) {
            JobInspection found = inspect(job.getName(), Map.of());

            assertThat(found.topics().inputs()).containsExactlyInAnyOrder("orders", "customers");
            assertThat(found.topics().tables()).containsExactly("customers");
            assertThat(found.topics().outputs()).contains("enriched-100");
            assertThat(found.holdsResults()).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            job.class                    | Missing          | job sales: no class Missing
            job.class                    | java.lang.String | job sales: java.lang.String does not implement
            job.settings.divisor         | many             | job sales: JobInspectionTest.java:24: Setting 'divisor' of job 'sales' must be a whole
            job.settings.divisor         | 0                | job sales failed at
            job.config.commit.intervl.ms | 1                | job sales: Unknown setting 'commit.intervl.ms'. Did you mean
            """)
    void a_mistake_gets_one_line(String setting, String value, String start) {
        assertThatThrownBy(() -> inspect(Enrich.class.getName(), Map.of(setting, value)))
                .isInstanceOf(PipelineException.class)
                .hasMessageStartingWith(start)
                .hasMessageNotContaining("\n");
    }
}
