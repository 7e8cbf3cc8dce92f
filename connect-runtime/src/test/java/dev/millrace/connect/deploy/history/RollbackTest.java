package dev.millrace.connect.deploy.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.ApplyRequest.Flag;
import dev.millrace.connect.deploy.ApplyRequest.Wanted;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.deploy.Rollout;
import dev.millrace.connect.plan.TargetState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollbackTest {
    private final AtomicCluster cluster = new AtomicCluster();

    /** Applies connectors in the form {@code a=1}. */
    private ApplyReport apply(String deployment, String parts, Flag... flags) {
        List<Wanted> wanted = Stream.of(parts.split(" "))
                .map(part -> new Wanted(part.substring(0, 1), Map.of("size", part.substring(2)), TargetState.RUNNING))
                .toList();
        return Rollout.apply(cluster, new ApplyRequest(deployment, wanted, List.of(), Set.of(flags)));
    }

    private Rollback rollback() {
        return new Rollback(cluster, cluster.inventory(), new Rollback.Options(false, false, false));
    }

    private ApplyReport restore(@Nullable Integer number) {
        return rollback().deployment("shop", number).orElseThrow();
    }

    private String present() {
        return String.join(
                " ",
                cluster.connectors.values().stream()
                        .map(plan -> plan.name() + "=" + plan.config().get("size"))
                        .toList());
    }

    private List<String> rollouts() {
        return DeploymentHistory.of("shop", cluster.history(), cluster).rollouts().stream()
                .map(rollout -> rollout.number() + " " + rollout.cause() + " "
                        + rollout.changes().stream()
                                .map(part -> part.action() + " " + part.connector())
                                .toList())
                .toList();
    }

    @Nested
    class TwoRollouts {
        @BeforeEach
        void deploy() {
            apply("shop", "a=1 b=1 c=1");
            apply("shop", "a=2 c=1 d=2", Flag.PRUNE);
        }

        @Test
        void are_listed_with_their_changes() {
            assertThat(rollouts())
                    .containsExactly(
                            "1 APPLY [CREATE a, CREATE b, CREATE c]", "2 APPLY [UPDATE a, CREATE d, DELETE b]");
            assertThat(DeploymentHistory.of("shop", cluster.history(), cluster)
                            .rollouts()
                            .get(1)
                            .changes()
                            .get(0)
                            .settings())
                    .containsExactly(new Change.Setting("size", "1", "2"));
        }

        @Test
        void a_rollback_restores_all_parts_and_a_second_one_reverts_it() {
            apply("other", "x=1");

            restore(null);
            assertThat(present()).isEqualTo("a=1 b=1 c=1 x=1");
            restore(null);
            assertThat(present()).isEqualTo("a=2 c=1 d=2 x=1");
        }

        @Test
        void a_deleted_deployment_comes_back_and_no_rollback_deletes_it_again() {
            Rollout.delete(cluster, List.of(), List.of("shop"), false);
            assertThat(present()).isEmpty();

            restore(null);
            assertThat(present()).isEqualTo("a=2 c=1 d=2");
            assertThat(restore(3).problems())
                    .singleElement()
                    .extracting(Diagnostic::message)
                    .asString()
                    .contains("without parts");
            restore(null);
            assertThat(present()).isEqualTo("a=1 b=1 c=1");
        }

        @Test
        void the_change_of_another_tool_is_reverted_and_can_be_restored() {
            cluster.put("c", Map.of("name", "c", "size", "9"), TargetState.RUNNING);

            restore(null);
            assertThat(present()).isEqualTo("a=2 c=1 d=2");
            assertThat(rollouts()).endsWith("3 FOUND [UPDATE c]", "4 ROLLBACK [UPDATE c]");
            restore(3);
            assertThat(present()).isEqualTo("a=2 c=9 d=2");
        }

        @Test
        void the_rollback_of_one_part_is_a_rollout_too() {
            rollback().connector("a", null);

            assertThat(present()).isEqualTo("a=1 c=1 d=2");
            assertThat(rollouts()).endsWith("3 ROLLBACK [UPDATE a]");
        }

        @Test
        void a_part_of_another_deployment_prevents_the_rollback() {
            apply("other", "c=1", Flag.TAKE_OVER);

            assertThat(rollouts()).endsWith("3 APPLY [DELETE c]");
            assertThat(restore(1).problems())
                    .singleElement()
                    .extracting(Diagnostic::message)
                    .asString()
                    .contains("deployment other");
            assertThat(present()).isEqualTo("a=2 c=1 d=2");
        }

        @Test
        void a_config_that_has_left_the_history_prevents_the_rollback() {
            for (int size = 0; size <= History.SLOTS; size++) {
                apply("other", "b=" + size);
            }

            assertThat(restore(1).problems())
                    .singleElement()
                    .extracting(Diagnostic::message)
                    .asString()
                    .contains("has left the history");
        }

        @Test
        void the_oldest_listed_rollout_can_be_restored() {
            for (int size = 3; size <= 50; size++) {
                apply("shop", "a=" + size);
            }

            assertThat(rollback().deployment("shop", 30)).isEmpty();
            restore(31);
            assertThat(present()).isEqualTo("a=31 c=1 d=2");
        }
    }

    @Nested
    class Racing {
        @BeforeEach
        void deploy() {
            apply("shop", "a=1 b=1");
        }

        @ParameterizedTest
        @CsvSource({"a=3 b=1, a", "a=1 b=3, b", "a=1 b=1 c=3, c"})
        void a_rollout_whose_comparison_is_outdated_changes_nothing(String winner, String changed) {
            cluster.meanwhile = () -> apply("shop", winner);

            assertThat(apply("shop", "a=2 b=1", Flag.PRUNE).problems())
                    .singleElement()
                    .extracting(Diagnostic::message)
                    .asString()
                    .contains("has changed " + changed + " meanwhile");
            assertThat(present()).isEqualTo(winner);
        }

        @Test
        void two_equal_rollouts_succeed_as_one() {
            cluster.meanwhile = () -> apply("shop", "a=2 b=2");

            assertThat(apply("shop", "a=2 b=2").failed()).isFalse();
            assertThat(rollouts()).hasSize(2);
        }

        @Test
        void other_deployments_and_a_pause_are_no_conflict() {
            cluster.meanwhile = () -> {
                apply("other", "x=1");
                cluster.put("a", Map.of("name", "a", "size", "1"), TargetState.PAUSED);
            };

            assertThat(apply("shop", "a=2 b=2", Flag.PRUNE).failed()).isFalse();
            assertThat(present()).isEqualTo("a=2 b=2 x=1");
        }
    }

    @Nested
    class HistoryWithoutRollouts {
        private void stored(String name, int number, long timeMs, String action, String size) {
            String json =
                    "{'number':%d,'timeMs':%d,'action':'%s','deployment':'shop','state':'RUNNING','config':{'name':'%s','size':'%s'}}"
                            .formatted(number, timeMs, action, name, size);
            cluster.topic.put(
                    "config-" + (number % History.SLOTS) + "-" + name,
                    json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            cluster.put(name, Map.of("name", name, "size", size), TargetState.RUNNING);
            if (action.equals("DELETE")) {
                cluster.connectors.remove(name);
            }
        }

        @Test
        void is_grouped_by_time_and_keeps_its_numbers() {
            stored("a", 1, 1_000, "CREATE", "1");
            stored("b", 1, 1_010, "CREATE", "1");
            stored("c", 1, 9_000, "CREATE", "2");
            stored("b", 2, 9_020, "DELETE", "1");
            stored("c", 2, 9_300, "UPDATE", "3");

            restore(1);

            assertThat(present()).isEqualTo("a=1 b=1");
            assertThat(rollouts())
                    .containsExactly(
                            "1 APPLY [CREATE a, CREATE b]",
                            "2 APPLY [CREATE c, DELETE b]",
                            "3 APPLY [UPDATE c]",
                            "4 ROLLBACK [CREATE b, DELETE c]");
        }

        @Test
        void has_no_rollout_from_before_the_oldest_config_of_a_part() {
            stored("a", 1, 1_000, "CREATE", "1");
            stored("b", 7, 5_000, "UPDATE", "7");

            assertThat(cluster.history().rollouts("shop"))
                    .singleElement()
                    .extracting(DeploymentRevision::parts)
                    .isEqualTo(Map.of("a", 1, "b", 7));
        }
    }
}
