package dev.millrace.connect.worker.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CodeStoreTest {

    @TempDir
    Path folder;

    private final MemoryCodeLog log = new MemoryCodeLog();
    private final List<String> configs = new ArrayList<>();
    private final List<String> brokers = new ArrayList<>(List.of("127.0.0.1:1"));
    private final List<CodeStore> workers = new ArrayList<>();
    private final byte[] jar = new byte[2 * CodeStore.PIECE_BYTES + 7];
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private CodeStore store;
    private String digest;

    @BeforeEach
    void create() throws IOException {
        new Random(1).nextBytes(jar);
        digest = Digests.of(Files.write(folder.resolve("job.jar"), jar));
        store = worker();
    }

    @AfterEach
    void close() {
        workers.forEach(CodeStore::close);
    }

    /** Returns the store of a further worker, with an empty disk. */
    private CodeStore worker() {
        InstantSource clock = () -> now;
        var cache = new CodeCache(folder.resolve("cache" + workers.size()), clock);
        var guard = new CodeGuard(CodePolicy.AUTO, Exposure.NONE, () -> brokers);
        workers.add(new CodeStore(guard, log, () -> cache, () -> configs, clock));
        return workers.get(workers.size() - 1);
    }

    private byte[] piece(int number) {
        int from = number * CodeStore.PIECE_BYTES;
        return Arrays.copyOfRange(jar, from, Math.min(jar.length, from + CodeStore.PIECE_BYTES));
    }

    private String send(int... pieces) {
        String id = store.beginUpload(digest, jar.length);
        for (int number : pieces) {
            store.addPiece(id, number, piece(number));
        }
        return id;
    }

    private String upload() {
        String id = send(0, 1, 2);
        store.completeUpload(id);
        return id;
    }

    private void collectAfter(int hours) {
        now = now.plus(Duration.ofHours(hours));
        store.collect();
    }

    private void assertLoadable() {
        assertThat(worker().resolve(List.of(digest)).get(0)).hasBinaryContent(jar);
    }

    @Nested
    class Uploading {

        @Test
        void takes_pieces_in_any_order_and_on_any_worker() {
            String id = send(2, 0, 0);
            worker().addPiece(id, 1, piece(1));
            assertThat(store.missing(List.of(digest))).containsExactly(digest);

            worker().completeUpload(id);

            assertThat(store.missing(List.of(digest))).isEmpty();
            assertLoadable();
        }

        @Test
        void refuses_an_upload_that_lacks_a_piece_or_has_a_wrong_one() {
            String id = send(0, 2);
            assertThatThrownBy(() -> store.completeUpload(id)).hasMessageContaining("don't match its digest");
            store.addPiece(id, 1, piece(0));
            assertThatThrownBy(() -> store.completeUpload(id)).hasMessageContaining("don't match its digest");
            assertThatThrownBy(() -> store.check(List.of(digest))).hasMessageContaining("is not in the cluster");
        }

        @Test
        void refuses_wrong_sizes_and_names_before_it_stores_anything() {
            assertThatThrownBy(() -> store.beginUpload(digest, CodeStore.ARTIFACT_BYTES_MAX + 1))
                    .hasMessageContaining("at most 256 MiB");
            assertThatThrownBy(() -> store.beginUpload("../job", 1)).hasMessageContaining("no SHA-256 digest");
            assertThatThrownBy(() -> store.addPiece("other", 0, piece(0))).hasMessageContaining("is unknown");
            assertThat(log.uploads).isEmpty();

            String id = send();
            assertThatThrownBy(() -> store.addPiece(id, 0, piece(2))).hasMessageContaining("takes no piece 0");
            assertThatThrownBy(() -> store.addPiece(id, 3, piece(2))).hasMessageContaining("takes no piece 3");
            assertThat(log.pieces).isEmpty();
        }

        @Test
        void changes_no_completed_upload() {
            String id = upload();

            assertThatThrownBy(() -> store.addPiece(id, 0, piece(1))).isInstanceOf(CodeException.class);
            assertLoadable();
        }
    }

    @Nested
    class Loading {

        @Test
        void replaces_a_damaged_file_on_the_disk() throws IOException {
            upload();
            Files.writeString(store.resolve(List.of(digest)).get(0), "other code");

            assertThat(store.resolve(List.of(digest)).get(0)).hasBinaryContent(jar);
        }

        @Test
        void refuses_a_damaged_copy_in_the_cluster_and_asks_for_another() {
            log.pieces.get(upload()).put(0, piece(1));

            assertThatThrownBy(() -> worker().resolve(List.of(digest))).hasMessageContaining("don't match");
            assertThat(store.missing(List.of(digest))).containsExactly(digest);
        }

        @Test
        void passes_the_guard_also_for_a_file_on_the_disk() {
            upload();
            store.resolve(List.of(digest));
            brokers.add("192.0.2.1:9092");

            assertThatThrownBy(() -> store.resolve(List.of(digest))).hasMessageContaining("job.code.allow");
            assertThatThrownBy(() -> store.check(List.of(digest))).hasMessageContaining("job.code.allow");
            assertThatThrownBy(() -> store.missing(List.of(digest))).hasMessageContaining("job.code.allow");
            assertThatThrownBy(() -> store.beginUpload(digest, 1)).hasMessageContaining("job.code.allow");
        }

        @Test
        void exempts_provided_code_and_no_other() {
            upload();
            brokers.add("192.0.2.1:9092");
            String local = Digests.of(List.of("local"));
            store.provide(local, folder);

            assertThat(store.resolve(List.of(local))).containsExactly(folder);
            assertThatThrownBy(() -> store.resolve(List.of(local, digest))).hasMessageContaining("job.code.allow");
        }
    }

    @Nested
    class Collecting {

        @Test
        void keeps_named_code_and_removes_it_a_day_after_its_last_use() {
            upload();
            configs.add("{\"config\":{\"job.code\":\"" + Digests.of(List.of()) + "," + digest + "\"}}");
            collectAfter(1_000);
            assertThat(store.missing(List.of(digest))).isEmpty();

            configs.clear();
            collectAfter(23);
            assertLoadable();

            collectAfter(1);
            assertThat(log.uploads).isEmpty();
            assertThat(log.pieces).isEmpty();
        }

        @Test
        void removes_an_abandoned_upload_and_a_second_copy() {
            configs.add(digest);
            upload();
            upload();
            send(0);

            collectAfter(24);

            assertThat(log.pieces).hasSize(1);
            assertLoadable();
        }

        @Test
        void leaves_a_deployment_half_a_day_between_its_question_and_its_config() {
            upload();
            for (int hour = 0; hour < 60; hour++) {
                collectAfter(1);
                if (!store.missing(List.of(digest)).isEmpty()) {
                    upload();
                }
                long inHalfADayMs = now.plus(Duration.ofHours(12)).toEpochMilli();
                assertThat(Retention.decide(log.uploads(), Set.of(), inHalfADayMs)
                                .expired())
                        .hasSizeLessThan(log.uploads.size());
            }
        }

        @Test
        void offers_no_code_whose_removal_was_interrupted() {
            upload();
            log.failsToRemove = true;
            collectAfter(24);
            assertThatThrownBy(() -> store.check(List.of(digest))).hasMessageContaining("is not in the cluster");

            log.failsToRemove = false;
            collectAfter(1);
            assertThat(log.uploads).isEmpty();
        }
    }
}
