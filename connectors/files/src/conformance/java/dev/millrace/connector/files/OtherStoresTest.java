package dev.millrace.connector.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.storage.Stores;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/** Answers and timings that S3's API allows, and that MinIO alone does not show. */
@Tag("long")
class OtherStoresTest {

    private static final String FIRST = "{\"id\":1}";
    private static final String SECOND = "{\"id\":2}";

    private final String bucket = S3Server.newBucket();
    private final String url = "s3://" + bucket;
    private final AtomicBoolean isFirstTime = new AtomicBoolean(true);

    /** Reads, commits and removes the files of the folder {@code in}, and returns their ids. */
    private List<Integer> pass(Worker worker, String policy) throws InterruptedException {
        SourceTask task = worker.start(
                new JsonLinesSourceConnector(),
                url + "/in",
                "cleanup.policy",
                policy,
                "finished.path",
                url + "/done",
                "follow",
                false);
        List<SourceRecord> read = Worker.drain(task);
        read.forEach(worker::commit);
        task.stop();
        return read.stream().map(Format::id).toList();
    }

    private HeadObjectResponse head(String key) {
        return S3Server.CLIENT.headObject(request -> request.bucket(bucket).key(key));
    }

    private String text(String key) {
        return S3Server.CLIENT
                .getObjectAsBytes(request -> request.bucket(bucket).key(key))
                .asUtf8String();
    }

    /** MinIO ignores the condition of a delete. */
    @ParameterizedTest
    @CsvSource({"true", "false"})
    void an_upload_before_or_during_the_copy_stays_and_is_read(boolean isBefore) throws Exception {
        S3Server.put(bucket, "in/a.jsonl", FIRST);
        try (var proxy = new S3Proxy(request -> {
            if (!request.is("PUT .*/done/") || !isFirstTime.getAndSet(false)) {
                return request.forward();
            }
            String early = isBefore ? null : request.forward();
            S3Server.put(bucket, "in/a.jsonl", SECOND);
            return isBefore ? request.forward() : early;
        })) {
            Worker worker = proxy.worker();

            assertThat(pass(worker, "MOVE")).containsExactly(1);
            assertThat(text("in/a.jsonl")).isEqualTo(SECOND);
            assertThat(pass(worker, "MOVE")).containsExactly(2);

            assertThat(S3Server.keys(bucket))
                    .allMatch(key -> key.startsWith("done/"))
                    .map(this::text)
                    .isEqualTo(isBefore ? List.of(SECOND) : List.of(FIRST, SECOND));
        }
    }

    @ParameterizedTest
    @CsvSource({"MOVE", "DELETE"})
    void an_upload_right_before_the_delete_stays_where_the_store_checks_the_condition(String policy) throws Exception {
        S3Server.put(bucket, "in/a.jsonl", FIRST);
        try (var proxy = new S3Proxy(request -> {
            if (request.is("DELETE") && isFirstTime.getAndSet(false)) {
                S3Server.put(bucket, "in/a.jsonl", SECOND);
            }
            boolean isRefused = request.is("DELETE")
                    && !List.of("", head("in/a.jsonl").eTag()).contains(request.header("If-Match"));
            return isRefused ? S3Proxy.error(412, "PreconditionFailed", "") : request.forward();
        })) {
            Worker worker = proxy.worker();

            assertThat(pass(worker, policy)).containsExactly(1);
            assertThat(pass(worker, policy)).containsExactly(2);

            assertThat(S3Server.keys(bucket)).noneMatch(key -> key.startsWith("in/"));
        }
    }

    @ParameterizedTest
    @CsvSource({"501,NotImplemented", "400,InvalidArgument"})
    void a_store_that_refuses_the_condition_deletes_without_it(int status, String code) throws Exception {
        S3Server.put(bucket, "in/a.jsonl", FIRST);
        try (var proxy = new S3Proxy(
                request -> request.is("DELETE") && !request.header("If-Match").isEmpty()
                        ? S3Proxy.error(status, code, "")
                        : request.forward())) {
            assertThat(pass(proxy.worker(), "DELETE")).containsExactly(1);

            assertThat(S3Server.keys(bucket)).isEmpty();
        }
    }

