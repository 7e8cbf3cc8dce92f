package dev.millrace.connect.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.deploy.ApplyRequest.Flag;
import dev.millrace.connect.deploy.ApplyRequest.Wanted;
import dev.millrace.connect.deploy.Change.Outcome;
import dev.millrace.connect.plan.TargetState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RolloutTest {
    private static final Wanted A = wanted("a", "password", "first-secret");
    private static final Wanted B = wanted("b", "size", "1");
    private static final Wanted C = wanted("c", "size", "1");
    private static final Wanted CHANGED = wanted("a", "password", "second-secret");
    private static final Wanted NEW = wanted("new", "size", "1");

    private final MemoryCluster cluster = new MemoryCluster();

    private static Wanted wanted(String name, String setting, String value) {
        return new Wanted(name, Map.of(setting, value), TargetState.PAUSED);
    }

    private ApplyReport apply(@Nullable String deployment, List<Wanted> connectors, Flag... flags) {
        return Rollout.apply(cluster, new ApplyRequest(deployment, connectors, List.of(), Set.of(flags)));
    }

    private static Consumer<String> failAt(String failing, RuntimeException failure) {
        return write -> {
            if (write.equals(failing)) {
                throw failure;
            }
        };
    }

    private void assertRefused(ApplyReport report, String reason) {
        assertThat(report.problems())
                .anyMatch(problem -> problem.blocks() && problem.message().contains(reason));
        assertThat(cluster.writes).isEmpty();
    }

    @BeforeEach
    void deploy() {
        apply("shop", List.of(A, B, C));
        cluster.writes.clear();
    }

    @Test
    void a_second_apply_writes_nothing() {
        assertThat(apply("shop", List.of(A, B, C), Flag.PRUNE).differs()).isFalse();
        assertThat(cluster.writes).isEmpty();
    }

    @Test
    void a_dry_run_shows_a_changed_password_without_its_value() {
        assertThat(apply("shop", List.of(CHANGED), Flag.DRY_RUN)
                        .changes()
                        .get(0)
                        .settings())
                .containsExactly(new Change.Setting("password", "[hidden]", "[hidden]"));
        assertThat(cluster.writes).isEmpty();
    }

    @Test
    void a_hidden_password_needs_a_stored_one() {
        assertRefused(apply("shop", List.of(wanted("new", "password", "[hidden]"))), "matches no stored value");
    }

    @Test
    void the_marker_is_a_value_in_other_settings() {
        apply("shop", List.of(wanted("b", "size", "[hidden]")));
        assertThat(cluster.connector("b").orElseThrow().config()).containsEntry("size", "[hidden]");
    }

    @Test
    void one_invalid_connector_prevents_all_writes() {
        assertRefused(apply("shop", List.of(CHANGED, wanted("z", "invalid", "")), Flag.PRUNE), "is invalid");
    }

    @Test
    void a_connector_of_another_deployment_changes_only_on_request() {
        assertRefused(apply("other", List.of(CHANGED)), "belongs to deployment shop");
        assertRefused(apply(null, List.of(CHANGED)), "belongs to deployment shop");
        apply("other", List.of(A), Flag.TAKE_OVER);
        assertThat(cluster.writes).containsExactly("record a");
    }

    @Test
    void a_replacement_deletes_all_other_connectors() {
        apply(null, List.of(wanted("free", "size", "1")));

        assertThat(apply(null, List.of(NEW), Flag.REPLACE).failed()).isFalse();
        assertThat(cluster.connectors).containsOnlyKeys("new");
    }

    @Test
    void a_validated_request_is_not_validated_again() {
        assertThat(apply("shop", List.of(wanted("z", "invalid", "")), Flag.VALIDATED)
                        .failed())
                .isFalse();
    }

    @Nested
    class Pruning {
        @Test
        void deletes_only_within_the_deployment() {
            apply("other", List.of(NEW));
            apply(null, List.of(wanted("free", "size", "1")));
            apply("shop", List.of(A), Flag.PRUNE);
            assertThat(cluster.connectors).containsOnlyKeys("a", "new", "free");
        }

        @Test
        void needs_a_name() {
            assertRefused(apply(null, List.of(A), Flag.PRUNE), "--deployment");
        }

        @Test
        void never_deletes_the_whole_deployment() {
            assertRefused(apply("shop", List.of(NEW), Flag.PRUNE), "every connector");
        }

        @Test
        void spares_a_connector_that_another_tool_has_changed() {
            cluster.owners.put("b", new ConnectCluster.Owner("shop", true));
            assertRefused(apply("shop", List.of(A), Flag.PRUNE), "another tool");
        }
    }

    @Nested
    class Failing {
        @ParameterizedTest
        @ValueSource(strings = {"save c", "update a", "create new", "delete b", "delete c"})
        void a_refusal_at_any_step_leaves_the_connectors_as_they_were(String write) {
            var before = Map.copyOf(cluster.connectors);
            cluster.beforeWrite = failAt(write, new IllegalArgumentException("refused"));
            ApplyReport report = apply("shop", List.of(CHANGED, NEW), Flag.PRUNE);
            assertThat(report.failed()).isTrue();
            assertThat(report.changes()).extracting(Change::outcome).isSubsetOf(Outcome.UNDONE, Outcome.NOT_APPLIED);
            assertThat(cluster.connectors).isEqualTo(before);
        }

        @Test
        void a_write_whose_answer_is_lost_is_undone() {
            cluster.afterWrite = failAt("create new", new IllegalStateException("timeout"));
            assertThat(apply("shop", List.of(NEW)).changes())
                    .extracting(Change::outcome)
                    .containsExactly(Outcome.UNDONE);
            assertThat(cluster.connectors).doesNotContainKey("new");
        }

        @Test
        void a_failed_undo_and_a_pending_write_are_reported() {
            cluster.beforeWrite = failAt("update a", new IllegalStateException("timeout"))
                    .andThen(failAt("delete new", new IllegalArgumentException("refused")));
            assertThat(apply("shop", List.of(NEW, CHANGED, B), Flag.PRUNE).changes())
                    .extracting(Change::outcome)
                    .containsExactly(Outcome.APPLIED, Outcome.UNKNOWN, Outcome.NOT_APPLIED, Outcome.NOT_APPLIED);
        }

        @Test
        void a_change_by_another_client_is_not_overwritten() {
            var foreign = new ConnectCluster.Deployed(Map.of("size", "9"), TargetState.RUNNING);
            cluster.afterWrite = write -> cluster.connectors.put("a", foreign);
            assertThat(apply("shop", List.of(NEW, CHANGED)).failed()).isTrue();
            assertThat(cluster.connectors).containsEntry("a", foreign).doesNotContainKey("new");
        }
    }
}
