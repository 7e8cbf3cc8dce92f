package dev.millrace.broker.request.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

/** Tests which fetch sessions are evicted when there are more clients than slots (KIP-227). */
final class FetchSessionCacheTest {

    private static final int NONE = FetchMetadata.INVALID_SESSION_ID;
    private static final long TIME_MS = 120_000;

    private int slots = 2;
    private int ids;
    private final FetchSessions sessions = new FetchSessions(() -> slots, 1_000, () -> ++ids);

    private static FetchRequest request(FetchMetadata metadata, int partitions) {
        return FetchRequest.Builder.forConsumer((short) 13, 0, 1, wanted(partitions))
                .metadata(metadata)
                .build();
    }

    private static Map<TopicPartition, FetchRequest.PartitionData> wanted(int partitions) {
        Map<TopicPartition, FetchRequest.PartitionData> wanted = new LinkedHashMap<>();
        for (int i = 0; i < partitions; i++) {
            wanted.put(
                    new TopicPartition("t", i),
                    new FetchRequest.PartitionData(Uuid.ONE_UUID, 0, 0, 1024, Optional.empty()));
        }
        return wanted;
    }

    /** Creates a session of a consumer with this many partitions; returns its id. */
    private int begin(int partitions, long atMs) {
        return sessions.create(
                request(FetchMetadata.INITIAL, partitions),
                new FetchSession.Owner(KafkaPrincipal.ANONYMOUS, false),
                new FetchResponseData(),
                atMs);
    }

    /** Creates a session of a follower with this many partitions; returns its id. */
    private int follow(int partitions, long atMs) {
        FetchRequest request = FetchRequest.Builder.forReplica((short) 15, 7, 1, 0, 1, wanted(partitions))
                .metadata(FetchMetadata.INITIAL)
                .build();
        return sessions.create(
                request, new FetchSession.Owner(KafkaPrincipal.ANONYMOUS, true), new FetchResponseData(), atMs);
    }

    private FetchContext goOn(int session, int epoch, long atMs) {
        return sessions.begin(request(new FetchMetadata(session, epoch), 0), KafkaPrincipal.ANONYMOUS, false, atMs);
    }

    private boolean isKnown(int session, int epoch, long atMs) {
        return goOn(session, epoch, atMs) instanceof FetchContext.Incremental;
    }

    @Test
    void limits_the_number_of_sessions() {
        assertThat(begin(1, 0)).isNotEqualTo(NONE);
        assertThat(begin(1, 0)).isNotEqualTo(NONE);

        assertThat(begin(1, 0)).isEqualTo(NONE);
        assertThat(sessions.size()).isEqualTo(2);
    }

    @Test
    void creates_no_sessions_without_slots() {
        slots = 0;

        assertThat(begin(1, 0)).isEqualTo(NONE);
    }

    @Test
    void evicts_a_session_that_is_unused_for_two_minutes() {
        int idle = begin(9, 0);
        int busy = begin(9, 0);
        assertThat(isKnown(busy, 1, 10)).isTrue();

        assertThat(begin(1, TIME_MS)).as("used within two minutes").isEqualTo(NONE);
        assertThat(begin(1, TIME_MS + 1)).isNotEqualTo(NONE);

        assertThat(isKnown(idle, 1, TIME_MS + 1)).isFalse();
        assertThat(isKnown(busy, 2, TIME_MS + 1)).isTrue();
    }

    @Test
    void evicts_a_smaller_session_older_than_two_minutes() {
        int small = begin(1, 0);
        int large = begin(9, 0);
        isKnown(small, 1, TIME_MS);
        isKnown(large, 1, TIME_MS);

        assertThat(begin(5, TIME_MS)).as("younger than two minutes").isEqualTo(NONE);
        isKnown(small, 2, TIME_MS + 1);
        assertThat(begin(5, TIME_MS + 1)).isNotEqualTo(NONE);

        assertThat(isKnown(small, 3, TIME_MS + 1)).isFalse();
        assertThat(isKnown(large, 2, TIME_MS + 1)).isTrue();
    }

    @Test
    void does_not_evict_a_session_of_equal_size() {
        int first = begin(5, 0);
        int second = begin(5, 0);
        isKnown(first, 1, TIME_MS + 1);
        isKnown(second, 1, TIME_MS + 1);

        assertThat(begin(5, TIME_MS + 1)).isEqualTo(NONE);
    }

    @Test
    void evicts_an_unused_session_before_a_smaller_one() {
        int idleAndLarge = begin(9, 0);
        int busyAndSmall = begin(1, 0);
        isKnown(busyAndSmall, 1, TIME_MS + 1);

        assertThat(begin(5, TIME_MS + 1)).isNotEqualTo(NONE);

        assertThat(isKnown(idleAndLarge, 1, TIME_MS + 1)).isFalse();
        assertThat(isKnown(busyAndSmall, 2, TIME_MS + 1)).isTrue();
    }

    @Test
    void lets_another_user_neither_continue_nor_close_a_session() {
        KafkaPrincipal other = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "other");
        int session = begin(1, 0);

        FetchContext continued = sessions.begin(request(new FetchMetadata(session, 1), 0), other, false, 1);
        sessions.begin(request(new FetchMetadata(session, FetchMetadata.FINAL_EPOCH), 0), other, false, 1);

