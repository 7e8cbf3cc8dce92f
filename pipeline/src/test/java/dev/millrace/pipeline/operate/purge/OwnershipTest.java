package dev.millrace.pipeline.operate.purge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.deploy.history.Footprint;
import dev.millrace.connect.task.error.ReplayRecords;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OwnershipTest {

    private final Footprint own = Footprint.empty();
    private final Map<String, Footprint> others = new HashMap<>();
    private final Map<String, Set<String>> groups = new HashMap<>();

    private Ownership among(String... topics) {
        var part = new Remains.Part("shop-x", false, false, Map.of(), own);
        return new Ownership(
                new Remains(List.of(part), List.of(), others, List.of()),
                new Ownership.Cluster(Set.of(topics), groups, Set.of(), "workers"));
    }

    private void writes(String topic, String... existing) {
        own.watch(List.of(topic), Set.of(existing));
        own.written().add(topic);
    }

    private void runsJob(String... existing) {
        own.watch(List.of("sales-*"), Set.of(existing));
        own.applications().add("sales");
        groups.put("sales", Set.of());
    }

    @Test
    void a_topic_that_others_created_between_two_revisions_stays() {
        own.watch(List.of(Footprint.ANY), Set.of());
        writes("first");
        writes("second", "first", "second");

        assertThat(among("first", "second").topics).containsExactly("first");
    }

    @Test
    void on_a_large_cluster_the_origin_of_a_routed_topic_is_unknown() {
        own.watch(
                List.of(Footprint.ANY),
                IntStream.range(0, 1_000).mapToObj(n -> "t" + n).collect(Collectors.toSet()));
        own.written().add("t1");

        assertThat(own.found()).isEmpty();
        assertThat(among("t1").keptTopics).containsOnlyKeys("t1");
    }

    @Test
    void a_claimed_prefix_alone_makes_no_topic_or_schema_its_own() {
        own.watch(List.of("shop.*"), Set.of());
        own.claims().add("shop.*");

        assertThat(among("shop.notes").keptTopics).containsOnlyKeys("shop.notes");
        assertThat(among().ownsSchemasOf("shop.notes")).isFalse();
    }

    @Test
    void an_application_with_a_longer_id_keeps_its_topics() {
        runsJob();
        groups.put("sales-eu", Set.of());

        assertThat(among(
                                "sales-a-changelog",
                                "sales-report",
                                "sales-eu-a-changelog",
                                "sales-us-a-changelog",
                                "sales-us-millrace-topology-changelog")
                        .topics)
                .containsExactly("sales-a-changelog");
    }

    @Test
    void state_from_before_the_job_stays_with_its_group() {
        runsJob("sales-a-changelog");

        Ownership ownership = among("sales-a-changelog", "sales-b-repartition");

        assertThat(List.of(ownership.topics, ownership.groups, ownership.applications))
                .allMatch(Set::isEmpty);
    }

    @Test
    void a_topic_stays_for_a_foreign_group_and_for_a_deleted_writer() {
        writes("read");
        writes("taken");
        groups.put("billing", Set.of("read"));
        others.put("heir", Footprint.empty());
        others.get("heir").written().add("taken");

        assertThat(among("read", "taken").keptTopics)
                .isEqualTo(Map.of("read", "group billing reads it", "taken", "heir has used it, and is not purged"));
    }

    @Test
    void a_sink_loses_its_own_group_and_replays_but_no_borrowed_group() {
        own.groups().addAll(List.of("connect-shop-x", "billing"));
        own.groups().forEach(group -> groups.put(group, Set.of("input")));
        String replays = ReplayRecords.topic("workers", "shop-x");

        Ownership ownership = among("input", replays, ReplayRecords.topic("workers", "other"));

        assertThat(ownership.groups).containsExactly("connect-shop-x");
        assertThat(ownership.topics).containsExactly(replays);
    }

    @Test
    void a_later_topic_with_the_name_of_a_purged_one_is_foreign() {
        writes("orders");

        assertThat(own.remainder(Set.of(), Set.of()).hasCreated("orders")).isFalse();
    }
}