    @Test
    void a_repeated_move_knows_its_copy_by_the_etag_of_the_source_and_keeps_the_metadata() throws Exception {
        S3Server.CLIENT.putObject(
                request -> request.bucket(bucket)
                        .key("in/a.jsonl")
                        .contentType("application/x-ndjson")
                        .metadata(Map.of("owner", "ada")),
                RequestBody.fromString(FIRST));
        var mayDelete = new AtomicBoolean();
        try (var proxy = new S3Proxy(request -> {
            if (request.is("DELETE") && !mayDelete.get()) {
                return S3Proxy.error(403, "AccessDenied", "");
            }
            return request.is("HEAD .*/done/")
                    ? request.forward().replaceFirst("(?im)^etag: .*", "ETag: \"encrypted\"")
                    : request.forward();
        })) {
            Worker worker = proxy.worker();
            pass(worker, "MOVE");
            assertThat(S3Server.keys(bucket)).containsExactly("done/a.jsonl", "in/a.jsonl");
            mayDelete.set(true);

            assertThat(pass(worker, "MOVE")).isEmpty();

            assertThat(S3Server.keys(bucket)).containsExactly("done/a.jsonl");
            assertThat(head("done/a.jsonl").contentType()).isEqualTo("application/x-ndjson");
            assertThat(head("done/a.jsonl").metadata()).containsEntry("owner", "ada");
        }
    }

    @Test
    void empty_pages_hide_no_folder() throws Exception {
        S3Server.put(bucket, "in/a.jsonl", FIRST);
        String page = "<ListBucketResult><IsTruncated>%s</IsTruncated>%s</ListBucketResult>";
        String token = "<NextContinuationToken>%s</NextContinuationToken>";
        try (var proxy = new S3Proxy(request -> {
            if (request.is("GET .*max-keys=1\\b")) {
                return S3Proxy.answer(200, page.formatted(true, token.formatted("second")));
            }
            if (request.is("GET .*continuation-token=second")) {
                return S3Proxy.answer(200, page.formatted(true, token.formatted("third")));
            }
            if (request.is("GET .*continuation-token=third")) {
                String keys = request.is(".*prefix=in%2F[& ]") ? "<Contents><Key>in/a.jsonl</Key></Contents>" : "";
                return S3Proxy.answer(200, page.formatted(false, keys));
            }
            return request.forward();
        })) {
            assertThat(proxy.worker().read(new JsonLinesSourceConnector(), url + "/in"))
                    .extracting(Format::id)
                    .containsExactly(1);
            assertThat(proxy.worker().read(new JsonLinesSourceConnector(), url + "/in/a.jsonl"))
                    .hasSize(1);
        }
    }

    /** MinIO replaces the characters that XML lacks, unless it encodes the keys. Amazon's XML has them. */
    @ParameterizedTest
    @CsvSource({"/in", "/in/**/*.jsonl"})
    void keys_may_have_control_characters(String path) throws Exception {
        S3Server.put(bucket, "in/other\u0001.txt", "");
        S3Server.put(bucket, "in/a\u0001 + ü.jsonl", FIRST);
        S3Server.put(bucket, "in/b\u0085.jsonl", SECOND);

        assertThat(new Worker(S3Server.settings(S3Server.PORT)).read(new JsonLinesSourceConnector(), url + path))
                .extracting(Format::id)
                .containsExactly(1, 2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            InvalidObjectState|The operation is not valid|the object is archived: restore it, or leave it out
            AccessDenied|not authorized to perform: kms:Decrypt|grant kms:Decrypt and kms:GenerateDataKey on its key
            AccessDenied|Access Denied|check the credentials and their rights
            """)
    void a_refused_object_is_named_with_its_remedy(String code, String message, String remedy) throws Exception {
        S3Server.put(bucket, "in/a.jsonl", FIRST);
        try (var proxy = new S3Proxy(
                request -> request.is("GET \\S*/a.jsonl") ? S3Proxy.error(403, code, message) : request.forward())) {
            assertThatThrownBy(() -> proxy.worker().read(new JsonLinesSourceConnector(), url + "/in"))
                    .hasMessageContaining("in/a.jsonl")
                    .hasMessageEndingWith(remedy);
        }
    }

    @ParameterizedTest
    @CsvSource({"true,1", "false,0"})
    void a_sink_warns_of_a_store_that_ignores_its_condition(boolean ignores, int count) throws Exception {
        try (var warnings = new LoggedWarnings(Stores.class);
                var proxy = new S3Proxy(request -> {
                    String answer = request.forward();
                    if (!ignores || !answer.startsWith("HTTP/1.1 412")) {
                        return answer;
                    }
                    String key = request.head().split(" ")[1].substring(bucket.length() + 2);
                    S3Server.put(bucket, key, request.body());
                    return S3Proxy.answer(200, "")
                            .replaceFirst("\r\n", "\r\nETag: " + head(key).eTag() + "\r\n");
                })) {
            Worker worker = proxy.worker();

            worker.write(new JsonLinesSinkConnector(), url, List.of(Map.of("id", 1), Map.of("id", 2)), "flush.size", 1);

            assertThat(warnings.lines()).hasSize(count).allMatch(line -> line.contains("ignores If-Match"));
            assertThat(Format.JSON_LINES.readAll(worker, url))
                    .extracting(Format::id)
                    .containsExactly(1, 2);
        }
    }
}