        assertThat(continued).isEqualTo(new FetchContext.SessionError(Errors.FETCH_SESSION_ID_NOT_FOUND));
        assertThat(isKnown(session, 1, 2)).isTrue();
    }

    @Test
    void frees_the_slot_of_a_client_that_starts_a_new_session() {
        int former = begin(1, 0);
        begin(1, 0);

        sessions.begin(
                request(new FetchMetadata(former, FetchMetadata.INITIAL_EPOCH), 1), KafkaPrincipal.ANONYMOUS, false, 1);

        assertThat(begin(1, 1)).isNotEqualTo(NONE);
        assertThat(isKnown(former, 1, 1)).isFalse();
    }

    @Test
    void evicts_the_least_recently_used_sessions_when_the_limit_is_lowered() {
        int first = begin(5, 0);
        int second = begin(5, 1);
        isKnown(first, 1, 2);
        slots = 1;

        assertThat(begin(5, 3)).isEqualTo(NONE);

        assertThat(isKnown(second, 1, 4)).isFalse();
        assertThat(isKnown(first, 2, 4)).isTrue();
    }

    @Test
    void evicts_the_smallest_consumer_session_for_a_follower() {
        int large = begin(9, 0);
        int larger = begin(10, 0);

        assertThat(follow(1, 1)).isNotEqualTo(NONE);

        assertThat(isKnown(large, 1, 1)).isFalse();
        assertThat(isKnown(larger, 1, 1)).isTrue();
    }

    @Test
    void does_not_evict_a_follower_for_a_consumer() {
        int first = follow(1, 0);
        int second = follow(1, 0);
        isKnown(first, 1, TIME_MS);
        isKnown(second, 1, TIME_MS);
        isKnown(first, 2, TIME_MS + 1);
        isKnown(second, 2, TIME_MS + 1);

        assertThat(begin(100, TIME_MS + 2)).isEqualTo(NONE);
    }

    @Test
    void evicts_a_smaller_follower_older_than_two_minutes_for_a_follower() {
        int small = follow(1, 0);
        int large = follow(9, 0);
        isKnown(small, 1, TIME_MS);
        isKnown(large, 1, TIME_MS);
        assertThat(follow(5, TIME_MS)).as("younger than two minutes").isEqualTo(NONE);
        isKnown(small, 2, TIME_MS + 1);
        isKnown(large, 2, TIME_MS + 1);

        assertThat(follow(1, TIME_MS + 1)).as("not larger than the smallest").isEqualTo(NONE);
        assertThat(follow(5, TIME_MS + 1)).isNotEqualTo(NONE);

        assertThat(isKnown(small, 3, TIME_MS + 1)).isFalse();
        assertThat(isKnown(large, 3, TIME_MS + 1)).isTrue();
    }

    @Test
    void evicts_a_follower_that_is_unused_for_two_minutes() {
        int idle = follow(9, 0);
        int busy = follow(9, 0);
        isKnown(busy, 1, 10);

        assertThat(begin(1, TIME_MS + 1)).isNotEqualTo(NONE);

        assertThat(isKnown(idle, 1, TIME_MS + 1)).isFalse();
        assertThat(isKnown(busy, 2, TIME_MS + 1)).isTrue();
    }

    @Test
    void uses_the_current_size_of_a_session() {
        int grown = begin(1, 0);
        int other = begin(5, 0);
        sessions.begin(request(new FetchMetadata(grown, 1), 9), KafkaPrincipal.ANONYMOUS, false, TIME_MS + 1);
        isKnown(other, 1, TIME_MS + 1);

        assertThat(begin(6, TIME_MS + 2)).isNotEqualTo(NONE);

        assertThat(isKnown(other, 2, TIME_MS + 2)).isFalse();
        assertThat(isKnown(grown, 2, TIME_MS + 2)).isTrue();
    }

    @Test
    void uses_the_age_of_a_session_at_its_last_use() {
        int small = begin(1, 0);
        int large = begin(9, 0);
        isKnown(small, 1, TIME_MS);
        isKnown(large, 1, TIME_MS);

        assertThat(begin(5, TIME_MS + 50))
                .as("younger than two minutes at its last use")
                .isEqualTo(NONE);
        isKnown(small, 2, TIME_MS + 60);
        assertThat(begin(5, TIME_MS + 70)).isNotEqualTo(NONE);
    }

    @Test
    void limits_the_partitions_of_all_sessions_and_makes_room_for_a_follower() {
        int first = begin(600, 0);
        assertThat(begin(600, 0)).isEqualTo(NONE);

        assertThat(follow(600, 0)).isNotEqualTo(NONE);
        assertThat(isKnown(first, 1, 0)).isFalse();
    }

    @Test
    void ends_a_session_that_grows_beyond_the_limit() {
        int session = begin(600, 0);

        assertThat(sessions.begin(request(new FetchMetadata(session, 1), 1_001), KafkaPrincipal.ANONYMOUS, false, 0))
                .isInstanceOf(FetchContext.SessionError.class);
        assertThat(begin(1_000, 0)).isNotEqualTo(NONE);
    }
}
