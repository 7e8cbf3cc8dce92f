package dev.millrace.connect.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.deploy.ApplyRequest.Wanted;
import dev.millrace.connect.deploy.history.AtomicCluster;
import dev.millrace.connect.deploy.history.Rollback;
import dev.millrace.connect.plan.TargetState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClaimRulesTest {
    private final AtomicCluster cluster = new AtomicCluster();

    private ApplyReport apply(@Nullable String deployment, String name, String... claims) {
        var wanted = new Wanted(name, Map.of("size", "1"), TargetState.RUNNING, List.of(claims));
        return Rollout.apply(cluster, new ApplyRequest(deployment, List.of(wanted), List.of(), Set.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "orders, orders, topic orders:",
        "db.*, db.orders, topic db.orders:",
        "db.orders, db.*, topic db.orders:",
        "db.*, db.eu.*, the topics db.eu.*:"
    })
    void a_second_writer_is_refused_in_one_line(String held, String wanted, String named) {
        apply("shop", "shop-in", held);

        assertThat(apply("bank", "bank-in", wanted).problems())
                .singleElement()
                .extracting(Diagnostic::message)
                .asString()
                .contains("pipeline bank and pipeline shop", named, "millrace delete shop-in");
        assertThat(cluster.connectors).containsOnlyKeys("shop-in");
    }

    @ParameterizedTest
    @CsvSource({"orders, orders2", "db.*, db", "db.*, db2.*"})
    void other_topics_are_free(String held, String wanted) {
        apply("shop", "shop-in", held);

        assertThat(apply("bank", "bank-in", wanted).failed()).isFalse();
    }

    @Nested
    class Claimed {
        @BeforeEach
        void claim() {
            apply("shop", "shop-in", "orders");
        }

        @Test
        void is_shared_within_the_deployment() {
            assertThat(apply("shop", "shop-more", "orders").failed()).isFalse();
        }

        @Test
        void is_refused_to_a_pipeline_without_a_name_and_also_held_by_one() {
            assertThat(apply(null, "in", "orders").failed()).isTrue();
            assertThat(apply(null, "in", "free").failed()).isFalse();
            assertThat(apply(null, "in", "free").differs()).isFalse();
            assertThat(apply(null, "second", "free").failed()).isTrue();
        }

        @Test
        void stays_with_an_exported_config() {
            assertThat(apply("shop", "shop-in").differs()).isFalse();
        }

        @Test
        void is_released_by_a_deletion_and_claimed_again_by_its_rollback() {
            Rollout.delete(cluster, List.of(), List.of("shop"), false);

            assertThat(apply("bank", "bank-in", "orders").failed()).isFalse();
            assertThat(new Rollback(cluster, cluster.inventory(), new Rollback.Options(false, false, false))
                            .deployment("shop", null))
                    .get()
                    .matches(ApplyReport::failed);
        }

        @Test
        void is_released_by_a_plain_deletion() {
            cluster.connectors.remove("shop-in");

            assertThat(apply("bank", "bank-in", "orders").failed()).isFalse();
        }
    }

    @Nested
    class WithRecordsOfADeletedWriter {
        @BeforeEach
        void delete() {
            apply("shop", "shop-in", "db.*");
            cluster.topicsWithRecords.addAll(List.of("db.orders", "unclaimed"));
            Rollout.delete(cluster, List.of(), List.of("shop"), false);
        }

        @ParameterizedTest
        @ValueSource(strings = {"db.orders", "db.*"})
        void is_refused_to_another_pipeline(String claim) {
            assertThat(apply("bank", "bank-in", claim).problems())
                    .singleElement()
                    .extracting(Diagnostic::message)
                    .asString()
                    .contains("topic db.orders still has the records of pipeline shop", "--take-over");
            assertThat(cluster.connectors).isEmpty();
        }

        @Test
        void goes_back_to_its_pipeline() {
            assertThat(apply("shop", "shop-other", "db.*").failed()).isFalse();
        }

        @Test
        void leaves_empty_and_unclaimed_topics_free() {
            assertThat(apply("bank", "bank-in", "db.empty", "unclaimed").failed())
                    .isFalse();
        }

        @Test
        void belongs_to_the_pipeline_that_has_taken_it_over() {
            var wanted = new Wanted("bank-in", Map.of(), TargetState.RUNNING, List.of("db.orders"));
            var request = new ApplyRequest("bank", List.of(wanted), List.of(), Set.of(ApplyRequest.Flag.TAKE_OVER));
            assertThat(Rollout.apply(cluster, request).failed()).isFalse();
            assertThat(apply("bank", "bank-in", "db.orders").failed()).isFalse();

            Rollout.delete(cluster, List.of(), List.of("bank"), false);
            assertThat(apply("shop", "shop-in", "db.*").failed()).isTrue();
        }
    }

    @Test
    void of_two_rollouts_that_race_for_a_topic_one_is_refused() {
        cluster.meanwhile = () -> apply("shop", "shop-in", "orders");

        assertThat(apply("bank", "bank-in", "orders").failed()).isTrue();
        assertThat(cluster.connectors).containsOnlyKeys("shop-in");
    }
}
